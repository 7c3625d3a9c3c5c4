/**
 * Certificate revocation lists, in the fake world.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { trustPaths } from "../../src/engine/observe/question.ts";
import { kindOf } from "../../src/engine/steps/kinds.ts";
import { adviceOf } from "../../src/jobs/advise/collect-advice.ts";
import { attempt, factsNow, type Attempt } from "../fake/attempt.ts";
import { FakeWorld, fakeOperator } from "../fake/fake-world.ts";
import { Killed } from "../fake/killed.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { withAnyLeader } from "../scenarios/reference.ts";
import { spreadPoints } from "../support/matrix.ts";

const kindsOf = ({ plan }: Attempt): string[][] =>
  (plan?.stages ?? []).map(({ steps }) => steps.map(({ kind }) => kind));

const restartsIn = ({ plan }: Attempt): string[] =>
  (plan?.stages ?? []).flatMap(({ steps }) =>
    steps.flatMap((step) => (step.kind === "restart-member" ? [kindOf(step).title(step)] : [])),
  );

async function running(): Promise<FakeWorld> {
  const world = new FakeWorld(sampleSpec());
  await attempt(world);
  return world;
}

describe("a first revocation", () => {
  it("installs the CRL before any unit names it, and restarts every member once", async () => {
    const world = await running();
    world.operator.authority.revoke();
    const done = await attempt(world);
    expect(done.report?.outcome).toBe("done");
    const [first, ...rest] = kindsOf(done);
    expect(first).toEqual(Array(3).fill("put-list"));
    expect(rest.flat().filter((kind) => kind === "restart-member")).toHaveLength(3);
    expect(done.plan?.stages[0]?.steps.map((step) => kindOf(step).risk)).toEqual(Array(3).fill("access"));
    expect(restartsIn(done)).toEqual(Array(3).fill("restart it: new CRL"));
    const { list } = trustPaths(world.spec, world.spec.members[0]!);
    expect(done.plan?.before.members["a"]?.list).toBeUndefined();
    const unit = world.machine("a").files.text(world.spec.members[0]!.paths.unit);
    expect(unit).toContain(`--client-crl-file=${list}`);
    expect(unit).toContain(`--peer-crl-file=${list}`);
    expect((await attempt(world)).plan?.stages).toEqual([]);
  });

  it("causes no advice about different settings, because advice uses the same desired state as a plan", async () => {
    const world = await running();
    world.operator.authority.revoke();
    await attempt(world);
    const session = world.session();
    const reported = async (spec: Spec): Promise<string[]> => (await adviceOf(spec, session)).map(({ id }) => id);
    expect(await reported(world.spec)).not.toContain("runs-otherwise");
    expect(await reported(sampleSpec({ settings: { "heartbeat-interval": "50" } }))).toContain("runs-otherwise");
  });

  it("has the same result when it is killed at any step boundary and run again", async () => {
    const uninterrupted = await running();
    uninterrupted.operator.authority.revoke();
    const { boundaries } = await attempt(uninterrupted);
    expect(boundaries).toBeGreaterThan(10);
    const expected = withAnyLeader(await factsNow(uninterrupted));
    for (const at of spreadPoints("trust/revoked", boundaries, 8)) {
      const world = await running();
      world.operator.authority.revoke();
      const first = await attempt(world, {
        atBoundary: (n, session) => {
          if (n !== at) return;
          session.kill();
          throw new Killed();
        },
      });
      expect(first.killed).toBe(true);
      for (let turn = 0; turn < 3; turn += 1) {
        await attempt(world);
        await world.clock.sleep(10_000); // a member that was restarted just before the kill may not serve yet
      }
      expect(withAnyLeader(await factsNow(world)), `killed at boundary ${at}`).toEqual(expected);
    }
  }, 120_000);
});

describe("a further revocation", () => {
  it("only installs a new CRL on every host", async () => {
    const world = await running();
    world.operator.authority.revoke();
    await attempt(world);
    world.operator.authority.revoke();
    expect(kindsOf(await attempt(world))).toEqual([Array(3).fill("put-list")]);
    expect((await attempt(world)).plan?.stages).toEqual([]);
  });

  it("is also applied by `certs renew`", async () => {
    const world = await running();
    world.operator.authority.revoke();
    await attempt(world);
    world.operator.authority.revoke();
    expect(kindsOf(await attempt(world, { goal: "renewed" }))).toEqual([Array(3).fill("put-list")]);
  });

  it("is not sent by `certs renew` to a host that `up` has not set up, which is named", async () => {
    const world = await running();
    world.operator.authority.revoke();
    await attempt(world);
    world.operator.authority.revoke();
    const spec = sampleSpec({ members: 4 });
    world.add(spec);
    const done = await attempt(world, { goal: "renewed", spec });
    expect(kindsOf(done)).toEqual([Array(3).fill("put-list")]);
    expect(done.plan?.problems).toMatchObject([{ code: "E_NOT_AS_WANTED", member: "d", severity: "degraded" }]);
    expect(done.report?.outcome).toBe("degraded");
  });

  it("from other records is refused, because their CRL may be incomplete", async () => {
    const world = await running();
    world.operator.authority.revoke();
    await attempt(world);
    const other = fakeOperator("ours");
    await other.authority.issue("a");
    const { plan } = await attempt(world, { operator: { ...other, ledger: world.operator.ledger } });
    expect(new Set(plan?.problems.map(({ code }) => code))).toContain("E_LIST_FOREIGN");
    expect(plan?.stages).toEqual([]);
  });
});

describe("a CRL during a change of the CA", () => {
  it("is signed by the new CA before the old one is dropped", async () => {
    const world = await running();
    world.operator.authority.revoke();
    await attempt(world);
    world.operator.authority.changeCa();
    const done = await attempt(world);
    expect(done.report?.outcome).toBe("done");
    const titles = (done.plan?.stages ?? []).map(({ title }) => title);
    const [adopted, list, forgotten] = ["sign with the new CA", "update the CRL", "drop the old CA"].map((start) =>
      titles.findIndex((title) => title.startsWith(start)),
    );
    expect(adopted).toBeLessThan(list ?? 0);
    expect(list).toBeLessThan(forgotten ?? 0);
    expect((await factsNow(world)).members["b"]?.list).toBe("current");
    expect((await attempt(world)).plan?.stages).toEqual([]);
  });
});

describe("`revocation: false` after a revocation", () => {
  it("names each certificate that becomes valid again, and none that has expired", async () => {
    const world = await running();
    const at = new Date(world.clock.now()).toISOString();
    world.operator.authority.revoke({ name: "leaked", serial: "0A", reason: "key-compromise", at });
    world.operator.authority.revoke({ name: "old", serial: "0B", reason: "superseded", at, ends: at });
    expect((await attempt(world)).plan?.problems).toEqual([]);
    const spec = { ...world.spec, tls: { ...world.spec.tls!, revocation: false } };
    const run = await attempt(world, { spec });
    expect(run.plan?.problems).toMatchObject([
      {
        code: "E_CRL_DROPPED",
        needsPerson: true,
        message: "the members stop reading the CRL, so this revoked certificate is valid again: leaked (serial 0A)",
      },
    ]);
    expect(restartsIn(run)).toEqual(Array(3).fill("restart it: new settings without the CRL"));
    expect((await attempt(world, { spec })).plan?.problems).toEqual([]);
  });

  it("is also named when stopped members get their new units with a move of their data", async () => {
    const world = await running();
    const at = new Date(world.clock.now()).toISOString();
    world.operator.authority.revoke({ name: "leaked", serial: "0A", reason: "key-compromise", at });
    await attempt(world);
    await attempt(world, { goal: "stopped" });
    const members = world.spec.members.map((one) => ({ ...one, paths: { ...one.paths, data: "/srv/etcd" } }));
    const { plan } = await attempt(world, {
      spec: { ...world.spec, members, tls: { ...world.spec.tls!, revocation: false } },
    });
    expect(plan?.problems.map(({ code }) => code)).toContain("E_CRL_DROPPED");
  });
});
