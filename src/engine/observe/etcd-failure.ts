/** Asks the judges why etcd ended, for messages about one member. The exit status does not show the cause. */
import { isKubeadm } from "../../cluster-file/kubeadm.js";
import { everyone, type MemberSpec, type Spec } from "../../cluster-file/spec.js";
import { everyEnding } from "./causes/ending/judges.js";
import { deniedTo } from "./causes/ending/permission-denied.js";
import { lastingEnd } from "./causes/ending/runs.js";
import { eventsOfLastRun } from "./causes/log-events.js";
import { withKubeadmStep } from "./causes/nodes/kubeadm-steps.js";
import type { MemberEvidence } from "./evidence/cluster-evidence.js";
import { digestLines } from "./evidence/log/digest/digest-lines.js";
import { evidenceOf, type Observed } from "./evidence/of-observation.js";
import { serviceOf } from "./evidence/service-evidence.js";

export interface EtcdFailure {
  /** A clause that continues a message about the member, such as "its disk is full". */
  readonly cause: string;
  readonly next: string;
}

export interface FailureContext {
  /** Tells whether the other members have a quorum. */
  readonly observation?: Observed["observation"];
  /** The step that starts the member once the cause is gone. */
  readonly start?: string;
}

const again = "run the same command again";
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
  const event = lastingEnd(member);
  const ending = everyEnding.find(({ id }) => id === event?.kind);
  if (ending === undefined) {
    const isFull = eventsOfLastRun(member, "no-space").length > 0;
    return isFull
      ? { cause: "its disk is full", next: `free some space in ${specified.paths.data}, and ${start}` }
      : undefined;
  }
  const observed = evidenceOf({ spec, observation });
  const evidence = { ...observed, members: observed.members.map((one) => (one.name === name ? member : one)) };
  const { clause, next } = ending.explain({ evidence, member, event, start });
  return { cause: clause, next: isKubeadm(spec) ? withKubeadmStep({ id: ending.id, next }).next : next };
}

/** @param path file or folder that the service user may not read or write */
export function denied(spec: Spec, member: MemberSpec, path: string): EtcdFailure {
  const { clause, next } = deniedTo(serviceOf(spec, member), path, again);
  return { cause: clause, next };
}
