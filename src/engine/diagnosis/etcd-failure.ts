/** Asks the judges why etcd ended, for messages about one member. The exit status does not show the cause. */
import type { Instructions, Remedy } from "../../base/errors/remedy.ts";
import { again } from "../../base/errors/advice.ts";
import { everyone, type MemberSpec, type Spec } from "../../cluster-file/spec.ts";
import { instructionsFor } from "../../platforms/instructions.ts";
import { deniedTo } from "./judges/ending/permission-denied.ts";
import type { ClusterEvidence, MemberEvidence } from "./evidence/cluster-evidence.ts";
import { digestLines } from "./evidence/log/digest/digest-lines.ts";
import { evidenceOf, type Observed } from "./evidence/of-observation.ts";
import { serviceOf } from "./evidence/of-installation.ts";
import { endOf } from "./judges/of-hosts.ts";
import { siteOf } from "./site-of.ts";

export interface EtcdFailure extends Instructions {
  /** A clause that continues a message about the member, such as "its disk is full". */
  readonly cause: string;
}

export interface FailureContext {
  /** Tells whether the other members have a quorum. */
  readonly observation?: Observed["observation"];
  /** What starts the member once the cause is gone. */
  readonly start?: Remedy;
}

const nothingObserved: Observed["observation"] = { at: 0, hosts: {}, etcd: {} };

/** @param lines the end of the member's log @returns undefined when they show no known cause */
export function failureIn(
  lines: readonly string[],
  spec: Spec,
  name: string,
  { observation = nothingObserved, start = again }: FailureContext = {},
): EtcdFailure | undefined {
  const specified = everyone(spec).find((one) => one.name === name);
  if (specified === undefined) return undefined;
  const { log, settings } = digestLines(lines, { isLive: false });
  const member: MemberEvidence = { name, log, settings, service: serviceOf(spec, specified) };
  const observed = evidenceOf({ spec, observation });
  const evidence = { ...observed, members: observed.members.map((one) => (one.name === name ? member : one)) };
  const end = endOf(evidence, member, start);
  return end && worded(end.clause, end.remedies, evidence);
}

const worded = (cause: string, remedies: readonly Remedy[], evidence: ClusterEvidence): EtcdFailure => ({
  cause,
  ...instructionsFor(remedies, siteOf(evidence)),
});

/** @param path file or folder that the service user may not read or write */
export function denied(spec: Spec, member: MemberSpec, path: string): EtcdFailure {
  const { clause, remedies } = deniedTo(serviceOf(spec, member), path, again);
  return worded(clause, remedies, evidenceOf({ spec, observation: nothingObserved }));
}
