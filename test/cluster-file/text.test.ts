import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { loadSpec } from "../../src/cluster-file/load.ts";
import { problemsOf, read, three, reported } from "./reading.ts";

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "quorate-spec-"));
});
afterEach(() => rmSync(folder, { recursive: true }));

const problemsIn = (text: string, env = {}): string[] => reported(problemsOf(text, { env }));
const good = three();
const goodSpec = read(good);

async function failureOf(bytes: Uint8Array | string): Promise<QuorateError> {
  const file = join(folder, "cluster.yaml");
  writeFileSync(file, bytes);
  const error: unknown = await loadSpec(file).then(
    () => undefined,
    (reason: unknown) => reason,
  );
  if (error instanceof QuorateError) return error;
  throw new Error(`expected a QuorateError, got ${String(error)}`);
}

test("names the missing file and suggests `quorate init`", async () => {
  const error = await loadSpec(join(folder, "none.yaml")).catch((reason: unknown) => reason);
  expect(error).toMatchObject({ code: "E_NO_FILE", message: `there is no file ${join(folder, "none.yaml")}` });
  expect((error as QuorateError).next).toBe("write one with `quorate init`, or name it with --file");
});

test("refuses a folder in place of the file", async () => {
  const error = await loadSpec(folder).catch((reason: unknown) => reason);
  expect(error).toMatchObject({ code: "E_NO_FILE", message: `${folder} is a directory` });
});

test.each([
  ["an empty file", ""],
  ["only comments", "# nothing yet\n"],
  ["null", "null\n"],
])("refuses a file without members: %s", (_, text) => {
  expect(problemsIn(text)).toEqual([
    "E_SPEC_EMPTY 1:1  | the file is empty: it names no members | found nothing | list the members, or write a new file with `quorate init`",
  ]);
});

test("refuses a list at the top level", () => {
  expect(problemsIn("- a\n- b\n")).toEqual([
    "E_SPEC 1:1  | the file cannot be a list | found a list | correct the named line; docs/reference/cluster-file.md lists every field",
  ]);
});

test("refuses plain text at the top level", () => {
  expect(problemsIn("hello\n")).toEqual([
    'E_SPEC 1:1  | the file cannot be "hello" | found "hello" | correct the named line; docs/reference/cluster-file.md lists every field',
  ]);
});

test("reports only the first error in invalid YAML, with its line", () => {
  expect(problemsIn("name: demo\nmembers: {a: 10.0.0.1, b: [\n")).toEqual([
    "E_YAML 2:28  | not valid YAML: flow sequence in block collection must be sufficiently indented and end with a ] | found the end of the file | correct the named line",
  ]);
});

test("says that a file is nested too deeply", () => {
  expect(problemsIn(`name: demo\nmembers: ${"[".repeat(9000)}${"]".repeat(9000)}\n`)).toEqual([
    expect.stringContaining("lists or mappings are nested too deeply to be read"),
  ]);
});

test("reports a missing closing quote", () => {
  expect(problemsIn("name: 'demo\n")).toEqual([
    "E_YAML 1:12  | not valid YAML: missing closing 'quote | found the end of the file | correct the named line",
  ]);
});

test("reports every tab that indents a line", () => {
  expect(problemsIn("name: demo\nmembers:\n\ta: 10.0.0.1\n\tb: 10.0.0.2\n")).toEqual([
    'E_YAML 3:1  | not valid YAML: tabs are not allowed as indentation | found "a: 10.0.0.1" | correct the named line',
    'E_YAML 4:1  | not valid YAML: tabs are not allowed as indentation | found "b: 10.0.0.2" | correct the named line',
  ]);
});

test("suggests quotes for a variable inside braces", () => {
  expect(problemsIn("name: demo\nssh: {user: ${USER}}\n")[0]).toMatch(
    /^E_YAML 2:14 .* \| inside braces put quotes around it: "\$\{NAME\}"$/,
  );
});

test("reports a duplicate key", () => {
  expect(problemsIn(`${good}name: other\n`)).toEqual([
    'E_YAML 6:1  | not valid YAML: map keys must be unique | found "name: other" | correct the named line',
  ]);
});

test("reports a duplicate member of the short form", () => {
  expect(problemsIn(`${good}  a: 10.0.0.4\n`)).toEqual([
    'E_YAML 6:3  | not valid YAML: map keys must be unique | found "a: 10.0.0.4" | correct the named line',
  ]);
});

