/** When the guard of each kind of step refuses it, and its declared effect: one page, in __golden__. */
import { expect, it } from "vitest";
import { silent, type Facts, type MemberFacts } from "../../src/engine/observe/facts.ts";
import { effectOf, kindOf, kinds, type Step } from "../../src/engine/steps/kinds.ts";
import { affectsMember } from "../../src/engine/steps/step.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { stepOf } from "../properties/arbitrary/step.ts";
import { differences } from "../support/differences.ts";
import { otherwise, type Otherwise } from "../plan/world-of.ts";

const spec = sampleSpec();
const [a, b, c] = ["a", "b", "c"] as const;
const ended = { process: "stopped", config: "", peer: "unknown", ...silent } as const;
const left = { ...ended, listed: "absent", listedPeerUrl: "" } as const;
const hung = { peer: "no", serving: "no", caughtUp: "no", connected: "no" } as const;
const root = { roles: ["root"], password: "current" } as const;

/** Differences from a healthy cluster of three with the leader a. The step is always for b. */
const differing: Readonly<Record<string, Otherwise>> = {
  "a healthy cluster": {},
  "b is the leader": { of: { [a]: { leader: false }, [b]: { leader: true } } },
  "b is the leader, and a runs but does not serve": { of: { [a]: { ...hung, leader: false }, [b]: { leader: true } } },
  "b is the leader, and a is a learner": { of: { [a]: { leader: false, learner: true }, [b]: { leader: true } } },
  "c is the leader": { of: { [a]: { leader: false }, [c]: { leader: true } } },
  "b runs but does not serve": { of: { [b]: hung } },
  "b lags behind": { of: { [b]: { caughtUp: "no" } } },
  "b lags behind and runs 3.4.37": { of: { [b]: { caughtUp: "no", version: "3.4.37" } } },
  "b is not connected": { of: { [b]: { connected: "no" } } },
  "b is stopped": { of: { [b]: ended } },
  "b is stopped, with foreign data": { of: { [b]: { ...ended, data: "foreign" } } },
  "b is stopped, and its data is missing": { of: { [b]: { ...ended, data: "absent" } } },
  "b was added and has never started": {
    of: { [b]: { ...ended, data: "absent", listed: "unstarted", learner: true, added: true, fragmented: "unknown" } },
  },
  "b is a learner": { of: { [b]: { learner: true } } },
  "b is a learner that lags behind": { of: { [b]: { learner: true, caughtUp: "no" } } },
  "b was removed": { of: { [b]: left } },
  "b was removed after c": { of: { [b]: left, [c]: left }, facts: { found: { forgotten: [c] } } },
  "b was removed, and c is a learner": { of: { [b]: left, [c]: { learner: true } } },
  "b was removed, and c is stopped": { of: { [b]: left, [c]: ended } },
  "c was removed, and b is stopped": { of: { [b]: ended, [c]: left } },
  "b has wrong data": { of: { [b]: { corrupt: true } }, facts: { alarms: [`CORRUPT ${b}`] } },
  "the certificates of b are due for renewal": {
    of: { [b]: { trust: "renewal-due", issuer: "desired", trustedCas: "c0" } },
  },
  "c runs but does not serve": { of: { [c]: hung } },
  "c is starting": { of: { [c]: { serving: "no", caughtUp: "no", connected: "no" } } },
  "c lags behind": { of: { [c]: { caughtUp: "no" } } },
  "c is not connected": { of: { [c]: { connected: "no" } } },
  "c is a learner that lags behind": { of: { [c]: { learner: true, caughtUp: "no" } } },
  "c has reached its quota": { of: { [c]: { belowQuota: "no" } }, facts: { alarms: [`NOSPACE ${c}`] } },
  "a and c are stopped": { of: { [a]: { ...ended, leader: false }, [c]: ended } },
  "the member list is unknown": { of: { all: { ...ended, leader: false, listed: "unknown", listedPeerUrl: "" } } },
  "the member list is unknown, and a and c are new": {
    of: {
      all: { ...ended, listed: "unknown", listedPeerUrl: "", data: "absent", marker: "no" },
      [b]: { data: "ours", marker: "yes" },
    },
  },
  "all members run 3.6": { of: { all: { version: "3.6.16", storage: "3.6" } } },
  "a runs 3.5 in a cluster of 3.6, and a downgrade is enabled": {
    of: { all: { version: "3.6.16", storage: "3.5" }, [a]: { version: "3.5.35", storage: "" } },
    facts: { downgrade: "3.5" },
  },
  "the step was done before": {
    facts: {
      ...{ saved: ["another", "before-a-law"], compactedTo: "8", defragmented: [b] },
      found: { withoutV2: [b], forgotten: [b] },
    },
  },
  "the step was done for other members": {
    facts: {
      ...{ saved: ["zero"], compactedTo: "6", defragmented: [c] },
      found: { withoutV2: [c], forgotten: [c] },
    },
  },
  "etcd has users": {
    facts: {
      auth: {
        ...{ self: "quorate", enabled: "no", roles: { app: ["read /a"], root: [] } },
        users: { root, quorate: root, app: { roles: ["app", "other"], password: "stale" } },
      },
    },
  },
  "the user of quorate has no role": {
    facts: {
      auth: { self: "app", enabled: "yes", roles: {}, users: { root, app: { roles: [], password: "stale" } } },
    },
  },
};
const situations: Readonly<Record<string, Facts>> = Object.fromEntries(
  Object.entries(differing).map(([title, how]) => [
    title,
    otherwise({ members: "level (leads); level; level", ...how }).facts,
  ]),
);

