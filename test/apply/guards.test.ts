/** The facts on which the quorum depends are checked again right before a step. Unknown facts do not count as good. */
import { describe, expect, it } from "vitest";
import { factsOf } from "../../src/engine/observe/facts-of.ts";
import type { Facts, MemberFacts } from "../../src/engine/observe/facts.ts";
import { promoteMember } from "../../src/engine/steps/promote-member.ts";
import { survey } from "../../src/jobs/run/survey/survey.ts";
import { attempt, factsNow } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

describe("the guard of a restart", () => {
  it("refuses the restart when another member has failed since the stage started", async () => {
    const world = new FakeWorld(sampleSpec());
    await attempt(world);
    const spec = sampleSpec({ settings: { "heartbeat-interval": "200" } });
    let restarting = "";
    let victim = "";
    const { report } = await attempt(world, {
      spec,
      onEvent(event) {
        if (event.type !== "stage-started" || restarting !== "") return;
        const named = /^restart (\w+)/.exec(event.title)?.[1];
        if (named === undefined) return;
        restarting = named;
        victim = ["a", "b", "c"].find((name) => name !== named) ?? "";
        world.machine(victim).powerOff();
      },
    });
    expect(restarting).not.toBe("");
    expect(report?.failure?.code).toBe("E_NO_SPARE");
    expect((await factsNow(world, { spec })).members[restarting]?.process).toBe("up");
    expect(world.machine(restarting).done.filter((line) => line.startsWith("stop"))).toEqual([]);
  });
});

describe("the guard of a promotion", () => {
  const facts = (member: Partial<MemberFacts>): Facts => ({ members: { d: member } }) as unknown as Facts;
  const step = { kind: "promote-member", member: "d", peerUrl: "https://10.0.0.4:2380" } as const;

  it.each([
    [{ serving: "yes", caughtUp: "no" }],
    [{ serving: "yes", caughtUp: "unknown" }],
    [{ serving: "yes", caughtUp: "yes", connected: "no" }],
    [{ serving: "yes", caughtUp: "yes", connected: "unknown" }],
    [{ serving: "no", caughtUp: "yes", connected: "yes" }],
    [{ serving: "unknown", caughtUp: "yes", connected: "yes" }],
  ] as const)("refuses a learner that is %o", (member) => {
    expect(promoteMember.guard?.(step, facts(member))?.code).toBe("E_NOT_CAUGHT_UP");
  });

  it("accepts a learner that serves and has caught up", () => {
    expect(promoteMember.guard?.(step, facts({ serving: "yes", caughtUp: "yes", connected: "yes" }))).toBeUndefined();
  });
});

describe("alarms in the facts", () => {
  it("are those that any member reports, with the name of the affected member", async () => {
    const world = new FakeWorld(sampleSpec());
    await attempt(world);
    const { spec, observation, versions, formed, saved } = await survey(world.spec, world.session());
    const { a, b } = observation.etcd;
    if (a?.state !== "serving" || b?.state !== "serving") throw new Error("a and b must serve");
    const alarms = [{ kind: "NOSPACE" as const, memberId: b.status.memberId }];
    const alarmed = { ...observation, etcd: { ...observation.etcd, a: { ...a, alarms } } };
    expect(factsOf(spec, observation, versions, formed, saved).alarms).toEqual([]);
    expect(factsOf(spec, alarmed, versions, formed, saved).alarms).toEqual(["NOSPACE b"]);
  });
});
