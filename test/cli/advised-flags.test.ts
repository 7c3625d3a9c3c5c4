import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { quorate } from "./memory-terminal.ts";

const cwd = mkdtempSync(join(tmpdir(), "quorate-advice-"));
afterAll(() => rmSync(cwd, { recursive: true }));

test("--dry-run on a verb that asks first says how to see the plan", async () => {
  const failed = await quorate(["undo", "--dry-run", "--json"], { cwd });
  expect(JSON.parse(failed.out).problems[0].next).toContain("leave out --dry-run and --yes");
});

test("without a cluster file, the advised command names the vault, and works as it is printed", async () => {
  mkdirSync(join(cwd, "my vault"));
  const sitting = { cwd, env: { XDG_STATE_HOME: join(cwd, "state") } };
  const failed = await quorate(["keys", "ls", "--vault", "./my vault", "--json"], sitting);
  expect(JSON.parse(failed.out).problems).toMatchObject([
    { code: "E_BACKUP_ABSENT", next: expect.stringContaining("`quorate backups --vault './my vault'`") },
  ]);
  expect(await quorate(["backups", "--vault", "./my vault"], sitting)).toMatchObject({ code: 0 });
});

test("it also names a cluster file that is not the usual one, and is there as a list of arguments", async () => {
  mkdirSync(join(cwd, "vault"));
  await quorate(["init", "--hosts", "local", "-f", "my.yaml"], { cwd });
  const failed = await quorate(["keys", "ls", "-f", "my.yaml", "--vault", "./vault", "--json"], { cwd });
  expect(JSON.parse(failed.out).problems[0].commands).toContainEqual([
    "quorate",
    "backups",
    "-f",
    "my.yaml",
    "--vault",
    "./vault",
  ]);
});

test("an error with advice of its own names the cluster file", async () => {
  await quorate(["init", "--hosts", "local", "-f", "new.yaml"], { cwd });
  const failed = await quorate(["up", "-f", "new.yaml", "--new-password", "app", "--json"], { cwd });
  expect(JSON.parse(failed.out)).toMatchObject({ problems: [{ commands: [["quorate", "up", "-f", "new.yaml"]] }] });
});