function outcomeOf(step: Step, now: Facts): string {
  const refusal = kindOf(step).guard?.(step, now);
  if (refusal !== undefined) return `refused, ${refusal.code}: ${refusal.message}`;
  return (
    differences(now, effectOf(step, now))
      .map((line) => line.replace("members.", ""))
      .join("\n    ") || "nothing changes"
  );
}

/** Situations with the same outcome share a line; the situations of the most frequent outcome are omitted. */
function pageOf(step: Step): string {
  const { title, sign, final, others, removes, risk, initialDelayMs } = kindOf(step);
  const outcomes = new Map<string, string[]>();
  for (const [name, now] of Object.entries(situations)) {
    const outcome = outcomeOf(step, now);
    outcomes.set(outcome, [...(outcomes.get(outcome) ?? []), name]);
  }
  const more = [
    `risk ${risk}${affectsMember(risk) ? " for the member" : ""}${sign === undefined ? "" : `, sign ${sign(step)}`}`,
    ...(initialDelayMs === undefined ? [] : [`seen after ${initialDelayMs(step)} ms`]),
    ...(final === undefined ? [] : [`final: ${final(step)}`]),
    ...(others === undefined ? [] : [`changes others: ${others(step).join(", ")}`]),
    ...((removes?.(step) ?? []).length === 0 ? [] : [`removes: ${removes?.(step).join(", ")}`]),
  ];
  const most = Math.max(...[...outcomes.values()].map(({ length }) => length));
  const lines = [...outcomes].map(
    ([outcome, all]) => `  ${all.length === most ? "in all other situations" : all.join("; ")}\n    ${outcome}`,
  );
  return [`== ${step.kind}: ${title(step)}`, `  ${more.join("; ")}`, ...lines, ""].join("\n");
}

const withDropIns = { path: "/unit", text: "unit", dropIns: ["/unit.d/limits.conf"] };
const variants: Readonly<Partial<Record<Step["kind"], readonly object[]>>> = {
  "restart-member": [{ downtime: true }, { file: withDropIns }],
  "install-unit": [withDropIns],
  "kill-member": [{ role: "leader" }],
  "allow-downgrade": [{ everyone: [c] }],
  "cancel-downgrade": [{ line: "3.4" }],
  "move-leader": [{ to: "nobody" }],
  "move-aside": [{ moves: ["/var/lib/etcd", "/opt/etcd"].map((path) => ({ path, to: `${path}.aside-1` })) }],
  "defragment-member": [{ downtime: true }],
  "start-member": [{ bootstrap: undefined }, { together: true }],
  "disarm-alarm": [{ alarm: "CORRUPT" }, { alarm: "CORRUPT", cleared: [b] }],
  "check-v2-store": [{ version: "3.5.17" }, { version: "3.5.18" }],
  "drop-role": [{ role: "root" }],
  "drop-user": [{ user: "root" }],
  "put-role": [{ isNew: false, grants: [] }],
  "put-user": [
    { what: "roles", roles: [] },
    { what: "roles", roles: ["app", "other"] },
    { what: "password" },
    { user: "root" },
    { user: "root", roles: ["root"] },
  ],
  "install-trust": [{ issuer: "desired", cas: ["c1", "c2"] }],
  "renew-trust": [{ issuer: "former" }],
  "put-list": [{ signer: "former" }],
  "prove-trust": [{ cas: "c2", shown: false, alone: true }],
  "trust-cas": [{ cas: ["c1"], from: ["c1", "c2"] }],
  "mark-member": [{ adopted: { unit: "u1", config: "c1", process: "p1" } }],
  "prepare-host": [
    { directories: [] },
    { newUser: false, directories: [{ path: "/x", mode: "0700", owner: "etcd", group: "etcd" }] },
  ],
};

it("each kind of step has the expected guard and effect", async () => {
  const [, member] = spec.members;
  if (member === undefined) throw new Error("the sample has three members");
  const steps = (Object.keys(kinds) as Step["kind"][])
    .sort()
    .flatMap((kind) => [{}, ...(variants[kind] ?? [])].map((change) => ({ ...stepOf(kind, spec, member), ...change })));
  await expect(steps.map(pageOf).join("\n")).toMatchFileSnapshot("__golden__/every-kind.txt");
});

it("no step adds an unknown member to the facts", () => {
  const noMembers: Readonly<Record<string, MemberFacts>> = {};
  for (const kind of Object.keys(kinds) as Step["kind"][]) {
    const step = stepOf(kind, spec, spec.members[1] as (typeof spec.members)[number]);
    const facts = { ...(situations["a healthy cluster"] as Facts), members: noMembers };
    expect(effectOf(step, facts).members, kind).toEqual(noMembers);
  }
});
