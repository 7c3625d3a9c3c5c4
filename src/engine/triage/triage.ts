/**
 * The one choice of a repair, for doctor, `recover`, the page and healing. They differ only in how much they have read
 * of the members. Why a member is in its state, and what a person must do first, is for the judges to say. Pure.
 */
import { isSuccessorOf } from "../../cluster-file/replaced-member.ts";
import { quorumOf } from "../observe/quorum.ts";
import type { MemberState, TriagedMember, Wreck } from "./wreck.ts";

export type Triage =
  | { readonly kind: "nothing" }
  /**
   * wait: they run on sound data and are enough for a quorum, so the fault lies between them. read: the choice depends
   * on their files. The members of a rebuild are in the order in which it takes them.
   */
  | { readonly kind: "start" | "rebuild" | "remove" | "wait" | "read"; readonly members: readonly string[] }
  | { readonly kind: "recover"; readonly survivor: string }
  /** no-copy: no member has data to continue from. newer-backup: the backup has more than the best of them. */
  | { readonly kind: "restore"; readonly why: "no-copy" | "newer-backup" }
  /** hosts: whether those of these members are gone, or how they are reached. history: which side of a fork is kept. */
  | { readonly kind: "ask"; readonly question: "hosts" | "history"; readonly members: readonly string[] };

export function triage(wreck: Wreck): Triage {
  if (wreck.isForked === true) return { kind: "ask", question: "history", members: [] };
  return wreck.hasQuorum ? withQuorum(wreck.members) : withoutQuorum(wreck);
}

const namesIn = (members: readonly TriagedMember[], ...states: readonly MemberState[]): string[] =>
  members.filter(({ state }) => states.includes(state)).map(({ name }) => name);

function withQuorum(members: readonly TriagedMember[]): Triage {
  const surplus = members.filter(isSurplus).map(({ name }) => name);
  if (surplus.length > 0) return { kind: "remove", members: surplus };
  const unreached = namesIn(
    members.filter(({ seat }) => seat !== "none"),
    "unreached",
  );
  const broken = members.filter(needsRebuild);
  const stopped = namesIn(
    members.filter((member) => !broken.includes(member)),
    "stopped",
    "unread",
  );
  const succeeded = unreached.filter((name) => broken.some((one) => isSuccessorOf(one.name, name)));
  // A successor would be one more voter beside the dead one, and etcd may refuse it.
  if (succeeded.length > 0) return { kind: "ask", question: "hosts", members: succeeded };
  // etcd may take no new member while it misses a voter. But its check at a start fails beside wrong data.
  if (stopped.length > 0 && !broken.some(({ isOutvoted }) => isOutvoted)) return { kind: "start", members: stopped };
  const inTurn = broken.toSorted((a, b) => turnOf(a) - turnOf(b));
  if (inTurn.length > 0) return { kind: "rebuild", members: inTurn.map(({ name }) => name) };
  return unreached.length > 0 ? { kind: "ask", question: "hosts", members: unreached } : { kind: "nothing" };
}

/** etcd allows one learner at a time, and a new member must not copy wrong data. */
function turnOf({ seat, isOutvoted }: TriagedMember): number {
  if (seat === "learner") return 0;
  return isOutvoted === true ? 1 : 2;
}

/** A learner that has never started has no data and no vote, so nobody has to vouch for its host. */
function isSurplus({ state, seat, isUnstarted }: TriagedMember): boolean {
  if (state === "gone") return seat !== "none";
  return state === "unreached" && seat === "learner" && isUnstarted === true;
}

function needsRebuild({ state, seat }: TriagedMember): boolean {
  if (state === "gone" || state === "unreached") return false;
  return seat !== "voter" || state === "damaged" || state === "empty" || state === "other-history";
}

function withoutQuorum({ members, bestCopy, backup, isRestartUnsafe = false }: Wreck): Triage {
  const voters = members.filter(({ seat }) => seat === "voter");
  const running = namesIn(voters, "serving", "waiting");
  // The job that starts a member reads its files first, and asks for this choice again.
  const startable = namesIn(voters, "stopped", "unread");
  if (!isRestartUnsafe && running.length + startable.length >= quorumOf(voters.length)) {
    if (startable.length > 0) return { kind: "start", members: startable };
    // A process that has started on an empty directory waits for its peers too.
    const unsure = namesIn(
      voters.filter(({ isUnread }) => isUnread),
      "waiting",
    );
    return running.length - unsure.length >= quorumOf(voters.length)
      ? { kind: "wait", members: running }
      : { kind: "read", members: unsure };
  }
  const unreached = namesIn(voters, "unreached");
  if (unreached.length > 0) return { kind: "ask", question: "hosts", members: unreached };
  const isBehindBackup = (bestCopy?.mostRevision ?? Infinity) < (backup?.revision ?? 0);
  if (bestCopy !== undefined && !isBehindBackup) return { kind: "recover", survivor: bestCopy.name };
  const unread = members.filter(({ state, isUnread }) => state === "unread" || isUnread === true);
  if (unread.length > 0) return { kind: "read", members: unread.map(({ name }) => name) };
  return { kind: "restore", why: bestCopy === undefined ? "no-copy" : "newer-backup" };
}
