import { unknownHost } from "../../../src/engine/observe/host-facts.ts";
import * as fc from "fast-check";
import { plannedClusterId } from "../../../src/engine/observe/facts-of.ts";
import { silent, type Facts, type MemberFacts, type TriState } from "../../../src/engine/observe/facts.ts";
import { desiredOf } from "../../../src/engine/plan/desired.ts";
import { digestOf } from "../../../src/base/files/digest.ts";
import type { MemberSpec, Spec } from "../../../src/cluster-file/spec.ts";
import { versions } from "./spec.ts";

const tri = fc.constantFrom<TriState>("yes", "no", "unknown");

/** A member that is only in etcd's member list. */
export const unexpected = "x@10.64.3.99:2380";

/** Random facts, including impossible ones. The properties of steps hold for all of them. */
export function anyFacts(spec: Spec): fc.Arbitrary<Facts> {
  const wanted = spec.members.map((member) => [member.name, anyMember(spec, member, "desired")] as const);
  const former = spec.former.map((member) => [member.name, anyMember(spec, member, "former")] as const);
  return fc
    .record({
      formed: fc.constantFrom("no", plannedClusterId(spec), "c0ffee"),
      alarms: fc.subarray(["NOSPACE a"]),
      downgrade: fc.constantFrom("", "3.4", "3.5"),
      saved: fc.subarray(["before-3.4.23-to-3.5.30"]),
      members: fc.record(Object.fromEntries([...wanted, ...former])),
      unexpected: fc.option(anyUnexpected, { freq: 4 }),
    })
    .map(({ unexpected: other, ...facts }) =>
      other === null ? facts : { ...facts, members: { ...facts.members, [unexpected]: other } },
    );
}

/** Facts from a member's API and from etcd's member list. */
const anyEndpoint = (peerUrl: string): fc.Arbitrary<EndpointFacts> =>
  fc.oneof(serving, quiet).chain((endpoint) => anyEntry(peerUrl).map((entry) => ({ ...endpoint, ...entry })));

type EndpointFacts = Pick<
  MemberFacts,
  "serving" | "version" | "storage" | "caughtUp" | "connected" | "leader" | "learner" | "listed" | "listedPeerUrl"
>;

const serving = fc.record({
  serving: fc.constant("yes" as const),
  version: fc.constantFrom(...versions),
  storage: fc.constantFrom("", "3.5", "3.6"),
  caughtUp: fc.constantFrom<TriState>("yes", "no"),
  connected: fc.oneof({ weight: 4, arbitrary: fc.constant<TriState>("yes") }, { weight: 1, arbitrary: tri }),
  leader: fc.boolean(),
});

const quiet = fc.record({
  serving: tri.filter((value) => value !== "yes"),
  version: fc.constant(""),
  storage: fc.constant(""),
  caughtUp: tri.filter((value) => value !== "yes"),
  connected: tri.filter((value) => value !== "yes"),
  leader: fc.constant(false),
});

/** Only a member in the member list has a peer URL there, or can be the leader. */
function anyEntry(
  peerUrl: string,
): fc.Arbitrary<Partial<EndpointFacts> & Pick<EndpointFacts, "listed" | "listedPeerUrl" | "learner">> {
  const known = fc.record({
    listed: fc.constantFrom("started" as const, "unstarted" as const),
    listedPeerUrl: fc.constantFrom(peerUrl, "https://10.64.3.77:2380"),
    learner: fc.boolean(),
  });
  return fc.oneof(
    { weight: 4, arbitrary: known },
    {
      weight: 1,
      arbitrary: fc.constant({ listed: "absent" as const, listedPeerUrl: "", learner: false, leader: false }),
    },
    { weight: 1, arbitrary: fc.constant({ listed: "unknown" as const, listedPeerUrl: "", learner: false }) },
  );
}

function anyMember(spec: Spec, member: MemberSpec, membership: MemberFacts["membership"]): fc.Arbitrary<MemberFacts> {
  const version = spec.etcd.version ?? "";
  const desired = desiredOf(spec, member, version, "amd64");
  const folders = fc.subarray(
    desired.directories.map(({ path, mode, owner, group }) => [path, `${mode} ${owner}:${group}`] as const),
  );
  const directories = fc
    .tuple(
      folders,
      fc.subarray(
        desired.directories.map(({ path }) => [path, "0777 root:root"] as const),
        { maxLength: 1 },
      ),
    )
    .map((parts) => Object.fromEntries(parts.flat()));
  const releases = fc.constantFrom<MemberFacts["releases"]>(
    {},
    { [version]: "sealed" },
    { [version]: "damaged" },
    { [version]: "sealed", "3.3.1": "sealed" },
  );
  const onHost = fc.record({
    reachable: fc.constant("yes" as const),
    arch: fc.constantFrom("amd64", "arm64"),
    user: fc.constantFrom<TriState>("yes", "no"),
    directories,
    releases,
    trust: fc.constantFrom<MemberFacts["trust"]>("none", "ok", "renewal-due", "renewal-forced", "wrong"),
    list: fc.option(fc.constantFrom<NonNullable<MemberFacts["list"]>>("current", "former", "stale", "foreign"), {
      nil: undefined,
    }),
    unit: fc.constantFrom("absent", digestOf(desired.unit.text), "0123456789abcdef"),
    enabled: fc.constantFrom<TriState>("yes", "no"),
    process: fc.constantFrom<MemberFacts["process"]>("stopped", "up", "failed"),
    config: fc.constantFrom("", desired.config, "fedcba9876543210"),
    adopted: fc.option(fc.constant({ unit: "0123456789abcdef", config: desired.config }), { nil: undefined, freq: 5 }),
    data: fc.constantFrom<MemberFacts["data"]>("absent", "ours", "foreign", "unknown"),
    marker: fc.constantFrom<TriState>("yes", "no"),
    peer: fc.constantFrom<TriState>("yes", "unknown"),
  });
  const endpoint = anyEndpoint(member.peer.url);
  const known = fc.tuple(onHost, endpoint).map(([host, api]): MemberFacts => ({ membership, ...host, ...api }));
  const away = endpoint.map((api): MemberFacts => ({ ...unknown, membership, ...api }));
  return fc.oneof({ weight: 5, arbitrary: known }, { weight: 1, arbitrary: away });
}

const anyUnexpected: fc.Arbitrary<MemberFacts> = anyEndpoint("https://10.64.3.99:2380")
  .filter(({ listed }) => listed === "started" || listed === "unstarted")
  .map((api) => ({ ...unknown, membership: "unexpected", ...api }));

const unknown: MemberFacts = {
  membership: "desired",
  reachable: "no",
  ...unknownHost,
  peer: "unknown",
  ...silent,
  learner: false,
  listed: "unknown",
  listedPeerUrl: "",
};
