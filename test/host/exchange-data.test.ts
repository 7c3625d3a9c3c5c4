/** The real scripts that exchange and return a member's data, from each state in which a power loss can leave it. */
import { spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { exchangeData, returnData } from "../../src/adapters/host/commands/restore-commands.ts";

type Paths = Record<"path" | "staged" | "aside", string>;
const exchange = (paths: Paths) => exchangeData({ do: "exchange-data", ...paths, owner: "root", group: "root" });
const undo = (paths: Paths) => returnData({ do: "return-data", ...paths, undone: `${paths.aside}-undone` });

/** @returns the exit status, and the files afterwards */
function exchanged(files: readonly string[], path = "data", command = exchange): [number | null, string[]] {
  const root = mkdtempSync(join(tmpdir(), "quorate-exchange-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const file of files) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), "");
  }
  symlinkSync(join(root, "data"), join(root, "link"));
  const paths = { path: join(root, path), staged: join(root, "staged"), aside: join(root, "aside") };
  const { script } = command(paths);
  const { status } = spawnSync("sh", ["-c", `user_id=$(id -u); (${script}) && (${script})`]);
  const found = readdirSync(root, { recursive: true, encoding: "utf8" });
  return [status, found.filter((name) => /^(?!link).*\d$/.test(name)).sort()];
}

const done = ["aside/old1", "aside/old2", "data/new1", "data/new2"];

it.each([
  ["data/old1", "data/old2", "staged/new/new1", "staged/new/new2"],
  ["aside/old1", "data/old2", "staged/new/new1", "staged/new/new2"],
  ["aside/old1", "aside/old2", "data/new1", "staged/moving/new2"],
])("ends with the old data aside and the new in place, from %s %s %s %s", (...files) => {
  for (const path of ["data", "link"]) expect(exchanged(files, path)).toEqual([0, done]);
});

it.each([
  ["the new data is gone", ["data/old1"]],
  ["other data has the new name", ["aside/old1", "data/old1", "staged/new/new1"]],
])("fails and moves nothing when %s", (_, files) => {
  const [status, after] = exchanged(files);
  expect([status === 0, after]).toEqual([false, files]);
});

it.each([
  ["aside/old1", "aside/old2", "data/new1", "data/new2"],
  ["aside/old1", "aside/old2", "aside-undone.part/new1", "data/new2"],
  ["data/old1", "aside/old2", "aside-undone/new1", "aside-undone/new2"],
])("returns the old data and keeps the new, from %s %s %s %s", (...files) => {
  const returned = ["aside-undone/new1", "aside-undone/new2", "data/old1", "data/old2"];
  for (const path of ["data", "link"])
    expect(exchanged([...files, "staged/moving/.keep"], path, undo)).toEqual([0, returned]);
});

it("returns old data that was only partly moved aside", () => {
  const files = ["aside/old1", "data/old2", "staged/new/new1"];
  expect(exchanged(files, "data", undo)).toEqual([0, ["data/old1", "data/old2", "staged/new/new1"]]);
});

it.runIf(process.getuid?.() === 0).each([
  ["the owner's, and etcd can write to it", true, 0o770, 0],
  ["the owner's, and closed to etcd", true, 0o750, 1001],
  ["quorate's", false, 0o770, 1001],
])("gives a WAL directory to etcd's user only where it must: it is %s", (_, isOwners, mode, user) => {
  const root = mkdtempSync(join(tmpdir(), "quorate-exchange-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const paths = { path: join(root, "wal"), staged: join(root, "staged"), aside: join(root, "aside") };
  mkdirSync(join(paths.staged, "new"), { recursive: true });
  mkdirSync(paths.path);
  chmodSync(paths.path, mode);
  const { script } = exchangeData({ do: "exchange-data", ...paths, isOwners, owner: "1001", group: "0" });
  const { status } = spawnSync("sh", ["-c", `user_id=0; ${script}`]);
  expect([status, statSync(paths.path).uid]).toEqual([0, user]);
});
