import { execFileSync } from "node:child_process";
import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { ofPromises, partialName, renewed } from "./durations.ts";
import { append, passedNames, readLedger, type Entry } from "./ledger.ts";
import { commitsSince, headOf, treeOf } from "./tree.ts";

function freshFolder() {
  const folder = mkdtempSync(join(tmpdir(), "quorate-ledger-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

const entry = (name: string, more: Partial<Entry> = {}): Entry => {
  return { name, result: "passed", wallSeconds: 9.1, cpuSeconds: 2, at: "", tree: "t", commit: "c", ...more };
};

test("the newest result on this tree counts, and none of an exploration", () => {
  const ledger = [
    entry("mended", { result: "failed" }),
    entry("mended"),
    entry("flaky"),
    entry("flaky", { result: "failed" }),
    entry("elsewhere", { tree: "other" }),
    entry("edited meanwhile", { tree: undefined }),
    entry("explored", { explored: 7 }),
  ];
  expect([...passedNames(ledger, "t")]).toEqual(["mended"]);
  expect([...passedNames(ledger, undefined)]).toEqual([]);
  expect([...passedNames(ledger, "new", new Set(["c"]))]).toEqual(["mended", "elsewhere", "edited meanwhile"]);
});

test("a line that a killed run has cut costs no other line", () => {
  const path = join(freshFolder(), "ledger.jsonl");
  append([entry("a")], path);
  appendFileSync(path, '\n{"name":"cu');
  append([entry("b"), entry("c")], path);
  expect(readLedger(path).map(({ name }) => name)).toEqual(["a", "b", "c"]);
});

test("durations come from the newest pass, and a deleted file loses its line", () => {
  const known = { kept: { wallSeconds: 5, cpuSeconds: 1 }, deleted: { wallSeconds: 1, cpuSeconds: 1 } };
  const ledger = [entry("a", { wallSeconds: 3 }), entry("a"), entry("a", { result: "failed", wallSeconds: 1 })];
  expect(renewed(known, ["a", "kept", "new"], ledger)).toEqual({
    a: { wallSeconds: 10, cpuSeconds: 2 },
    kept: known.kept,
  });
});

test("a run of a file's promises gives the gate its time, and is no pass of the file", () => {
  const ledger = [entry(partialName("a"), { wallSeconds: 3 })];
  const known = { a: { wallSeconds: 90, cpuSeconds: 60 }, b: { wallSeconds: 5, cpuSeconds: 1 } };
  const durations = renewed(known, ["a", "b", partialName("a"), partialName("b")], ledger);
  expect(durations).toMatchObject(known);
  expect(ofPromises(durations)).toMatchObject({ a: { wallSeconds: 3, cpuSeconds: 2 }, b: known.b });
  expect(passedNames(ledger, "t").has("a")).toBe(false);
});

test("the tree changes with a file, committed or not, and not with an empty commit", () => {
  const folder = freshFolder();
  const author = ["-c", "user.name=t", "-c", "user.email=t@example.org", "-c", "commit.gpgsign=false"];
  const git = (...args: string[]) => execFileSync("git", [...author, ...args], { cwd: folder, encoding: "utf8" });
  const commit = () => {
    git("commit", "--quiet", "--allow-empty", "--message", "m");
    return headOf(folder)!;
  };
  git("init", "--quiet");
  const first = commit();
  const empty = treeOf(folder);

  writeFileSync(join(folder, "new"), "text");
  const withFile = treeOf(folder);
  expect(withFile).not.toBe(empty);
  expect(git("status", "--porcelain")).toBe("?? new\n");

  git("add", "new");
  const second = commit();
  const third = commit();
  expect([treeOf(folder), git("rev-parse", "HEAD^{tree}").trim()]).toEqual([withFile, withFile]);
  expect(commitsSince(folder, "HEAD~1")).toEqual(new Set([second, third]));
  git("checkout", "--quiet", first);
  expect([commitsSince(folder, third), commitsSince(folder, "nothing")]).toEqual([undefined, undefined]);
});
