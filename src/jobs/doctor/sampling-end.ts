/** Decides when the sampling of members and hosts has seen enough. */
import { isCalm } from "../../engine/diagnosis/calm.ts";
import { diagnose } from "../../engine/diagnosis/diagnose.ts";
import type { ClusterEvidence, MemberEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { withCollected } from "../../engine/diagnosis/evidence/merge.ts";
import { withDetails } from "./details.ts";
import { collectedOnHosts } from "./host-members.ts";
import type { ExaminedHost } from "./hosts/host-subject.ts";

const isDown = ({ verdict }: ClusterEvidence): boolean => verdict?.state === "down" || verdict?.unreachable === true;

/** Whether rates would add nothing. Where a host is not reached, they show whether bytes still arrive from it. */
export function isOutageExplained(evidence: ClusterEvidence): boolean {
  if (!isDown(evidence)) return false;
  if (evidence.members.some(({ host, api }) => api?.state !== "serving" && host?.state !== "reached")) return false;
  return diagnose(evidence).findings.some(({ impact, certainty }) => impact === "down" && certainty === "certain");
}

/**
 * Ends the sampling as soon as what has arrived explains an outage, or, where that is allowed, once a short sample of
 * every member and host is calm. Whatever does not arrive leaves the sampling its full time.
 */
export class SamplingEnd {
  readonly #ending = new AbortController();
  readonly #hosts = new Map<string, ExaminedHost>();
  #answers: ClusterEvidence | undefined;
  #shortSamples: readonly MemberEvidence[] | undefined;
  #awaitedHosts = 0;
  #mayBeShort: boolean;
  #wasCalm = false;

  constructor({ mayBeShort = false } = {}) {
    this.#mayBeShort = mayBeShort;
  }

  /** Whether a short sample could still end the sampling, and so is worth its requests. */
  get wantsShortSample(): boolean {
    const isHealthy = this.#answers === undefined || this.#answers.verdict?.state === "healthy";
    return this.#mayBeShort && isHealthy && !this.#ending.signal.aborted;
  }

  /** Whether the short sample has ended the sampling. */
  get wasCalm(): boolean {
    return this.#wasCalm;
  }

  /** Each wait gets a signal of its own, since Node warns of more than ten listeners on one. */
  signal(): AbortSignal {
    return AbortSignal.any([this.#ending.signal]);
  }

  /** Call this before any member is asked. */
  awaitHosts(count: number): void {
    this.#awaitedHosts += count;
  }

  addAnswers(evidence: ClusterEvidence): void {
    this.#answers = evidence;
    this.#judge();
  }

  addShortSamples(members: readonly MemberEvidence[]): void {
    this.#shortSamples = members;
    this.#judge();
  }

  /** It replaces what was known of that host. */
  addHost(host: ExaminedHost): void {
    this.#hosts.set(host.name, host);
    this.#judge();
  }

  #judge(): void {
    const answers = this.#answers;
    if (answers === undefined || this.#ending.signal.aborted) return;
    const hosts = [...this.#hosts.values()];
    const withHosts = (evidence: ClusterEvidence): ClusterEvidence =>
      withCollected(evidence, collectedOnHosts(hosts, answers.at));
    if (isDown(answers) && isOutageExplained(withHosts(answers))) return this.#ending.abort();
    const members = this.#shortSamples;
    if (!this.wantsShortSample || members === undefined || hosts.filter(hasRates).length < this.#awaitedHosts) return;
    this.#mayBeShort = false;
    this.#wasCalm = isCalm(withHosts(withDetails(answers, { members, sources: [] })));
    if (this.#wasCalm) this.#ending.abort();
  }
}

const hasRates = ({ host }: ExaminedHost): boolean => host.state === "reached" && host.intervalMs !== undefined;
