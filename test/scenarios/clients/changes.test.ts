/**
 * Every change of the scenarios, with listed clients of each kind.
 * @module-tag slow
 */
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { ClientsWorld } from "../../fake/clients/clients-world.ts";
import { changes, only } from "../changes.ts";

const tls = { tls: true };

function expectCurrent(world: ClientsWorld, { members }: ClientsWorld["spec"]): void {
  const urls = members.map(({ client }) => client.url).sort();
  for (const client of world.clients) expect([client.endpoints.sort(), client.isReady]).toEqual([urls, true]);
  expect(parse(world.configMap).etcd.external.endpoints.sort()).toEqual(urls);
}

// The cluster file would be refused without the clients' users, or with members on this machine.
const fitting = changes.filter(({ from, to }) => (from.auth ?? to.auth) === undefined && to.service.kind === "systemd");

test.each(fitting)("$label cuts off no client, and leaves each with the present members", async (change) => {
  const world = await ClientsWorld.running(change.from);
  await change.prepare?.(world);
  const { report, harms } = await world.change(change.to, change.options);
  expect(report).toMatchObject({ failure: undefined });
  if (change.options?.downtime !== true) expect(harms).toEqual([]);
  expectCurrent(world, change.to);
  expect((await world.change(change.to)).plan?.stages).toEqual([]);
});

describe("new hosts and a new CA in one run", () => {
  const to = only("def", tls);

  async function prepared(): Promise<ClientsWorld> {
    const world = await ClientsWorld.running(only("abc", tls), "{ kubeadm: { hosts: [cp1, cp2] } }");
    world.operator.authority.changeCa();
    return world;
  }

  test("a kill before any action on a client's host and a second run end in the same place", async () => {
    let kills = 0;
    for (let isKilled = true; isKilled; kills += 1) {
      const world = await prepared();
      let left = kills;
      world.beforeChange = (session) => void ((left -= 1) === -1 && session.kill());
      const first = await world.change(to);
      isKilled = first.killed;
      const second = await world.change(to);
      expect([...first.harms, ...second.harms, second.error, second.report?.failure], `kill ${kills}`).toEqual([
        undefined,
        undefined,
      ]);
      expectCurrent(world, to);
      for (const { trusted } of world.clients) expect(trusted).toBe('certificate of the CA "ours" 1\n');
    }
    expect(kills).toBeGreaterThan(20);
  }, 300_000);

  test("neither a key nor the rest of a manifest reaches the plan or the journal", async () => {
    const { plan, events, report } = await (await prepared()).change(to);
    expect(report?.outcome).toBe("done");
    expect(JSON.stringify([plan, events])).not.toContain("CANARY");
  });
});
