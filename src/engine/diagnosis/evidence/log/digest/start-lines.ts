/** What etcd says about itself when it starts. */
import { commandLineFlags, environmentFlags, type Flags } from "../../../../observe/flags.ts";
import { harmless } from "../lines/readable.ts";
import { durationMs } from "../lines/times.ts";
import type { LogLine } from "../pattern.ts";

export interface Identity {
  name?: string | undefined;
  id?: string | undefined;
  clusterId?: string | undefined;
  version?: string | undefined;
  /** As `MemberEvidence.settings`. */
  settings?: Record<string, string> | undefined;
}

/** How far a start has come. A line of an earlier phase belongs to the next start. */
export const phase = { environment: 0, program: 1, running: 2 } as const;

const startLine =
  /^(?:((?:un)?recognized (?:and used )?environment variable|conflicting environment variable)|(Running: ?$|etcd Version: |flag provided but not defined: )|(starting an etcd server$|name = )|(Running http and grpc server on|detected default host for advertise))/;

/** @returns the phase after the line, and whether a new process wrote it; undefined when it is no line of a start */
export function startIn({ message }: LogLine, before: number): { phase: number; isNew: boolean } | undefined {
  const found = startLine.exec(message);
  if (found === null) return undefined;
  const isRunning = before === phase.running;
  if (found[1] !== undefined) return { phase: phase.environment, isNew: before > phase.environment };
  if (found[2] !== undefined) return { phase: phase.program, isNew: before >= phase.program };
  if (found[3] !== undefined) return { phase: phase.running, isNew: isRunning };
  // These come both before and after the line that names the program, which not every version logs.
  return { phase: isRunning ? phase.environment : before, isNew: isRunning };
}

const hexId = /^[\da-f]{1,16}$/;
const idInText =
  /^(?:(?:re)?starting member ([\da-f]{1,16}) in cluster|raft\.node: ([\da-f]{1,16}) |([\da-f]{12,16}) (?:became|is starting|switched to|\[logterm|\[term|received Msg|no leader))/;

/** @returns the ID of the member that wrote the line, if the line has it */
export function ownIdIn({ message, fields }: LogLine): string | undefined {
  const id = fields["local-member-id"];
  // A member that does not know its ID yet logs 0.
  if (typeof id === "string") return id !== "0" && hexId.test(id) ? id : undefined;
  const found = idInText.exec(message);
  return found === null ? undefined : (found[1] ?? found[2] ?? found[3]);
}

const telling =
  /^(?:Running:|starting an etcd server|(?:re)?starting |published |etcd Version: |recognized and used|closing etcd server|forc(?:e new cluster|ing restart)|[Ll]oad(?:ed|ing) server configuration|[a-zA-Z ]{4,30} = )/;

/** Adds to `identity` what the line tells. */
export function learn(identity: Identity, line: LogLine): void {
  const { message, fields } = line;
  const clusterId = fields["local-member-cluster-id"] ?? (fields["local-member-id"] && fields["cluster-id"]);
  if (typeof clusterId === "string" && clusterId !== "0" && hexId.test(clusterId)) identity.clusterId = clusterId;
  if (!telling.test(message)) return;
  const settings = Object.entries(settingsIn(line)).filter(([name]) => !secretSetting.test(name));
  for (const [name, value] of settings) {
    identity.settings ??= {};
    const isFull = Object.keys(identity.settings).length >= mostSettings;
    if (!isFull && name.length <= 80) identity.settings[name] = settingText(value);
  }
  const attributes = textOf(fields["local-member-attributes"]) || message;
  const name = /\{Name:(\S{1,200}) ClientURLs/.exec(attributes)?.[1] ?? (textOf(fields["name"]) || undefined);
  identity.name = (name === undefined ? identity.settings?.["name"] : harmless(name)) || identity.name;
  const version = textOf(fields["etcd-version"] ?? fields["local-server-version"]) || message;
  identity.version = /(?:^|[Vv]ersion: )(\d{1,2}\.\d{1,2}\.\d{1,3})/.exec(version)?.[1] ?? identity.version;
  identity.clusterId = / (?:in|to) cluster ([\da-f]{1,16})\b/.exec(message)?.[1] ?? identity.clusterId;
}

const mostSettings = 200;
const secretSetting = /password|token$|discovery-user|^discovery$/;

/** A list of URLs may be longer than one text. */
const settingText = (value: string): string => value.split(",").slice(0, 40).map(harmless).join(",");

const textOf = (value: unknown): string => (typeof value === "string" ? value : "");

const valuesOf = (flags: Flags): Record<string, string> =>
  Object.fromEntries(Object.entries(flags).map(([name, { value }]) => [name, value]));

/** The fields of "starting an etcd server" that have the name and the meaning of a flag. */
const flagFields = `name data-dir force-new-cluster snapshot-count max-wals max-snapshots initial-advertise-peer-urls
  listen-peer-urls advertise-client-urls listen-client-urls listen-metrics-urls initial-cluster initial-cluster-state
  quota-backend-bytes max-request-bytes pre-vote auto-compaction-mode auto-compaction-retention wal-dir`.split(/\s+/);

const flagOfText: ReadonlyMap<string, string> = new Map([
  ["name", "name"],
  ["data dir", "data-dir"],
  ["dedicated WAL dir", "wal-dir"],
  ["heartbeat", "heartbeat-interval"],
  ["election", "election-timeout"],
  ["snapshot count", "snapshot-count"],
  ["advertise client URLs", "advertise-client-urls"],
  ["initial advertise peer URLs", "initial-advertise-peer-urls"],
  ["initial cluster", "initial-cluster"],
]);

/** @returns etcd's whole command line, if this line has it */
export const argumentsIn = ({ message, fields: { args } }: LogLine): string[] | undefined =>
  message.startsWith("Running:") && Array.isArray(args) ? args.map(textOf) : undefined;

export function variableIn({ message, fields }: LogLine): [name: string, value: string] | undefined {
  if (!message.startsWith("recognized and used")) return undefined;
  const [, name = textOf(fields["variable-name"]), value = textOf(fields["variable-value"])] =
    / (ETCD_\w+)=(.*)/.exec(message) ?? [];
  return [name, value];
}

export const configurationFileIn = ({ message, fields }: LogLine): string | undefined =>
  /^[Ll]oad(?:ed|ing) server configuration/.test(message)
    ? textOf(fields["path"]) || /from "([^"]+)"/.exec(message)?.[1]
    : undefined;

/** @returns the address of the default route, if this line says that etcd advertises it for lack of a setting */
export const defaultHostIn = ({ message, fields }: LogLine): string | undefined =>
  message === "detected default host for advertise"
    ? textOf(fields["host"])
    : /^advertising using detected default host "([^"]+)"/.exec(message)?.[1];

