/**
 * Collects what `quorate doctor` does (logs, hosts, sizes by prefix) while something is wrong, and on request. It has
 * its own loop, so no observation and no alert waits for it.
 */
import { isOutage } from "./outage.ts";
import { milliseconds } from "../../base/time/monotonic.ts";
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { withMaskedKeys } from "../../engine/diagnosis/evidence/mask-keys.ts";
import { withoutSecrets } from "../../engine/diagnosis/evidence/without-secrets.ts";
import { repairFor, type NoRepair, type Repair } from "../../engine/diagnosis/repair.ts";
import type { ApiState } from "../../jobs/watch/api.ts";
import { diagnosisOf } from "../../jobs/watch/evidence.ts";
import { messageOf } from "./problems.ts";
import type { Diagnosis, Examination } from "./state.ts";

export interface ExaminerOptions {
  /** How long a trouble must stay the same before it is examined, unless a host shows that its member is down. */
  readonly settleMs: number;
  /** The shortest pause between two examinations, on average. It doubles while the trouble stays the same. */
  readonly pauseMs: number;
  /** undefined while the last observation is stale. */
  observed(): ApiState | undefined;
  /** See `downHostsIn`. */
  downHosts(): string | undefined;
  collect(): Promise<ClusterEvidence>;
  changed(): void;
  now?(): number;
}

interface Result extends Omit<Examination, "isRunning" | "error"> {
  /** See `troubleOf`. */
  readonly trouble: string;
  readonly diagnosis: Diagnosis;
  readonly masked: Diagnosis;
  /** By the masked evidence, since viewers read the reasons of healing. */
  readonly repair: Repair | NoRepair;
}

const mostDoublings = 3;
/** So many examinations may follow each other without a pause, since a person at work changes one thing after another. */
const mostInRow = 4;

/** An examination is outdated when this changes. Findings are no part of it: uncertain ones come and go. */
const troubleOf = ({ health, members, alarms }: ApiState): string =>
  JSON.stringify([health, alarms, members.map(({ name, role, healthy }) => [name, role === "silent", healthy])]);

/** A time in which `troubleOf` stays the same. */
interface Episode {
  readonly trouble: string;
  readonly since: number;
  /** The findings in it: those of the frequent observation, and those of examinations, which may come first. */
  readonly ids: Set<string>;
  /** What the hosts of members that are down have shown last. */
  downHosts?: string;
  /** Examinations since the last news. */
  attempts: number;
}

const episodeOf = (trouble: string, since: number): Episode => ({ trouble, since, ids: new Set(), attempts: 0 });

/** 2: something fails or waits. 1: there are only risks. */
function weightOf(diagnosis: Diagnosis | undefined): number {
  const findings = diagnosis?.findings ?? [];
  if (diagnosis?.state === "not-known" || findings.some(({ impact }) => impact !== "risk")) return 2;
  return findings.length > 0 ? 1 : 0;
}

export class Examiner {
  #result: Result | undefined;
  #error: string | undefined;
  #isRunning = false;
  #isRequested = false;
  #current = episodeOf("", 0);
  #endedAt = -Infinity;
  /** When the last examination would end its pause, if each had waited for that of the one before. */
  #pausedUntil = -Infinity;
  /** The end of the last one that has a result. */
  #examinedAt = -Infinity;
  private readonly options: ExaminerOptions;

  constructor(options: ExaminerOptions) {
    this.options = options;
  }

  /** With masked names of keys. That of the last examination as long as it applies, since it has seen more. */
  get diagnosis(): Diagnosis | undefined {
    return this.#applying()?.masked ?? this.options.observed()?.diagnosis;
  }

