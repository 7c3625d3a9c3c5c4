import { diagnose } from "../../engine/diagnosis/diagnose.js";
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.js";
import { withCollected } from "../../engine/diagnosis/evidence/merge.js";
import { collectedOnHosts } from "./host-members.js";
import type { ExaminedHost } from "./hosts/examine-host.js";

const isDown = ({ verdict }: ClusterEvidence): boolean => verdict?.state === "down" || verdict?.unreachable === true;

/** Whether rates would add nothing. Where a host is not reached, they show whether bytes still arrive from it. */
export function isOutageExplained(evidence: ClusterEvidence): boolean {
  if (!isDown(evidence)) return false;
  if (evidence.members.some(({ host, api }) => api?.state !== "serving" && host?.state !== "reached")) return false;
  return diagnose(evidence).findings.some(({ impact, certainty }) => impact === "down" && certainty === "certain");
}

/** Ends the sampling of members and hosts as soon as what has arrived explains an outage. */
export class SamplingEnd {
  readonly #ending = new AbortController();
  readonly #hosts: ExaminedHost[] = [];
  #answers: ClusterEvidence | undefined;

  /** Each wait gets a signal of its own, since Node warns of more than ten listeners on one. */
  signal(): AbortSignal {
    return AbortSignal.any([this.#ending.signal]);
  }

  addAnswers(evidence: ClusterEvidence): void {
    this.#answers = evidence;
    this.#judge();
  }

  addHost(host: ExaminedHost): void {
    this.#hosts.push(host);
    this.#judge();
  }

  #judge(): void {
    const answers = this.#answers;
    if (answers === undefined || !isDown(answers) || this.#ending.signal.aborted) return;
    if (isOutageExplained(withCollected(answers, collectedOnHosts(this.#hosts, answers.at)))) this.#ending.abort();
  }
}