function settingsIn(line: LogLine): Record<string, string> {
  const { message, fields } = line;
  const args = argumentsIn(line);
  if (args !== undefined) return valuesOf(commandLineFlags(args.slice(1)));
  if (message === "starting an etcd server") return serverSettings(fields);
  if (message.startsWith("forc")) return { "force-new-cluster": "true" };
  const path = configurationFileIn(line);
  if (path !== undefined) return { "config-file": path };
  const variable = variableIn(line);
  if (variable !== undefined) return valuesOf(environmentFlags(Object.fromEntries([variable])));
  const [, words = "", value = ""] = /^([a-zA-Z ]{4,30}) = (.+)/.exec(message) ?? [];
  const flag = flagOfText.get(words);
  if (flag === undefined) return {};
  return { [flag]: words === "heartbeat" || words === "election" ? value.replace(/ms$/, "") : value };
}

function serverSettings(fields: LogLine["fields"]): Record<string, string> {
  const settings: Record<string, string> = {};
  for (const name of flagFields) {
    const text = [fields[name]]
      .flat()
      .filter((value) => typeof value !== "object" && value !== undefined)
      .join(",");
    if (text !== "") settings[name] = text;
  }
  for (const name of ["heartbeat-interval", "election-timeout"]) {
    const ms = durationMs(fields[name]);
    if (ms !== undefined) settings[name] = String(ms);
  }
  // etcd logs a number of revisions as that many nanoseconds.
  const retentionMs = durationMs(fields["auto-compaction-retention"]);
  if (retentionMs === 0) settings["auto-compaction-retention"] = "0";
  else if (retentionMs !== undefined && settings["auto-compaction-mode"] === "revision")
    settings["auto-compaction-retention"] = String(Math.round(retentionMs * 1e6));
  return settings;
}