  get examination(): Examination {
    const { at, logs, usage, notSeen } = this.#result ?? {};
    const isRunning = this.#isRunning || this.#isRequested;
    return { isRunning, error: this.#error, at, diagnosis: this.#applying()?.diagnosis, logs, usage, notSeen };
  }

  /** What `doctor --fix` would do, if the members are as they were at the last examination. */
  get examined(): { readonly repair: Repair | NoRepair; readonly ageMs: number } | undefined {
    const observed = this.options.observed();
    if (observed === undefined || this.#result?.trouble !== troubleOf(observed)) return undefined;
    return { repair: this.#result.repair, ageMs: this.#now() - this.#examinedAt };
  }

  request(): void {
    this.#isRequested = true;
    this.options.changed();
  }

  /** After a run, the same symptoms may have another cause. */
  outdate(): void {
    this.#current = episodeOf("", 0);
    this.#result &&= { ...this.#result, trouble: "" };
  }

  /** Never rejects. */
  async turn(): Promise<void> {
    const observed = this.options.observed();
    const trouble = observed === undefined ? "" : troubleOf(observed);
    if (trouble !== this.#current.trouble) {
      this.outdate();
      this.#current = episodeOf(trouble, this.#now());
    }
    const current = this.#current;
    for (const { id } of observed?.diagnosis?.findings ?? []) {
      if (!current.ids.has(id)) current.attempts = 0;
      current.ids.add(id);
    }
    const downHosts = this.options.downHosts();
    if (downHosts !== undefined && downHosts !== current.downHosts) {
      current.downHosts = downHosts;
      current.attempts = 0;
    }
    if (!this.#isDue(observed)) return;
    current.attempts += 1;
    if (!this.#isRequested) this.#pausedUntil = Math.max(this.#pausedUntil, this.#now()) + this.options.pauseMs;
    this.#isRequested = false;
    this.#isRunning = true;
    this.options.changed();
    try {
      const evidence = withoutSecrets(await this.options.collect());
      this.#result = this.#resultOf(evidence, current === this.#current ? trouble : "");
      for (const { id } of this.#result.diagnosis.findings) current.ids.add(id);
      this.#examinedAt = this.#now();
      this.#error = undefined;
    } catch (error) {
      this.#error = messageOf(error);
    }
    this.#isRunning = false;
    this.#endedAt = this.#now();
    this.options.changed();
  }

  #isDue(observed: ApiState | undefined): boolean {
    const { settleMs, pauseMs } = this.options;
    const { since, attempts, downHosts } = this.#current;
    const pausedMs = this.#now() - this.#endedAt;
    if (this.#isRequested) return pausedMs >= settleMs;
    if (observed === undefined || (downHosts === undefined && this.#now() - since < settleMs)) return false;
    const isAiling = isOutage(observed) || observed.health === "degraded";
    if (!isAiling && weightOf(this.diagnosis) === 0) return false;
    if (attempts === 0) return this.#pausedUntil - this.#now() <= (mostInRow - 1) * pauseMs;
    // Nothing else shows when a fault is over that only an examination has found.
    const isUnconfirmed = !isAiling && weightOf(this.diagnosis) === 2 && weightOf(observed.diagnosis) < 2;
    return pausedMs >= pauseMs * 2 ** Math.min(attempts - 1, isUnconfirmed ? 1 : mostDoublings);
  }

  /** It samples other seconds than the frequent observation, and must not hide a fault that it has missed. */
  #applying(): Result | undefined {
    const observed = this.options.observed();
    const result = this.#result;
    if (observed === undefined || result?.trouble !== troubleOf(observed)) return undefined;
    return weightOf(result.masked) >= Math.max(1, weightOf(observed.diagnosis)) ? result : undefined;
  }

  #resultOf(evidence: ClusterEvidence, trouble: string): Result {
    const diagnosis = diagnosisOf(evidence);
    const maskedEvidence = withMaskedKeys(evidence);
    const masked = diagnosisOf(maskedEvidence);
    const logs = evidence.members.flatMap(({ name, log }) => (log === undefined ? [] : [[name, log.tail] as const]));
    return {
      trouble,
      at: evidence.at,
      diagnosis,
      masked,
      repair: repairFor(masked, maskedEvidence),
      logs: Object.fromEntries(logs),
      usage: evidence.usage,
      notSeen: diagnosis.notSeen,
    };
  }

  #now(): number {
    return this.options.now?.() ?? milliseconds();
  }
}
