/** The answer to "why". Plain JSON, and types only. */
import type { Instructions } from "../../base/errors/remedy.ts";
import type { SourceReport } from "./evidence/cluster-evidence.ts";
import type { Finding } from "./finding.ts";

export interface Diagnosis {
  /**
   * healthy: the members were asked, serve, and no fault was found. no-findings: only files were read, and they show no
   * fault that lasts. findings: a fault was found. not-known: something is wrong, and its cause was not found.
   * not-examined: too little could be read to tell.
   */
  readonly state: "healthy" | "no-findings" | "findings" | "not-known" | "not-examined";
  /** A clause without a full stop. */
  readonly summary: string;
  /** The ID of what runs etcd, for which the steps are written; "plain" when that was not recognized. */
  readonly platform?: string | undefined;
  /** What must not be done now, since it can destroy the only copy of the data. Absent when there is nothing. */
  readonly cautions?: readonly Caution[] | undefined;
  /** The faults that last, the likeliest root cause first. */
  readonly findings: readonly Finding[];
  /** The faults that are over, the latest first. */
  readonly past: readonly Finding[];
  /** The findings whose impact is "note". */
  readonly notes: readonly Finding[];
  /** Signs of trouble that no finding explains. */
  readonly unexplained: readonly string[];
  /** Why quorate could not ask members, which may serve all other clients. */
  readonly obstacles: readonly Finding[];
  /** How to learn more, when signs are unexplained or too little was read. */
  readonly next?: string | undefined;
  /** The same as values, as steps, and as lists of arguments. */
  readonly remedies?: Instructions["remedies"] | undefined;
  readonly steps?: Instructions["steps"] | undefined;
  readonly commands?: Instructions["commands"] | undefined;
  /** The sources that were not read, or not whole. */
  readonly notSeen: readonly SourceReport[];
}

export interface Caution {
  readonly id: "script-deletes-data" | "script-restores-snapshot" | "data-in-container" | "data-in-memory";
  /** Those whose data is at stake. */
  readonly members: readonly string[];
  /** A clause that follows "do not". */
  readonly doNot: string;
  /** A clause without a full stop. */
  readonly why: string;
}
