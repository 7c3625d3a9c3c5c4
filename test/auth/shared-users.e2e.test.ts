/** What one machine knows of users and their passwords holds on the others. */
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { SharedMember } from "./two-machines.js";

vi.setConfig({ testTimeout: 180_000, hookTimeout: 180_000 });

const cluster = new SharedMember();
const { laptop } = cluster;

beforeAll(() => cluster.start("app"));
afterAll(() => cluster.end());

test("a runner that starts empty removes the user that an earlier runner has added", async () => {
  const startRunner = await cluster.export("--for", "ci");
  const [first, second] = [await startRunner(), await startRunner()];
  cluster.write("app", "guest");
  await first.ends(0, "up", "--yes");
  expect(await cluster.admits("guest", first.passwordOf("guest"))).toBe(true);
  cluster.write("app");
  expect(await second.ends(0, "up", "--yes", "--file-time", new Date().toISOString())).toContain(
    "remove the user guest",
  );
  expect(await cluster.admits("guest", first.passwordOf("guest"))).toBe(false);
});

test("the exports for two scopes are both known, and a leak replaces both passwords", async () => {
  await laptop.ends(0, "export", "patroni", "--scope", "orders");
  const orders = laptop.exported("patroni");
  expect(await laptop.ends(0, "export", "patroni", "--scope", "billing")).toContain("files for the scope orders");
  const logins = { orders, billing: laptop.exported("patroni") };
  const admitted = (): Promise<boolean[]> =>
    Promise.all(
      Object.entries(logins).map(([scope, login]) =>
        cluster.admits(login.username, login.password, `/service/${scope}/a`),
      ),
    );
  expect(await admitted()).toEqual([true, true]);
  await laptop.ends(0, "certs", "revoke", "export-patroni", "--reason", "key-compromise", "--yes", "--accept-downtime");
  expect(await admitted()).toEqual([false, false]);
});
