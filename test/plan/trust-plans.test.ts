/**
 * Plans for certificates: another CA, CRLs, renewal, and TLS for a plaintext cluster.
 * @module-tag slow
 */
import { expect, it } from "vitest";
import type { TrustAnchors } from "../../src/adapters/pki/authority.ts";
import type { Facts } from "../../src/engine/observe/facts.ts";
import { converge } from "../../src/engine/plan/converge.ts";
import { desiredOf } from "../../src/engine/plan/desired.ts";
import { digestOf } from "../../src/base/files/digest.ts";
import type { PlanRequest } from "../../src/engine/plan/request.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { pageOf } from "./outline.ts";
import { killedAfter, otherwise, type Otherwise } from "./world-of.ts";

const { tls } = sampleSpec();
if (tls === undefined) throw new Error("the sample has TLS");

const trustAnchors: TrustAnchors = {
  ...{ first: ["one"], desired: ["two"], trusted: ["one", "two"], signing: ["one"], waiting: [] },
};
const fromOne = { trustedCas: "one", issuer: "former" } as const;
/** The CA "one" is to be replaced by "two". */
const changing: Otherwise = {
  request: { trustAnchors },
  facts: { trusted: "one+two", signing: "one" },
  of: { all: fromOne },
};
const waiting = { ...trustAnchors, waiting: ["backup"] };

const ca: Readonly<Record<string, Otherwise>> = {
  "another CA": changing,
  "another CA, and a client has no new certificate yet": { ...changing, request: { trustAnchors: waiting } },
  "another CA, and the old one is dropped before all clients have new certificates": {
    ...changing,
    request: { trustAnchors: waiting, dropOldCa: true },
  },
  "another CA, and one host is unreachable": { ...changing, members: "level; level (leads); cut off, serving" },
  "another CA, and one member is stopped": { ...changing, members: "level; level (leads); stopped" },
  "another CA, and one member runs but does not serve": { ...changing, members: "level; level (leads); hung" },
  "another CA, and a new member": { ...changing, change: "add 1", members: "level (leads); bare" },
  "another CA, and a member is to be removed": {
    ...changing,
    change: "remove 1",
    members: "level; level; level; level (leads)",
  },
  "another CA for one member": { ...changing, members: "level (leads)" },
  "another CA for supplied certificates": {
    ...changing,
    spec: { tls: { ...tls, supplied: { a: {} as never, b: {} as never, c: {} as never } } },
  },
  "the CA with which the cluster was created": {
    request: { trustAnchors: { ...trustAnchors, desired: ["one"], trusted: ["one"] } },
    ...{ facts: { trusted: "one", signing: "one" }, of: { all: { trustedCas: "one", issuer: "desired" } } },
  },
  "another CA, reverted to the first one": {
    ...{ ...changing, request: { trustAnchors: { ...trustAnchors, desired: ["one"] } } },
    of: { all: { trustedCas: "one", issuer: "desired" } },
  },
  "a second CA in addition to the first one": {
    ...{ ...changing, request: { trustAnchors: { ...trustAnchors, desired: ["one", "two"] } } },
    of: { all: { trustedCas: "one", issuer: "desired" } },
  },
  "another CA, and a CRL of the previous one": {
    ...{
      ...changing,
      members: "level (leads)",
      spec: { tls: { ...tls, revokes: true } },
      of: { all: { ...fromOne, list: "former" } },
    },
  },
  "there is no CA yet": { request: { trustAnchors: { ...trustAnchors, desired: [] } } },
};

const list = (state: "current" | "former" | "stale" | undefined): Otherwise => ({
  spec: { tls: { ...tls, revokes: true } },
  of: { all: { list: state } },
});

const certificates: Readonly<Record<string, Otherwise>> = {
  "the first revocation": list(undefined),
  "a further revocation": list("stale"),
  "a further revocation, and a host without the user": {
    ...{ ...list("stale"), of: { all: { list: "stale" }, b: { user: "no" } } },
  },
  "a CRL that is up to date": list("current"),
  "a CRL of the previous CA": list("former"),
  "a CRL for a new member": { ...list(undefined), change: "add 1", members: "level (leads); bare" },
  "a CRL for one member": { ...list("stale"), request: { goal: "renewed", only: ["b"] } },
  "a CRL and renewal": {
    ...list("stale"),
    request: { goal: "renewed" },
    of: { all: { list: "stale", trust: "renewal-due" } },
  },
  "certificates that are due for renewal": { of: { a: { trust: "renewal-due" }, b: { trust: "outdated" } } },
  "renewal of certificates that are due, wrong or missing": {
    request: { goal: "renewed" },
    of: { a: { trust: "renewal-due" }, b: { trust: "wrong" }, c: { trust: "none" } },
  },
  "renewal before certificates are due": {
    request: { goal: "renewed" },
    of: { a: { trust: "renewal-forced" }, b: { trust: "renewal-due" } },
  },
  "renewal for a cluster without TLS": { request: { goal: "renewed" }, spec: { tls: undefined } },
  "renewal of one member": { request: { goal: "renewed", only: ["b"] }, of: { all: { trust: "renewal-due" } } },
  "renewal while a host is unreachable": {
    ...{ request: { goal: "renewed" }, members: "level; cut off, serving; level (leads)" },
    of: { all: { trust: "renewal-due" } },
  },
};

