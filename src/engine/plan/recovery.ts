/** The phases of a recovery, as rules. */
import { memberNamed, type MemberSpec, type Spec } from "../../cluster-file/spec.ts";
import type { Facts } from "../observe/facts.ts";
import { isFenced, progressOf, recoveryPath, type Phase, type RecoveryRecord } from "../observe/recovery-record.ts";
import type { NoteRecovery } from "../steps/note-recovery.ts";
import { stateOwnerOf } from "./desired.ts";
import type { PlanRequest, Rule } from "./request.ts";
import { behindFence } from "./restoration.ts";

export type RecoveryRule = (
  request: PlanRequest,
  now: Facts,
  record: RecoveryRecord,
  survivor: MemberSpec,
) => ReturnType<Rule>;

export const reachable = (members: readonly MemberSpec[], now: Facts): MemberSpec[] =>
  members.filter(({ name }) => now.members[name]?.reachable === "yes");

/** The rules that lead to a phase, and then the one that records it. None of them applies once it is recorded. */
export const leadingTo = (phase: Phase, title: string, ...rules: RecoveryRule[]): Rule[] =>
  [...rules, note(phase, title)].map((rule) => (request, now) => {
    const record = request.diagnosis?.record;
    if (record === undefined || (now.recovery && progressOf(now.recovery) >= progressOf({ ...record, phase })))
      return undefined;
    const spec = phase !== "done" && isFenced(record) ? behindFence(request.spec) : request.spec;
    return rule({ ...request, spec }, now, record, memberNamed(spec, record.survivor));
  });

/** Keeps the record from a rule whose third argument would choose some of the members. */
export function forAllMembers(rule: Rule): Rule {
  return (request, now) => rule(request, now);
}

export const noting = (spec: Spec, member: MemberSpec, record: RecoveryRecord): NoteRecovery => ({
  kind: "note-recovery",
  member: member.name,
  path: recoveryPath(member),
  ...stateOwnerOf(spec),
  record,
});

/** Every host learns of the beginning and the end; in between, that of the survivor is enough. */
const note =
  (phase: Phase, title: string): RecoveryRule =>
  ({ spec }, now, record, survivor) => {
    const hosts = reachable(spec.members, now);
    const isForAll = phase === "begun" || phase === "done" || !hosts.includes(survivor);
    return {
      title,
      steps: (isForAll ? hosts : [survivor]).map((member) => noting(spec, member, { ...record, phase })),
    };
  };
