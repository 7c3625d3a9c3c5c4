/** What `quorate doctor` does with its standard input, in real shells on a machine without etcd. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { packageFile } from "../../src/base/files/package-file.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-input-"));
afterAll(() => rmSync(folder, { recursive: true }));

const fatal = "listen tcp 127.0.0.1:2380: bind: address already in use";
const line = {
  level: "fatal",
  ts: "2026-03-14T09:30:00.000Z",
  caller: "etcdmain/etcd.go:204",
  msg: "discovery failed",
};
writeFileSync(join(folder, "log"), `${JSON.stringify({ ...line, error: fatal })}\n`);

const doctor = `${process.execPath} ${packageFile("dist/cli/main.js")} doctor --json`;
writeFileSync(join(folder, "script"), `${doctor}\necho next\n`);

function run(shell: string, command: string): string {
  const env = { PATH: process.env["PATH"], HOME: folder };
  return spawnSync(shell, ["-c", command], { cwd: folder, env, encoding: "utf8" }).stdout;
}

describe("a script at standard input goes on", () => {
  test.each(["cat script | bash", "bash <script", "cat script | bash -eo pipefail +e -s word"])("%s", (command) => {
    expect(run("sh", command)).toMatch(/\nnext\n$/);
  });
});

describe("a log at standard input is read", () => {
  test.each([
    ["from a pipe", `cat log | ${doctor}`],
    ["through a wrapper", `cat log | sh -c '${doctor}; :'`],
    ["in a subshell of a piped script", `echo 'cat log | { ${doctor}; :; }' | bash`],
    ["from a file in a piped script", `echo '{ ${doctor}; } <log' | bash`],
    ["from a slow program", `{ sleep 8; cat log; } | ${doctor}`],
  ])("%s", (_, command) => {
    expect(run("sh", command)).toContain(fatal);
  });
});

test("a pipe that the caller keeps open does not make it wait for ever", () => {
  expect(run("sh", `mkfifo pipe; exec 3<>pipe; ${doctor} <pipe; echo next`)).toMatch(/\nnext\n$/);
});
