import type { Advice } from "../../engine/diagnosis/advice/advice.js";
import { lacksCause, withCause } from "../../engine/diagnosis/advice/causes.js";
import type { ClusterEvidence, MemberEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.js";
import { readingOf } from "../../engine/diagnosis/evidence/metrics-reading.js";
import { healthDeadline } from "../../engine/observe/health.js";
import { reporterOf } from "../../engine/observe/member-metrics.js";
import type { ConnectionWorld } from "../../world/world.js";

/** Asks doctor's judges about the advice that has a symptom. Only then are the metrics read, once. */
export async function withCauses(all: Advice[], evidence: ClusterEvidence, world: ConnectionWorld): Promise<Advice[]> {
  if (!all.some(lacksCause)) return all;
  const { diagnose } = await import("../../engine/diagnosis/diagnose.js");
  const members = await Promise.all(evidence.members.map((member) => withReading(member, world)));
  const { findings } = diagnose({ ...evidence, members });
  return all.map((advice) => withCause(advice, findings));
}

async function withReading(member: MemberEvidence, { cluster, clock }: ConnectionWorld): Promise<MemberEvidence> {
  if (member.api?.state !== "serving") return member;
  const read = await cluster.member(member.api.url).metrics?.(healthDeadline);
  if (read === undefined || (reporterOf(read) ?? member.id) !== member.id) return member;
  return { ...member, metrics: { first: readingOf(read, clock.now()) } };
}
