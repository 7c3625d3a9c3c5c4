/** What people type out of habit, or by confusing two verbs, works or names the right command. Nothing is dialled. */
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { withoutWriteOut } from "../../src/cli/parser/etcdctl.ts";
import { parse, quorate } from "./memory-terminal.ts";

const cwd = mkdtempSync(join(tmpdir(), "quorate-habits-"));
beforeAll(async () => {
  for (const name of ["a", "b", "c"]) mkdirSync(join(cwd, name));
  await quorate(["init", "--hosts", "local"], { cwd });
});
afterAll(() => rmSync(cwd, { recursive: true }));

async function problemOf(line: string): Promise<unknown> {
  const { code, out } = await quorate([...line.split(" "), "--json"], { cwd });
  expect(code).toBe(1);
  return JSON.parse(out).problems[0];
}

describe("etcdctl's -w", () => {
  it.each([
    "endpoint status -w json",
    "-w json endpoint health",
    "member list --write-out=json",
    "--write-out json alarm list",
    "health -wjson",
    "status -w=json",
  ])("gives JSON in `%s`", async (line) => {
    const { out } = await quorate(line.split(" "));
    expect(JSON.parse(out).problems).toMatchObject([{ code: "E_NO_FILE" }]);
  });

  it("gives text for a table", async () => {
    const { out, err } = await quorate(["endpoint", "status", "-w", "table"]);
    expect(out).toBe("");
    expect(err).toContain("E_NO_FILE");
  });

  it.each(["health -w", "health -w 5", "health -w --json", "keys get -- -wjson"])("leaves `%s` alone", async (line) => {
    expect(withoutWriteOut(line.split(" "))).toEqual(line.split(" "));
    await expect(parse(line.split(" "))).resolves.toBeUndefined();
  });
});

it.each([
  ["alarm list", "status"],
  ["member list", "status"],
  ["endpoint hashkv", "hash-check"],
])("`%s` is `%s`", async (line, verb) => {
  expect((await quorate([...line.split(" "), "--help"])).out).toContain(`Usage: quorate ${verb} `);
});

it.each([
  ["snapshot save s.db", "`quorate backup --vault DIRECTORY`"],
  ["--endpoints 127.0.0.1:1 snapshot save s.db", "`quorate backup --vault DIRECTORY`"],
  ["snapshot restore s.db --data-dir new", "`quorate restore --snapshot FILE`"],
  ["snapshot status s.db", "`quorate du --snapshot FILE`"],
  ["member remove 8e9e05c52164694d", "edit `members` in the cluster file"],
  ["alarm disarm", "`quorate recover-space`"],
  ["get /a --prefix", "`quorate export etcdctl`"],
  ["status -w fields", "-w json or -w table"],
  ["status --endpoints localhost", "usually 2379: localhost:2379"],
  ["status --endpoints https://[::1]/", "usually 2379: https://[::1]:2379"],
  ["status --endpoints ::1", "IPv6 address in brackets"],
  ["status --endpoints unix://etcd.sock", "Unix sockets are not supported"],
  ["status --endpoints /nowhere/etcd.sock", "Unix sockets are not supported"],
  ["logs", "`quorate log` lists"],
  ["logs 2026-11-22T10", "`quorate log` lists"],
  ["backups ls", "`quorate keys ls --from BACKUP` the keys"],
  ["backup list", "`quorate backups` lists the backups"],
  ["doctor --data-dir a b", "repeat --data-dir for each directory"],
  ["doctor --data-dir a b c", "repeat --data-dir for each directory"],
  ["doctor --ssh one.invalid two.invalid", "repeat --ssh for each host"],
])("`%s` is refused with the hint %s", async (line, hint) => {
  expect(await problemOf(line)).toMatchObject({ code: "E_USAGE", next: expect.stringContaining(hint) });
});

it("`log` with a member's name points to `logs`, and with another word does not", async () => {
  const hint = expect.stringContaining("`quorate logs MEMBER`");
  expect(await problemOf("log etcd-1")).toMatchObject({ code: "E_NO_RUN", next: hint });
  expect(await problemOf("log 1999")).toMatchObject({ code: "E_NO_RUN", message: "there is no run 1999" });
});

it("a bundle can still stand beside --data-dir", async () => {
  expect(await problemOf("doctor --data-dir a cluster.yaml")).toMatchObject({ code: "E_BUNDLE" });
});

it.each([
  ["log", "`quorate logs MEMBER`"],
  ["logs", "`quorate log`"],
  ["backups", "`quorate keys ls --from BACKUP`"],
  ["backup", "`quorate backups`"],
])("the help of `%s` names %s", async (call, other) => {
  const { out } = await quorate(["help", ...call.split(" ")]);
  expect(out.replaceAll("\n", " ")).toContain(other);
});
