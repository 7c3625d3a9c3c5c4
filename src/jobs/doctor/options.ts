/** The options of `doctor`. */
import type { ClusterOptions } from "../connect/context.ts";
import type { Examination } from "./examination.ts";
import type { FileSources } from "./examine-files.ts";
import type { SshOptions } from "./examine-ssh.ts";

export interface DoctorOptions extends FileSources, Pick<SshOptions, "unit" | "become"> {
  /** Hosts that are in no cluster file: HOST, USER@HOST or USER@HOST:PORT, as for ssh. */
  readonly ssh?: readonly string[] | undefined;
  /** Where the timeline begins: a time, or milliseconds before the collection. Log files are read from there. */
  readonly since?: Date | number | undefined;
  /** Between the two readings of the metrics. Default: 3.5 s, and less when nothing is suspicious. */
  readonly sampleMs?: number | undefined;
  /** Also a large database is hashed, however long that takes. */
  readonly hashesAnySize?: boolean | undefined;
  /** Save the evidence in this file. */
  readonly bundle?: string | undefined;
  /** Replace the names of keys, in the result and in the files. */
  readonly maskKeys?: boolean | undefined;
  /** It gets what is known before the repair is planned, which can take a minute. The plan may change the steps. */
  readonly onPlanning?: ((known: Examination) => void) | undefined;
  /** Aborting ends the sampling early. */
  readonly signal?: AbortSignal | undefined;
}

export interface DoctorWithoutClusterOptions
  extends Omit<DoctorOptions, "sampleMs" | "signal" | "onPlanning">, Pick<ClusterOptions, "cwd" | "sudoPassword"> {
  /** A bundle that was saved earlier. */
  readonly from?: string | undefined;
  /** Advised commands begin with sudo. A bundle keeps its own advice. */
  readonly sudo?: boolean | undefined;
}

export const hasOtherSources = ({ logs = [], dataDirs = [], ssh = [] }: DoctorOptions): boolean =>
  logs.length + dataDirs.length + ssh.length > 0;

export const timeOf = (since: DoctorOptions["since"], now: number): number | undefined =>
  typeof since === "number" ? now - since : since?.getTime();
