/** What a member's last start has really got, by its process or else by its log. Pure. */
import { defaultPeerUrl, mayBeOfDefaultRoute } from "../../members/bootstrapped.ts";
import type { Flags } from "../flags.ts";
import type { DefinedStart } from "./defined-start.ts";
import { flagsWhere, settingsOfCommand } from "./of-command.ts";
import type { LoggedStart, SettingsReading, StartSettings } from "./reading.ts";
import { urlsIn } from "./urls.ts";
import { flagsFrom } from "./values.ts";

/** etcd logs these as they were given, so a difference shows that a file was edited since. */
const placing = [
  "name",
  "data-dir",
  "wal-dir",
  "listen-client-urls",
  "listen-peer-urls",
  "advertise-client-urls",
  "initial-advertise-peer-urls",
];

export function lastStart(reading: SettingsReading, defined: DefinedStart | undefined): StartSettings | undefined {
  const { process, logged, fileAt } = reading;
  if (process === undefined && !showsSettings(logged)) return undefined;
  const words = process?.arguments ?? logged?.arguments;
  const variables = process === undefined ? variablesIn(logged) : process.environment;
  const command = { arguments: words ?? ["etcd"], environment: variables ?? defined?.command.environment ?? {} };
  const { workingDirectory } = (process?.environment === undefined ? defined : process) ?? {};
  const given = settingsOfCommand(command, workingDirectory, fileAt);
  const hasWholeCommand = words !== undefined && (variables !== undefined || defined?.namesAllFlags === true);
  const hasAllFlags = given.hasAllFlags && (hasWholeCommand || given.configurationFile !== undefined);
  if (logged === undefined) return { ...given, hasAllFlags };
  const stated = flagsFrom(logged.stated, "log");
  const leavesOutPeerUrl =
    hasAllFlags || hasDetectedPeerHost(logged) || (defined !== undefined && cannotAdvertiseAddress(defined));
  const added = flagsWhere(
    withoutDefaultPeers(stated, leavesOutPeerUrl),
    // The variables may be missing from a log whose beginning is gone.
    (name) => !hasAllFlags || name.endsWith("-dir"),
  );
  const flags = { ...added, ...given.flags };
  return { ...given, hasAllFlags, flags: given.configurationFile === undefined ? flags : asStated(flags, stated) };
}

const showsSettings = (logged: LoggedStart | undefined): boolean =>
  logged !== undefined && (logged.arguments !== undefined || Object.keys(logged.stated).length > 0);

function variablesIn(logged: LoggedStart | undefined): LoggedStart["environment"] {
  const { environment, configurationFile } = logged ?? {};
  return { ...environment, ...(configurationFile !== undefined && { ETCD_CONFIG_FILE: configurationFile }) };
}

/** etcd reports the same for its client URL, so the report counts only where that has another host. */
function hasDetectedPeerHost({ defaultHost, stated }: LoggedStart): boolean {
  const hasIt = (flag: string): boolean => urlsIn(stated[flag]).some(({ host }) => host === defaultHost);
  return hasIt("initial-advertise-peer-urls") && !hasIt("advertise-client-urls");
}

/** A script that gives the member a name at its first start may leave the flag out at a restart. */
const cannotAdvertiseAddress = ({ way, flags, unknownFlags }: DefinedStart): boolean =>
  way !== "hidden" &&
  !unknownFlags.includes("initial-advertise-peer-urls") &&
  !mayBeOfDefaultRoute(flags["initial-advertise-peer-urls"]?.value ?? "");

/** etcd logs its defaults like settings, and these say nothing about the members. */
function withoutDefaultPeers(stated: Flags, leavesOutPeerUrl: boolean): Flags {
  const url = stated["initial-advertise-peer-urls"]?.value ?? "";
  // A script may set the address of the default route on purpose, but not with http for a listener with TLS.
  const hasTls = stated["listen-peer-urls"]?.value.startsWith("https:") === true;
  const defaults = ["", defaultPeerUrl, ...(mayBeOfDefaultRoute(url) && (leavesOutPeerUrl || hasTls) ? [url] : [])];
  return flagsWhere(
    stated,
    (name, { value }) => !name.startsWith("initial-") || !defaults.includes(value.replace(/^[^=]*=/, "")),
  );
}

/** A configuration file is read as it is now, and etcd has read it at its start. */
function asStated(flags: Flags, stated: Flags): Flags {
  if (!("data-dir" in stated)) return flags;
  const listOf = (value = ""): string =>
    value
      .split(/\/?\s*,\s*|\/$/)
      .filter(Boolean)
      .toSorted()
      .join();
  const edited = placing.filter((name) => name in flags && listOf(flags[name]?.value) !== listOf(stated[name]?.value));
  // 3.4 does not state every URL, but it does state a WAL directory of its own.
  const outdated = edited.filter((name) => name in stated || name === "wal-dir");
  return {
    ...flagsWhere(flags, (name) => !outdated.includes(name)),
    ...flagsWhere(stated, (name) => outdated.includes(name)),
  };
}