test("refuses several documents in one file", () => {
  expect(problemsIn(`---\n${good}---\n${good}`)).toEqual([
    "E_YAML 7:1  | the file holds several documents; one cluster is one document | found  | keep one document per file",
  ]);
});

test("refuses the tags of a programming language", () => {
  expect(problemsIn(`${good}state: !ruby/object x\n`)[0]).toMatch(
    /^E_YAML 6:8 {2}\| not valid YAML: unresolved tag: !ruby\/object/,
  );
});

test("reports an alias without an anchor", () => {
  expect(problemsIn("name: *nobody\nmembers: {a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3}\n")[0]).toMatch(
    /^E_YAML 1:7 name \| the alias \*nobody stands before or without its anchor/,
  );
});

test("replaces an alias with the value of its anchor", () => {
  const ssh = read(
    "name: demo\nssh: {user: &u admin}\nmembers:\n  a: 10.0.0.1\n  b: 10.0.0.2\n  c: {address: 10.0.0.3, ssh: {user: *u}}\n",
  ).members[2]?.host;
  expect(ssh).toMatchObject({ user: "admin" });
});

test("limits the values that aliases expand to", () => {
  const levels = Array.from(
    { length: 12 },
    (_, level) => `l${level + 1}: &l${level + 1} [${Array(9).fill(`*l${level}`).join(", ")}]`,
  );
  const reported = problemsIn(`l0: &l0 [x]\n${levels.join("\n")}\n`);
  expect(reported).toEqual([
    "E_SPEC_TOO_LARGE 1:1  | the file unfolds to more than 20000 values or 32 levels | found  | write values out instead of repeating aliases",
  ]);
});

test("refuses an alias inside its own anchor", () => {
  expect(problemsIn("name: demo\nmembers: &m {a: *m}\n")[0]).toMatch(/^E_(SPEC_TOO_LARGE|YAML) /);
});

test("refuses a file over 1 MiB", async () => {
  const error = await failureOf(Buffer.alloc((1 << 20) + 1, "#"));
  expect(error).toMatchObject({
    code: "E_SPEC_TOO_LARGE",
    details: { expected: "at most 1 MiB", found: "1048577 bytes" },
  });
});

test.each([
  ["Latin-1", Buffer.from("name: caf\u00e9\n", "latin1")],
  ["UTF-16", Buffer.from("\ufeffname: demo\n", "utf16le")],
  ["a binary file", Buffer.from([0x7f, 0x45, 0x4c, 0x46, 0, 0xff, 0xfe])],
])("refuses a file that is not UTF-8: %s", async (_, bytes) => {
  expect(await failureOf(bytes)).toMatchObject({ code: "E_SPEC_ENCODING", details: { expected: "UTF-8" } });
});

test("accepts a byte order mark and CRLF line ends", () => {
  expect(read(`\uFEFF${good.replaceAll("\n", "\r\n")}`)).toEqual(goodSpec);
});

test("accepts JSON", () => {
  expect(read('{"name": "demo", "members": {"a": "10.0.0.1", "b": "10.0.0.2", "c": "10.0.0.3"}}')).toEqual(goodSpec);
});

test("replaces an environment variable with its value", () => {
  expect(read(three("ssh: {user: '${WHO}-x'}\n"), { env: { WHO: "admin" } }).members[0]?.host).toMatchObject({
    user: "admin-x",
  });
});

test("does not replace a variable after two dollar signs", () => {
  expect(read(three("tls: {subject: {O: '$${WHO}'}}\n")).tls?.subject.O).toBe("${WHO}");
});

test.each([
  ["not set", {}, "not set"],
  ["empty", { WHO: "" }, "empty"],
])("refuses a variable that is %s", (_, env, why) => {
  expect(problemsIn(three('ssh: {user: "${WHO}"}\n'), env)).toEqual([
    `E_SPEC_VARIABLE 2:13 ssh.user | the environment variable WHO is ${why} | found \${WHO} | export WHO, or write the value itself`,
  ]);
});

test("shows a relative path as the user wrote it", async () => {
  writeFileSync(join(folder, "cluster.yaml"), "name: demo\nmembers: []\n");
  const error = await loadSpec("cluster.yaml", { cwd: folder }).catch((reason: unknown) => reason);
  expect(error).toMatchObject({ problems: [{ details: { where: "cluster.yaml", line: 2, column: 1 } }] });
});
