/** The lease, through real shells on this machine. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { holderOf } from "../../src/engine/apply/lock.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import { claimDuty } from "../../src/serve/monitor/duty.ts";
import { openWorld } from "../../src/world/open.ts";

/** @param hosts how many of three have quorate's folder */
async function contest(contenders: number, hosts: number) {
  const cwd = mkdtempSync(join(tmpdir(), "quorate-duty-"));
  const spec = parseSpec("name: a\nhosts: local\ntls: off\nmembers: { a: {}, b: {}, c: {} }", { file: "a.yaml", cwd });
  const folders = spec.members.slice(0, hosts).map(({ paths }) => paths.state);
  for (const folder of folders) mkdirSync(folder, { recursive: true });
  const worlds = await Promise.all(Array.from({ length: contenders }, () => openWorld(spec)));
  onTestFinished(async () => {
    await Promise.all(worlds.map((world) => world.close()));
    rmSync(cwd, { recursive: true });
  });
  const claim = async (index: number, members = spec.members) =>
    (await claimDuty({ ...spec, members }, worlds[index]!, holderOf("serve", `${index}`, 0), 60_000)).role;
  return { spec, folders, claim };
}

test("of several that start together, at most one is active", async () => {
  const { claim } = await contest(4, 3);
  const roles = await Promise.all([0, 1, 2, 3].map((index) => claim(index)));
  expect(roles.filter((role) => role === "active").length).toBeLessThanOrEqual(1);
});

test("when two hold one host each, that of the second host yields", async () => {
  const { spec, claim } = await contest(2, 2);
  for (const index of [0, 1]) await claim(index, spec.members.slice(index, index + 1));
  expect([await claim(0), await claim(1), await claim(0)]).toEqual(["undecided", "standby", "active"]);
});

test("a damaged lease is free", async () => {
  const { folders, claim } = await contest(1, 3);
  for (const folder of folders) writeFileSync(join(folder, "serve"), "1 $(exit 1)");
  expect(await claim(0)).toBe("active");
});
