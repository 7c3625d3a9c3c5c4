/**
 * `npm run mutate -- --room plan|steps|observe|apply`: mutation testing. Reports each mutation that no test detects,
 * and fails when one is not in test/mutation/accepted.json. `--room` is a folder of src. `--file PATH` takes one file
 * (may be repeated), `--every N` each n-th file of the folder. `--tests plan/NAME` runs only those tests.
 */
import { spawn } from "node:child_process";
import { appendFileSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { parseArgs } from "node:util";
import { Instrumenter } from "@stryker-mutator/instrumenter";
import { install, project } from "./ready.mjs";

/**
 * The tests for each folder of src. Each takes milliseconds, because they run again for every mutation. The tests in
 * properties, scenarios and proof would take days.
 */
const testsOf = {
  plan: ["plan/"],
  steps: ["steps/", "plan/", "auth/", "maintenance/"],
  observe: [
    "observe/",
    "conformance/",
    "maintenance/",
    "auth/",
    "adopt/flags",
    "apply/restarts",
    "render/health-lines",
  ],
  apply: ["apply/"],
};
const { values } = parseArgs({
  options: {
    room: { type: "string" },
    file: { type: "string", multiple: true },
    tests: { type: "string", multiple: true },
    every: { type: "string" },
  },
});
/**
 * Kinds of mutations that are excluded. The wording of messages is not behaviour; other tests check their important
 * parts. Empty blocks, functions, objects and arrays repeat mutations of their conditions and calls, or do not compile.
 * `?.` is often there only for the compiler, which does not know that every member of the file has facts.
 */
const excludedMutations = [
  ...["StringLiteral", "BlockStatement", "ArrowFunction", "ObjectLiteral", "ArrayDeclaration", "OptionalChaining"],
];
/** One folder per run, so that several rooms can be tested at once. */
const work = join(project, ".cache", "mutation", values.room ?? String(process.pid));
const trials = join(work, "trials");

function filesOfRoom() {
  if (values.file !== undefined) return values.file.map((file) => relative(project, resolve(file)));
  if (!(values.room in testsOf)) throw new Error(`give --room ${Object.keys(testsOf).join("|")} or --file PATH`);
  const every = Number(values.every ?? 1);
  if (!Number.isInteger(every) || every < 1) throw new Error("--every takes a number from 1");
  const files = readdirSync(join(project, "src", "engine", values.room), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name.endsWith(".ts"))
    .map((entry) => relative(project, join(entry.parentPath, entry.name)));
  return files.sort().filter((_, index) => index % every === 0);
}

/** Writes the files with all mutations, each of which can be activated separately. @returns the mutations */
async function instrument(files) {
  rmSync(work, { recursive: true, force: true });
  const silent = () => undefined;
  const logger = { debug: silent, info: silent, warn: console.warn, isDebugEnabled: () => false };
  const sources = files.map((name) => ({ name, mutate: true, content: readFileSync(join(project, name), "utf8") }));
  const made = await new Instrumenter(logger).instrument(sources, { plugins: null, ignorers: [], excludedMutations });
  for (const { name, content } of made.files) {
    mkdirSync(dirname(join(work, "product", name)), { recursive: true });
    writeFileSync(join(work, "product", name), content);
  }
  writeFileSync(trials, "");
  const sourceOf = new Map(sources.map(({ name, content }) => [name, content.split("\n")]));
  return made.mutants
    .filter(({ status }) => status !== "Ignored")
    .map(({ id, fileName: file, location: { start }, mutatorName, replacement }) => ({
      ...{ id, file, at: `${file}:${start.line + 1}:${start.column + 1}` },
      line: sourceOf.get(file)[start.line].trim(),
      mutation: `${mutatorName}: ${replacement}`,
    }));
}

const tried = () =>
  readFileSync(trials, "utf8")
    .split("\n")
    .filter((line) => line !== "")
    .map((line) => JSON.parse(line));

/**
 * Runs the tests. A mutation that makes them hang or ends their process counts as detected, and a new process continues
 * with the next one.
 * @returns their output if they fail without a mutation
 */
async function runTests(files) {
  const rooms = new Set(files.map((file) => file.split("/")[1]));
  const chosen = values.tests ?? [...rooms].flatMap((room) => testsOf[room] ?? [`${room}/`]);
  const tests = chosen.map((tests) => `test/${tests}`);
  const vitest = join(project, "node_modules", "vitest", "vitest.mjs");
  for (;;) {
    const child = spawn(process.execPath, [vitest, "run", "--config", "test/mutation/vitest.config.ts", ...tests], {
      ...{ cwd: project, env: { ...process.env, CI: "true", QUORATE_MUTATIONS: work } },
      stdio: ["ignore", "pipe", "pipe"],
    });
    const output = [];
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (part) => output.push(part));
    const watch = setInterval(() => {
      const { timeoutMs = Infinity } = tried().at(-1) ?? {};
      if (Date.now() - statSync(trials).mtimeMs > timeoutMs) child.kill("SIGKILL");
    }, 3_000);
    const code = await new Promise((done) => child.on("close", done));
    clearInterval(watch);
    if (code === 0) return undefined;
    const last = tried().at(-1);
    if (last?.status !== "begun") return Buffer.concat(output);
    appendFileSync(trials, `${JSON.stringify({ id: last.id, status: "fatal" })}\n`);
  }
}

/** Identifies a mutation by its content, not its line number, so that accepted ones are found again when lines move. */
const keyOf = ({ file, line, mutation }) => JSON.stringify([file, line, mutation]);

install();
const files = filesOfRoom();
const changes = await instrument(files);
const began = Date.now();
const broken = await runTests(files);
const fate = new Map();
for (const { id, status } of tried())
  if (status !== "begun" && fate.get(id) !== "noticed" && !(status === "imported" && fate.has(id)))
    fate.set(id, status === "fatal" ? "noticed" : status);
const list = JSON.parse(readFileSync(join(project, "test", "mutation", "accepted.json"), "utf8"));
for (const one of list) if (!one.reason) throw new Error(`accepted without a reason: ${one.file}: ${one.mutation}`);
const accepted = new Set(list.map(keyOf));
const count = (status) => changes.filter(({ id }) => fate.get(id) === status).length;
// Code that runs only at the import cannot be mutated afterwards.
const survivors = changes.filter(({ id }) => !["noticed", "imported"].includes(fate.get(id)));
const open = survivors.filter((one) => !accepted.has(keyOf(one)));
const found = new Set(survivors.map(keyOf));
const outdated = list.filter((one) => files.includes(one.file) && !found.has(keyOf(one)));
for (const { id, at, line, mutation } of open)
  console.log(`${at}  ${fate.has(id) ? "not detected" : "no test reaches this line"}\n    ${line}\n    ${mutation}`);
for (const { file, line, mutation } of outdated)
  console.log(`${file}  accepted, but detected now: remove it from the list\n    ${line}\n    ${mutation}`);
for (const file of files) {
  const [all, left] = [changes, open].map((some) => some.filter((one) => one.file === file).length);
  if (left > 0) console.log(`${file}: ${left} of ${all} mutations open`);
}
console.log(
  `${changes.length} mutations in ${Math.round((Date.now() - began) / 1_000)} s: ${count("noticed")} detected, ` +
    `${count("imported")} skipped, ${survivors.length - open.length} accepted, ${open.length} open`,
);
if (broken !== undefined) throw new Error(`these counts are not valid: tests fail without a mutation\n${broken}`);
process.exitCode = open.length === 0 && outdated.length === 0 && changes.length > 0 ? 0 : 1;
