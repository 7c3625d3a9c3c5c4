/** The member list as far as logs show it. Pure. */
import type { MemberEntry, MemberList } from "../../../cluster-file/member-list.ts";
import type { MemberEvidence } from "../evidence/cluster-evidence.ts";
import type { LogEvent } from "../evidence/log-evidence.ts";
import { newBeginning } from "../judges/ending/beginnings.ts";
import { eventsOf, lastEvent } from "../judges/log-events.ts";

/** @returns Raft's newest configuration, if a process has logged that and served; and the peers that are mentioned */
export function listsInLogs(members: readonly MemberEvidence[]): MemberList[] {
  const mentioned = mentionsIn(members);
  const ofMentions: MemberList = { source: "mentions", members: onePerUrl(mentioned, members) };
  const { voters, learners } = newest(members.flatMap(lastConfiguration))?.fields ?? {};
  if (voters === undefined) return [ofMentions];
  const turnOf = (id: string): number => mentioned.findIndex((entry) => entry.id === id);
  const ids = [...idsIn(voters), ...idsIn(learners)].toSorted((a, b) => turnOf(a) - turnOf(b));
  const entries = ids.map((id): MemberEntry => {
    const peerUrls = mentioned.find((entry) => entry.id === id)?.peerUrls ?? [];
    return { id, name: "", peerUrls, isLearner: idsIn(learners).includes(id) };
  });
  return [{ source: "log", members: entries }, ofMentions];
}

const newest = (events: readonly LogEvent[]): LogEvent | undefined =>
  events.toSorted((a, b) => (a.last ?? 0) - (b.last ?? 0)).at(-1);

/** Raft logs the IDs in decimal. */
const idsIn = (text: string | undefined): string[] =>
  (text?.match(/\d{1,20}/g) ?? []).map((id) => BigInt(id).toString(16));

/**
 * A process that ends early has read only the first changes of the list. One that has begun without data, after an
 * earlier one had served, may have bootstrapped another cluster.
 */
function lastConfiguration(member: MemberEvidence): LogEvent[] {
  const served = eventsOf(member, "ready").map(({ run }) => run);
  const anew = newBeginning(member)?.run;
  return eventsOf(member, "voters")
    .filter(({ run }) => served.includes(run) && run !== anew)
    .slice(-1);
}

/** A log that lacks the start of its process names a peer only when a dial fails. @returns the latest added last */
function mentionsIn(members: readonly MemberEvidence[]): MemberEntry[] {
  const urls = new Map<string, string>();
  for (const { kind, fields } of members.flatMap(({ log }) => log?.events ?? [])) {
    const { peer = "", url = "" } = fields;
    const isMention = kind === "dial-failed" || kind === "vote-request";
    if (kind === "peer-added" || (isMention && !urls.has(peer))) urls.set(peer, url);
  }
  for (const member of members) {
    // A member that receives a snapshot removes all its peers, and adds them again.
    const changes = new Map(
      eventsOf(member, "peer-added", "peer-removed").map((one) => [one.fields["peer"], one.kind]),
    );
    for (const [peer = "", kind] of changes) if (kind === "peer-removed") urls.delete(peer);
  }
  const learners = learnersIn(members);
  return [...urls].map(([id, url]) => ({ id, name: "", isLearner: learners.includes(id), peerUrls: url ? [url] : [] }));
}

function learnersIn(members: readonly MemberEvidence[]): string[] {
  const last = newest(
    members.flatMap((member) => lastEvent(member, "voters") ?? lastEvent(member, "learner-added") ?? []),
  );
  return last?.kind === "learner-added" ? [last.fields["peer"] ?? ""] : idsIn(last?.fields["learners"]);
}

/** A log also names the members from before a rebuild or a restore, whose peer URLs others have now. */
function onePerUrl(entries: readonly MemberEntry[], members: readonly MemberEvidence[]): MemberEntry[] {
  return entries.filter((entry) => {
    const rivals = entries.filter(({ peerUrls }) => peerUrls.some((url) => entry.peerUrls.includes(url)));
    const present = rivals.findLast(({ id }) => members.some((member) => member.id === id));
    return (present ?? rivals.at(-1) ?? entry) === entry;
  });
}
