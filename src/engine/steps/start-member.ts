import { canServe, runningQuorum } from "../observe/quorum.ts";
import { withMember, type MemberFacts } from "../observe/facts.ts";
import { giveFirstLog } from "./first-log.ts";
import { putNotes, titleWithNotes, type WithNotes } from "./put-notes.ts";
import { putText, type TextFile } from "./put-text.ts";
import type { StepBase, StepKind } from "./step.ts";
import { filesIn, machine, peerName, room } from "./needs.ts";

/** Start the member's process. It serves only when a quorum of voters runs, so no step waits for readiness. */
export interface StartMember extends StepBase<"start-member">, WithNotes {
  readonly unit: string;
  /** Digest of the configuration that the process will report. */
  readonly config: string;
  /** "" when the host decides it. */
  readonly version: string;
  /** Set when several members form a cluster: they need this machine's processors more than observing does. */
  readonly together?: true;
  /** Bootstrap settings, written before a first start; etcd ignores them once it has data. */
  readonly bootstrap: Omit<TextFile, "mode"> | undefined;
  /** Its settings are not quorate's to change, so it gets a first log in place of `bootstrap`. */
  readonly joinsByLog?: true;
}

export const startMember: StepKind<StartMember> = {
  kind: "start-member",
  risk: "restart",
  actsOn: "host",
  needs: ({ bootstrap }) =>
    bootstrap === undefined
      ? [machine, room("data", "growth")]
      : [machine, peerName, ...filesIn(), room("data", "first-start")],
  changes: () => ["process", "data"],
  guardedBy: ["host"],
  process: "starts",
  disturbs: ({ joinsByLog }) => (joinsByLog === true ? { kind: "stop" } : undefined),
  timeoutMs: 90_000,
  confirmLater: true,
  // Members that start together have nothing to show earlier, and may share the processors with quorate.
  initialDelayMs: ({ together }) => (together === true ? 150 : 0),
  title: (step) => titleWithNotes(step, step.bootstrap === undefined ? "start etcd" : "start etcd as a new member"),
  guard(step, now) {
    const member = now.members[step.member];
    if (member?.data === "foreign")
      return { code: "E_DATA_FOREIGN", message: `the data directory of ${step.member} holds something else` };
    if (member?.data === "absent" && member.listed === "started")
      return { code: "E_DATA_LOST", message: `${step.member} is known to the cluster but its data directory is empty` };
    return undefined;
  },
  effect(step, now) {
    const started = withMember(now, step.member, { process: "up", config: step.config, data: "ours", peer: "yes" });
    // A member without data needs the others to learn who is in the cluster, so they have to run too.
    const serves = step.bootstrap === undefined ? canServe(started) : runningQuorum(started).spare >= 0;
    if (!serves) return started;
    const listed =
      started.members[step.member]?.listed === "unstarted" ? { listed: "started" as const, added: undefined } : {};
    return withMember(started, step.member, {
      serving: "yes",
      caughtUp: "yes",
      connected: "yes",
      ...(step.version !== "" && { version: step.version }),
      ...file(started.members[step.member]),
      ...listed,
    });
  },
  async run(step, context) {
    const { member, unit, bootstrap, joinsByLog = false } = step;
    if (joinsByLog) await giveFirstLog(member, context);
    if (step.notes !== undefined) await putNotes(step, context);
    const settings = joinsByLog || bootstrap === undefined ? [] : [putText({ ...bootstrap, mode: "0644" })];
    await context.world.host(member).act([...settings, { do: "start", unit }]);
  },
};

/** Assume the usual values for what could not be observed of the database file before the start. */
const file = (member: MemberFacts | undefined): Pick<MemberFacts, "fragmented" | "belowQuota"> => ({
  fragmented: member?.fragmented === "unknown" ? "no" : member?.fragmented,
  belowQuota: member?.belowQuota === "unknown" ? "yes" : member?.belowQuota,
});
