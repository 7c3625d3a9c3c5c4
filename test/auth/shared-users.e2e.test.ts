/** What one machine knows of users and their passwords holds on the others. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { wordsOfFlags } from "../../src/base/errors/advice.ts";
import { Colleagues } from "../records/colleagues.ts";
import { admits, exportedLogin, passwordOf, shareUsers, startWithUsers, type Login } from "./team-logins.ts";

vi.setConfig({ testTimeout: 180_000, hookTimeout: 180_000 });

const cluster = new Colleagues("3.5.30");
const laptop = cluster.founder;

beforeAll(() => startWithUsers(cluster, "app"));
afterAll(() => cluster.leave());

test("a runner that starts empty removes the user that an earlier runner has added", async () => {
  const startRunner = await cluster.exported("--for", "ci");
  const first = await startRunner();
  const second = await startRunner();
  await shareUsers(cluster, "app", "guest");
  await first.ends(0, "up", "--yes");
  expect(await admits(cluster, "guest", passwordOf(first, "guest"))).toBe(true);
  await shareUsers(cluster, "app");
  expect(await second.ends(0, "up", "--yes", "--file-time", new Date().toISOString())).toContain(
    "remove the user guest",
  );
  expect(await admits(cluster, "guest", passwordOf(first, "guest"))).toBe(false);
});

const exportScope = (code: number, scope: string, ...flags: readonly string[]): Promise<string> =>
  laptop.ends(code, "export", "patroni", "--scope", scope, ...flags);

const exportedLogins = (): Record<string, Login> => ({
  orders: exportedLogin(laptop, "patroni"),
  billing: exportedLogin(laptop, "patroni-billing"),
});

const admitted = (logins: Record<string, Login>): Promise<boolean[]> =>
  Promise.all(
    Object.entries(logins).map(([scope, { username, password }]) =>
      admits(cluster, username, password, `/service/${scope}/a`),
    ),
  );

test("a second scope gets a directory of its own, and the first keeps its files", async () => {
  expect(await exportScope(0, "orders")).toContain("patroni/patroni-etcd.yml");
  expect(await exportScope(0, "billing")).toContain("patroni-billing/patroni-etcd.yml");
  expect(await admitted(exportedLogins())).toEqual([true, true]);
});

test("an --out with another scope's files is refused before anything is written, and its next step works", async () => {
  const written = (): string[] =>
    ["cluster.yaml", "patroni/patroni-etcd.yml"].map((path) => readFileSync(join(laptop.folder, path), "utf8"));
  const before = written();
  const refusal = await exportScope(1, "stock", "--out", "patroni");
  expect(refusal).toMatch(/E_EXPORT.*the scope orders; nothing was written.*--out patroni-stock/);
  expect(written()).toEqual(before);
  expect((await cluster.etcdctl(["user", "list"])).stdout).not.toContain("stock");
  await exportScope(0, "stock", "--out", "patroni-stock");
  await exportScope(0, "stock", "--forget");
});

test("a leak replaces the passwords of both scopes, and the advised exports renew both", async () => {
  const leaked = exportedLogins();
  await laptop.ends(0, "certs", "revoke", "export-patroni", "--reason", "key-compromise", "--yes", "--accept-downtime");
  expect(await admitted(leaked)).toEqual([false, false]);
  const advice = JSON.stringify(await laptop.json("status"));
  const commands = new Set(advice.match(/(?<=`quorate )export patroni [^`]*/g));
  expect(commands.size).toBe(2);
  for (const command of commands) await laptop.ends(0, ...wordsOfFlags(command));
  expect(await admitted(exportedLogins())).toEqual([true, true]);
  expect(await laptop.json("status")).toMatchObject({ clients: { problems: [] } });
});