it.each([
  ["ca", ca],
  ["certificates", certificates],
])("plans for %s", async (name, all) => {
  const page = pageOf(Object.entries(all).map(([title, other]) => [title, otherwise(other)]));
  await expect(page).toMatchFileSnapshot(`__golden__/trust-${name}.txt`);
});

/** Members run without TLS, and the cluster file enables it. */
function plain(other: Otherwise): { request: PlanRequest; facts: Facts } {
  const { request, facts } = otherwise(other);
  const before = sampleSpec({ tls: false, members: request.spec.members.length });
  const members = before.members.map((member) => {
    const now = facts.members[member.name];
    if (now === undefined) throw new Error(`no ${member.name}`);
    const { config, unit } = desiredOf(before, member, "3.5.30", "amd64");
    const plaintext = { unit: digestOf(unit.text), config: now.process === "up" ? config : "", trust: "none" };
    return [member.name, { ...now, ...plaintext, listedPeerUrl: now.listedPeerUrl && member.peer.url }];
  });
  return { request, facts: { ...facts, members: Object.fromEntries(members) as Facts["members"] } };
}

it("plans for TLS on a plaintext cluster", async () => {
  const all: Readonly<Record<string, Otherwise>> = {
    "TLS for a plaintext cluster": {},
    "TLS, and plaintext is to be closed for clients too": { request: { closePlaintext: true } },
    "TLS, and one member is stopped": { members: "level; stopped; level (leads)" },
    "TLS, and one member runs but does not serve": { members: "level; hung; level (leads)" },
    "TLS, and a new member": { change: "add 1", members: "level; level (leads); level; bare" },
    "TLS for one member": { members: "level (leads)" },
    "TLS for one member, and downtime is accepted": { members: "level (leads)", request: { downtime: true } },
  };
  const page = pageOf(Object.entries(all).map(([title, other]) => [title, plain(other)]));
  await expect(page).toMatchFileSnapshot("__golden__/trust-plaintext.txt");
});

it.each([
  ["another CA", otherwise(changing)],
  ["TLS", plain({})],
  ["TLS without plaintext for clients", plain({ request: { closePlaintext: true } })],
])("continues the change to %s after a run was killed between any two stages", (_, world) => {
  const titles = ({ request, facts }: typeof world): string[] =>
    // Verifications are repeated, so they do not count.
    converge(request, facts, [])
      .stages.map(({ title }) => title)
      .filter((title) => !title.startsWith("verify "));
  const all = converge(world.request, world.facts, []).stages;
  for (const count of all.keys()) {
    const done = all.slice(0, count).filter(({ title }) => !title.startsWith("verify ")).length;
    expect(titles(killedAfter(count, world))).toEqual(titles(world).slice(done));
  }
});

it("plans for a change of the situation during the change of the CA or to TLS", async () => {
  const of = { all: fromOne, d: { trust: "wrong" } } as const;
  const joining = otherwise({ ...changing, change: "add 1", members: "level; level (leads); level; prepared", of });
  const { d = {} } = joining.facts.members;
  const one = plain({ members: "level (leads)", request: { downtime: true } });
  const two = otherwise({ ...changing, members: "level; level (leads)", request: { trustAnchors, downtime: true } });
  const half = killedAfter(11, two);
  const off = ({ request, facts }: typeof one): typeof one => {
    const spec = sampleSpec({ tls: false, members: request.spec.members.length });
    return { request: { ...request, spec, downtime: false }, facts };
  };
  const page = pageOf([
    ["another CA, after the change", killedAfter(99, otherwise(changing))],
    ["another CA, after the change, and a new host has certificates of the old one", killedAfter(99, joining, { d })],
    [
      "another CA, and one member stops serving during the change",
      killedAfter(5, otherwise(changing), { c: { serving: "no" } }),
    ],
    [
      "another CA, and one member has no new certificate late in the change",
      killedAfter(10, otherwise(changing), { c: fromOne }),
    ],
    [
      "another CA, and downtime is no longer accepted during the change",
      { ...half, request: { ...half.request, downtime: false } },
    ],
    [
      "TLS for a plaintext cluster, and one member stops serving during the change",
      killedAfter(5, plain({}), { c: { serving: "no" } }),
    ],
    [
      "TLS for a plaintext cluster, and one member loses its connections during the change",
      killedAfter(5, plain({}), { c: { connected: "no" } }),
    ],
    ["a plaintext cluster that is to stay so", off(plain({}))],
    ["TLS for one plaintext member, reverted during the change", off(killedAfter(2, one))],
  ]);
  await expect(page).toMatchFileSnapshot("__golden__/trust-meanwhile.txt");
});
