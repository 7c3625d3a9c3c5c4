/** The cache of compiled code, as the built command fills and reads it. */
import { execFile } from "node:child_process";
import * as fs from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterEach, beforeEach, expect, test } from "vitest";
import { testCache } from "../../scripts/test-cache.mjs";
import { project } from "../lab/folders.js";

const main = join(project, "dist", "cli", "main.js");
const isRoot = process.geteuid?.() === 0;
const nobody = 65534;

let home: string;

beforeEach(() => {
  // Everybody can write to /tmp, so nothing below it is ever used.
  fs.mkdirSync(testCache, { recursive: true });
  home = fs.mkdtempSync(join(testCache, "home-"));
});
afterEach(() => fs.rmSync(home, { recursive: true, force: true }));

/** Says on standard error how many files V8 has taken from the cache. */
const counter = `const vm = require("node:vm"); let taken = 0;
  vm.Script = class extends vm.Script {
    constructor(...given) { super(...given); if (this.cachedDataRejected === false) taken += 1; }
  };
  process.on("exit", () => console.error(taken));`;

/** @returns how many files it has taken from the cache */
async function explain(env: NodeJS.ProcessEnv = {}, flags: readonly string[] = []): Promise<number> {
  const preload = `data:text/javascript,${encodeURIComponent(`const require = process.getBuiltinModule; ${counter}`)}`;
  const words = [...flags, "--import", preload, main, "explain", "E_USAGE"];
  const { stdout, stderr } = await promisify(execFile)(process.execPath, words, { env: { HOME: home, ...env } });
  expect(stdout).toMatch(/^E_USAGE: /);
  expect(stderr).toMatch(/^\d+\n$/);
  return Number(stderr);
}

const root = (): string => join(home, ".cache", "quorate", "compiled");
const folder = (): string => join(root(), fs.readdirSync(root())[0] ?? "");
const files = (): string[] => fs.readdirSync(folder()).map((name) => join(folder(), name));
const inodes = (): number[] => files().map((path) => fs.statSync(path).ino);

test("a second run takes every file from the cache, and writes none", async () => {
  expect(await explain()).toBe(0);
  const before = inodes();
  expect(before.length).toBeGreaterThan(2);
  expect(await explain()).toBe(before.length);
  expect(inodes()).toEqual(before);
});

test.each<[string, (path: string) => void]>([
  ["is cut", (path) => fs.truncateSync(path, fs.statSync(path).size - 1)],
  ["is empty", (path) => fs.truncateSync(path)],
  [
    "has another byte",
    (path) =>
      fs.writeFileSync(
        path,
        fs.readFileSync(path).map((byte, at) => (at === 900 ? ~byte : byte)),
      ),
  ],
  ["the group can write", (path) => fs.chmodSync(path, 0o620)],
  ["is a link", (path) => (fs.renameSync(path, join(home, "moved")), fs.symlinkSync(join(home, "moved"), path))],
])("a file that %s is not loaded, and is replaced", async (_, harm) => {
  await explain();
  harm(files().find((path) => path.includes("/start-")) ?? "");
  expect(await explain()).toBe(files().length - 1);
  expect(await explain()).toBe(files().length);
});

test("the code that V8 has compiled under other flags is replaced", async () => {
  await explain();
  expect(await explain({}, ["--no-lazy"])).toBe(0);
  expect(await explain({}, ["--no-lazy"])).toBe(files().length);
});

const harms: [string, (path: string) => void][] = [["others can write", (path) => fs.chmodSync(path, 0o1777)]];
if (isRoot) harms.push(["is another user's, as under sudo -E", (path) => fs.chownSync(path, nobody, nobody)]);

test.each(harms)("nothing is loaded or left below a home that %s", async (_, harm) => {
  await explain();
  harm(home);
  expect(await explain()).toBe(0);
  fs.rmSync(join(home, ".cache"), { recursive: true });
  await explain();
  expect(fs.readdirSync(home)).toEqual([]);
});

test("a link is followed to a private directory, and to no other", async () => {
  const target = join(home, "disk", "caches");
  fs.mkdirSync(target, { recursive: true, mode: 0o755 });
  fs.symlinkSync(target, join(home, ".cache"));
  await explain();
  expect(await explain()).toBe(files().length);
  fs.chmodSync(join(home, "disk"), 0o777);
  expect(await explain()).toBe(0);
});

test("a file in the place of its directory, or a home that is missing, costs only time", async () => {
  fs.writeFileSync(join(home, ".cache"), "");
  await explain();
  await explain({ HOME: join(home, "missing") });
  expect(fs.readdirSync(home)).toEqual([".cache"]);
});

test("NODE_DISABLE_COMPILE_CACHE turns reading and writing off", async () => {
  await explain({ NODE_DISABLE_COMPILE_CACHE: "1" });
  expect(fs.readdirSync(home)).toEqual([]);
  await explain();
  expect(await explain({ NODE_DISABLE_COMPILE_CACHE: "1" })).toBe(0);
});

test("runs at the same time leave only whole files, and remove the draft of a killed run", async () => {
  await explain();
  const names = files();
  for (const path of names) fs.renameSync(path, `${path}.1.draft`);
  await Promise.all([explain(), explain(), explain()]);
  await explain();
  expect(files()).toEqual(names);
  expect(await explain()).toBe(names.length);
});

test("it keeps the code of the four newest builds", async () => {
  for (const age of [1, 2, 3, 4, 5]) {
    fs.mkdirSync(join(root(), `old-${age}`), { recursive: true, mode: 0o755 });
    fs.utimesSync(join(root(), `old-${age}`), 1_000 - age, 1_000 - age);
  }
  await explain();
  expect(fs.readdirSync(root()).filter((name) => name.startsWith("old-"))).toEqual(["old-1", "old-2", "old-3"]);
});

test("no word, variable or file of a run gets into it", async () => {
  const secret = "correct-horse-battery-staple";
  fs.writeFileSync(join(home, "cluster.yaml"), `name: ${secret}\n`);
  const env = { HOME: home, ETCDCTL_PASSWORD: secret };
  await expect(
    promisify(execFile)(process.execPath, [main, "keys", "get", secret], { cwd: home, env }),
  ).rejects.toThrow();
  expect(files().length).toBeGreaterThan(2);
  expect(files().filter((path) => fs.readFileSync(path).includes(secret))).toEqual([]);
});
