/** Clocks that differ, when something is to be signed. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { commonSkew, type Skews } from "../../src/base/tls/clock-skew.ts";
import type { HostClocks } from "../../src/adapters/pki/host-clocks.ts";
import { issueClient } from "../../src/adapters/pki/issue-client.ts";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { exampleSpec } from "../pki/example-spec.ts";
import { openssl } from "../pki/openssl.ts";
import { testFolder } from "../pki/test-folder.ts";

const minute = 60_000;
const hour = 60 * minute;
const day = 24 * hour;

const clocksOf = (skews: Skews): HostClocks => ({ known: () => skews, read: async () => skews, note: () => undefined });

it.each([
  [[], 0],
  [[-hour], -hour],
  [[-hour, 0], 0],
  [[0, hour], 0],
  [[-hour, 0, 0], 0],
  [[-day, -hour, 0], -hour],
  [[0, hour, day], hour],
  [[minute, minute, minute], 0],
])("of the skews %j, most hosts share %i", (skews, common) => {
  expect(commonSkew(Object.fromEntries(skews.entries()))).toBe(common);
});

describe("a plan", () => {
  async function formed(skews: readonly number[], isDue: boolean): Promise<FakeWorld> {
    const world = new FakeWorld(sampleSpec());
    world.operator.authority.shortLived = isDue;
    await attempt(world);
    world.operator.authority.shortLived = false;
    world.machines.forEach((machine, index) => (machine.clockSkew = skews[index] ?? 0));
    return world;
  }

  it.each([
    ["renewed", [-hour, -hour, -hour]],
    ["running", [-hour, -hour, -hour]],
    ["renewed", [hour, hour, hour]],
    ["renewed", [0, -hour, 0]],
  ] as const)("for the goal %s renews nothing with the skews %j", async (goal, skews) => {
    const { plan } = await attempt(await formed(skews, true), { goal });
    expect(plan?.stages).toEqual([]);
    expect(plan?.problems).toContainEqual(expect.objectContaining({ code: "E_CLOCK_SKEW", severity: "refuse" }));
  });

  it("renews with a skew that back-dating covers", async () => {
    const world = await formed([-5 * minute, 0, hour], true);
    expect((await attempt(world, { goal: "renewed" })).report?.outcome).toBe("done");
  });

  it("that signs nothing starts a member whatever the clocks say", async () => {
    const world = await formed([-hour, -hour, -hour], false);
    world.machine("b").supervisor.stop();
    expect((await attempt(world)).report?.outcome).toBe("done");
  });

  it("brings a CRL into force although one host is behind", async () => {
    const world = await formed([-hour], false);
    world.operator.authority.revoke();
    expect((await attempt(world)).report?.outcome).toBe("done");
  });
});

describe("the authority", () => {
  it("issues no certificate that one host would take for not yet valid", async () => {
    const issuing = issueClient(exampleSpec(testFolder()), "app", {}, { hostClocks: clocksOf({ a: 0, b: -hour }) });
    await expect(issuing).rejects.toMatchObject({
      code: "E_CLOCK_SKEW",
      message: expect.stringContaining("the clock of b is 60 minutes behind"),
    });
  });

  it("keeps its own certificate when only this machine's clock makes it due", async () => {
    const spec = exampleSpec(testFolder());
    const before = await openAuthority(spec).client();
    const options = { clock: { now: () => Date.now() + 300 * day }, hostClocks: clocksOf({ a: -300 * day }) };
    expect((await openAuthority(spec, options).client())?.cert).toBe(before?.cert);
  });

  it("makes a CRL that openssl accepts at the time of the slowest host", async () => {
    const folder = testFolder();
    const spec = exampleSpec(folder);
    const earlier = { clock: { now: () => Date.now() - day } };
    const { files } = await issueClient(spec, "app", {}, earlier);
    const { bytes } = await openAuthority(spec, { hostClocks: clocksOf({ a: 0, b: 0, c: -hour }) }).revocations();
    writeFileSync(join(folder, "list.der"), bytes);
    openssl(folder, "crl", "-inform", "DER", "-in", "list.der", "-out", "list.pem");
    const at = String(Math.floor((Date.now() - hour) / 1000));
    const flags = ["-attime", at, "-crl_check", "-CRLfile", "list.pem", "-CAfile", files.ca];
    expect(openssl(folder, "verify", ...flags, files.cert)).toContain(": OK");
  });
});
