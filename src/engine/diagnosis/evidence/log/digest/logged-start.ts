/** What etcd has said about its last start, in the log of one unit or container. */
import type { LoggedStart } from "../../../../observe/settings/reading.ts";
import type { LogLine } from "../pattern.ts";
import { LineReader } from "./line-reader.ts";
import {
  argumentsIn,
  configurationFileIn,
  defaultHostIn,
  learn,
  phase,
  startIn,
  variableIn,
  type Identity,
} from "./start-lines.ts";
import { SyslogClock } from "./syslog-clock.ts";

/**
 * A start that has ended before etcd opened its data counts only if no other is in the log.
 * @param lines oldest first
 */
export function loggedStartIn(lines: Iterable<string>): LoggedStart | undefined {
  const starts = linesByStart(lines).map(startOf);
  const version = starts.findLast((start) => start.version !== undefined)?.version;
  const last =
    starts.findLast(({ stated }) => "data-dir" in stated) ??
    starts.findLast((start) => start.arguments !== undefined) ??
    starts.at(-1);
  return last && { ...last, version };
}

/** The lines of a script have no level, whatever they say. In the journal, those of etcd 3.4 have none either. */
const isOfEtcd = ({ level, program }: LogLine): boolean => level !== "" || program === "etcd";

function linesByStart(lines: Iterable<string>): LogLine[][] {
  const reader = new LineReader(new SyslogClock(undefined, () => undefined));
  const starts: LogLine[][] = [];
  let reached: number = phase.running;
  for (const text of lines) {
    const line = reader.read(text);
    if (typeof line !== "object" || !isOfEtcd(line)) continue;
    const namesFileFirst = reached === phase.running && configurationFileIn(line) !== undefined;
    const start = namesFileFirst ? { phase: phase.environment, isNew: true } : startIn(line, reached);
    if (start?.isNew === true) starts.push([]);
    reached = start?.phase ?? reached;
    starts.at(-1)?.push(line);
  }
  return starts;
}

function startOf(lines: readonly LogLine[]): LoggedStart {
  const identity: Identity = {};
  const isGiven = (line: LogLine): boolean =>
    (argumentsIn(line) ?? variableIn(line) ?? configurationFileIn(line)) !== undefined;
  for (const line of lines) if (!isGiven(line)) learn(identity, line);
  const defaultHost = lines.map(defaultHostIn).find((host) => host !== undefined);
  return {
    arguments: lines.map(argumentsIn).find((words) => words !== undefined),
    environment: Object.fromEntries(lines.map(variableIn).filter((variable) => variable !== undefined)),
    configurationFile: lines.map(configurationFileIn).find((path) => path !== undefined),
    stated: identity.settings ?? {},
    ...(defaultHost !== undefined && { defaultHost }),
    version: identity.version,
  };
}
