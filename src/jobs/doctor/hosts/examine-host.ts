/** Examines the host of one member, wherever that member is known from. Nothing is changed. */
import type { Host, HostAction, HostSample } from "../../../adapters/host/host.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { Clock } from "../../../base/time/clock.ts";
import { logFileOf } from "../../../engine/observe/settings/values.ts";
import { whyOf } from "../../connect/machines/why.ts";
import type { SamplingEnd } from "../sampling-end.ts";
import { examinedHostOf } from "./examined-host.ts";
import { readHostData } from "./host-data.ts";
import type { Answers, ExaminedHost, HostSubject } from "./host-subject.ts";
import { startFiles } from "./start-files.ts";

export interface HostOptions {
  /** How far back logs are read; an hour by default. */
  readonly sinceMs?: number | undefined;
  /** Between the two samples; 3 s by default. */
  readonly intervalMs?: number | undefined;
  /** It is told what is known before the last sample, and may call that off. */
  readonly samplingEnd?:
    | Pick<SamplingEnd, "addHost" | "awaitHosts" | "signal" | "wantsShortSample" | "wasCalm">
    | undefined;
}

const hourMs = 3_600_000;
const usualIntervalMs = 3_000;
const shortIntervalMs = 300;
const usualLines = 4_000;
const mostLines = 30_000;

export async function examineHost(
  host: Host,
  subject: HostSubject,
  clock: Pick<Clock, "now" | "sleep">,
  { sinceMs, intervalMs = usualIntervalMs, samplingEnd }: HostOptions,
): Promise<ExaminedHost> {
  const answers: Answers = {};
  async function ask(action: HostAction): Promise<void> {
    try {
      await host.act([action]);
    } catch (error) {
      if (!(error instanceof QuorateError)) throw error;
      answers.failure ??= whyOf(error, host.name);
    }
  }
  const { pid, observed, place, peers, flags = {} } = subject;
  const paths = [place?.paths.data, place?.paths.walDir].flatMap((path) => {
    const disk = observed.disks[path ?? ""];
    return disk?.existing ?? disk?.real ?? [];
  });
  const windowMs = sinceMs ?? hourMs;
  // The host works in this order, so reading the logs is no part of the load that the samples show.
  const readingLogs = ask({
    do: "read-logs",
    source: subject.logSource,
    file: logFileOf(flags),
    lines: windowMs > hourMs ? mostLines : usualLines,
    seconds: Math.ceil(windowMs / 1_000),
    answer: (logs) => (answers.logs = logs),
  });
  const watched = startFiles(subject);
  const sampling = ask({ do: "sample", pid, paths, watched, answer: (sample) => (answers.first = sample) });
  const probing = ask({
    do: "probe-routes",
    targets: peers,
    connects: true,
    answer: (routes) => (answers.routes = routes),
  });
  const reading = Promise.all([readHostData(host, subject), readingLogs, sampling, probing]);
  async function knownWith(second: HostSample | undefined): Promise<ExaminedHost> {
    const [{ sources, ...data }] = await reading;
    const examined = examinedHostOf(subject, { ...answers, ...(second && { second }) }, windowMs, clock.now());
    return { ...examined, ...data, sources: [...examined.sources, ...sources] };
  }
  async function sampleAfter(waitMs: number): Promise<HostSample | undefined> {
    await sampling;
    if (answers.first === undefined) return undefined;
    const signal = samplingEnd?.signal();
    await clock.sleep(waitMs, signal);
    let second: HostSample | undefined;
    if (signal?.aborted !== true) await ask({ do: "sample", pid, paths, answer: (sample) => (second = sample) });
    return second;
  }
  async function tellEarly(): Promise<HostSample | undefined> {
    if (samplingEnd === undefined) return undefined;
    const telling = knownWith(undefined).then((known) => samplingEnd.addHost(known));
    const [short] = await Promise.all([
      samplingEnd.wantsShortSample ? sampleAfter(shortIntervalMs) : undefined,
      telling,
    ]);
    if (short !== undefined && samplingEnd.wantsShortSample) samplingEnd.addHost(await knownWith(short));
    return short;
  }
  const [whole, short] = await Promise.all([sampleAfter(intervalMs), tellEarly(), reading]);
  // Rates over a short time count only where they were calm.
  return knownWith(whole ?? (samplingEnd?.wasCalm === true ? short : undefined));
}

/** A host of which nothing is known. */
export function unreachedHost(name: string, why: string): ExaminedHost {
  return { name, host: { state: "unreachable", why }, sources: [{ kind: "host", of: name, state: "failed", why }] };
}
