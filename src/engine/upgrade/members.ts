/** The state of the cluster, and the members that each database has. */
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import { byHand, etcdctl, quorate } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import type { Site } from "../../platforms/site.ts";
import { say } from "../../platforms/words.ts";
import { mismatchesOf, mismatchText, type MemberMismatch } from "../observe/stored-members.ts";
import type { Draft, SeenMember, SeenUpgrade } from "./check.ts";
import { leaving, namesOf } from "./target.ts";

const seeDoctor = [byHand`repair that first; ${quorate("doctor")} says how`];

/** A rolling upgrade needs a cluster that can spare one member at a time. */
export function stateFindings({ members, listed = [] }: SeenUpgrade): Draft[] {
  const findings: Draft[] = [];
  const add = (id: string, names: readonly string[], what: string, remedies: readonly Remedy[]): void =>
    void findings.push({ kind: "obstacle", id, members: names, what, remedies });
  const troubled = members.filter(({ live }) => live !== undefined && live.errors.length > 0);
  const errors = [...new Set(troubled.flatMap(({ live }) => live?.errors ?? []))].map((text) => text.trim());
  if (troubled.length > 0) add("unhealthy", namesOf(troubled), `etcd reports: ${errors.join("; ")}`, seeDoctor);
  const downgrade = members.map(({ live }) => live?.downgradeTarget ?? "").find((target) => target !== "");
  if (downgrade !== undefined)
    add("downgrade-open", [], `a downgrade to ${downgrade} is in progress, and no newer member can start meanwhile`, [
      byHand`end it with ${etcdctl("downgrade", "cancel")}`,
    ]);
  for (const { id } of listed.filter(({ name }) => name === ""))
    add("member-unstarted", [], `${id} was added and has never started, so the cluster would keep its old version`, [
      byHand`start it, or remove it with ${etcdctl("member", "remove", id)}`,
    ]);
  return findings;
}

/** The member list as this member's data should have it. */
export const expectedMembers = ({ listed }: SeenUpgrade, member: SeenMember): readonly ListedMember[] | undefined =>
  listed ?? member.raftMembers;

interface Found {
  /** Whose database it is. */
  readonly member: string;
  readonly mismatch: MemberMismatch;
}

const membersOf = (found: readonly Found[]): string[] => [...new Set(found.map(({ member }) => member))];

export function storedMemberFindings(seen: SeenUpgrade, site: Site): Draft[] {
  const found = leaving(seen, "3.5").flatMap((member): Found[] => {
    const list = expectedMembers(seen, member);
    if (list === undefined || member.database === undefined) return [];
    return mismatchesOf(list, member.database).map((mismatch) => ({ member: member.name, mismatch }));
  });
  if (found.length === 0) return [];
  const texts = [...new Set(found.map(({ mismatch }) => mismatchText(mismatch)))].join("; ");
  return [
    {
      kind: "obstacle",
      id: "stored-members",
      members: membersOf(found),
      what: `etcd 3.6 takes its members from the v3 store, which differs from the member list: ${texts}`,
      remedies: remediesFor(found, site),
    },
  ];
}

/** An update stores that member anew in every database. From 3.5.26 on, a member drops its zombies at its start. */
function remediesFor(found: readonly Found[], site: Site): Remedy[] {
  const named = (kinds: readonly MemberMismatch["kind"][]): ListedMember[] => [
    ...new Map(
      found.flatMap(({ mismatch }) =>
        mismatch.kind !== "zombie" && kinds.includes(mismatch.kind) ? [[mismatch.id, mismatch.listed] as const] : [],
      ),
    ).values(),
  ];
  const remedies: Remedy[] = named(["missing", "learner"]).map(({ id, peerUrls }) => {
    const update = etcdctl("member", "update", id, `--peer-urls=${peerUrls.join(",")}`);
    return say`on 3.5.32 or later, let etcd store that member again with ${update}`;
  });
  const haunted = membersOf(found.filter(({ mismatch }) => mismatch.kind === "zombie"));
  if (haunted.length > 0) remedies.push({ kind: "restart", members: haunted });
  const removed = named(["removed"]);
  if (removed.length > 0) remedies.push(byHand`take a backup with ${quorate("backup")}`);
  return [...remedies, ...removed.map((member) => newIdentity(member, site))];
}

function newIdentity({ name, id }: ListedMember, site: Site): Remedy {
  const member = site.members.find((one) => one.id === id)?.name ?? name;
  if (site.access !== "cluster-file" && site.canRepair !== true) return { kind: "replace-member", member, id };
  return say`give ${member} a new identity with ${quorate("rebuild", member, "--force")}`;
}
