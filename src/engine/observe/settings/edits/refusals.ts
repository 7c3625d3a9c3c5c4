/** Why etcd would exit at a start, as far as its settings and its host show that. Pure. */
import { isAnyAddress, isLoopback } from "../../../../cluster-file/address.ts";
import { isIpHost } from "../../../../cluster-file/any-address.ts";
import { initialMembers } from "../../../../cluster-file/flags/initial-cluster.ts";
import { flagsOf, hasKnownFlags, variableOf } from "../../../../cluster-file/flags/lines.ts";
import { commandLineFlags, isSwitch, unknown } from "../../flags.ts";
import { pathFrom } from "../of-command.ts";
import { urlsIn, urlText, usualUrls } from "../urls.ts";
import { isUnset, type NextStart } from "./next-start.ts";
import { expectedInPlaceOf } from "./refused-value.ts";
import type { Trial } from "./trial.ts";
import type { Mistake } from "./tried.ts";

type Surroundings = Pick<Trial, "version" | "addresses" | "hasFile">;

export function refusals(next: NextStart, around: Surroundings): Mistake[] {
  const ofValues = refusedValues(next, around);
  const isSound = (mistake: Mistake): boolean => !ofValues.some(({ flags }) => flags[0] === mistake.flags[0]);
  const ofWhole = [...conflicts(next), ...lacks(next), ...timing(next), ...overlaps(next), ...onHost(next, around)];
  return [...refusedWords(next, around), ...ofValues, ...ofWhole.filter(isSound)];
}

/** A word may be the value of another, and so a secret. */
const shown = (word: string): string => word.replace(/=[^]*/, "").slice(0, 60);

function refusedWords({ start }: NextStart, { version }: Surroundings): Mistake[] {
  const words = start?.command.arguments.slice(1) ?? [];
  const known = version !== undefined && hasKnownFlags(version) ? flagsOf(version) : undefined;
  const mistakes: Mistake[] = [];
  for (let index = 0; index < words.length; index += 1) {
    const word = words[index] ?? "";
    if (word.startsWith(unknown)) break;
    const [, name, assigned] = /^--?([^-=][^=]*)(=)?/s.exec(word) ?? [];
    if (name === undefined) {
      mistakes.push({ kind: "word", what: "the command line has a word that is no flag", flags: [], word });
      continue;
    }
    const isRefused = known?.includes(name) === false && !name.includes(unknown);
    if (isRefused) mistakes.push({ kind: "name", what: `etcd ${version} has no flag ${shown(word)}`, flags: [], word });
    if (assigned !== undefined || isSwitch(name)) continue;
    const lacksValue = /^(?:--[a-z]|$)/.test(words[index + 1] ?? "") && words[index + 1] !== "";
    if (!lacksValue) index += 1;
    else if (!isRefused) mistakes.push({ kind: "value", what: `--${name} has no value`, flags: [name] });
  }
  return mistakes;
}

/** Go reads each of several values of one flag. */
function refusedValues({ settings, start }: NextStart, { version }: Surroundings): Mistake[] {
  const words = start?.command.arguments.filter((word) => word.includes("=") && !word.includes(unknown)) ?? [];
  const ofWords = words.flatMap((word) => Object.entries(commandLineFlags([word])));
  const parsed = ofWords.filter(([flag]) => start?.configurationFile === undefined && flag in settings);
  const values = [...Object.entries(settings), ...parsed.map(([flag, { value }]) => [flag, value] as const)];
  const byFlag = new Map<string, Mistake>();
  for (const [flag, value] of values) {
    const isOfYaml = start?.flags[flag]?.source === "configuration file";
    const isParsed = value === settings[flag] || !/^(?:log-level|logger|auto-compaction|tls-m)/.test(flag);
    // YAML has its own words for true and false, and its types are checked with the file.
    if (!isParsed || (isOfYaml && isSwitch(flag))) continue;
    const expected = expectedInPlaceOf(flag, value, version);
    if (expected !== undefined) byFlag.set(flag, { kind: "value", what: `${flag} takes ${expected}`, flags: [flag] });
  }
  return [...byFlag.values()];
}

/** Even an empty variable counts. With a configuration file, etcd reads no variables. */
function conflicts({ start }: NextStart): Mistake[] {
  if (start === undefined || start.configurationFile !== undefined) return [];
  const { arguments: words, environment } = start.command;
  return Object.keys(commandLineFlags(words.slice(1)))
    .filter((flag) => variableOf(flag) in environment && environment[variableOf(flag)] !== unknown)
    .map((flag) => ({ kind: "conflict", what: `${variableOf(flag)} is set, and also --${flag}`, flags: [flag] }));
}

export const listenFlags: readonly string[] = [
  "listen-peer-urls",
  "listen-client-urls",
  "listen-client-http-urls",
  "listen-metrics-urls",
];

/** The listeners for HTTP and for metrics use the clients' certificate. */
const secureListener = ({ settings }: NextStart, side: "client" | "peer"): string | undefined =>
  listenFlags
    .filter((flag) => flag.includes("peer") === (side === "peer"))
    .find((flag) => urlsIn(settings[flag]).some(({ scheme }) => scheme === "https"));

const hasTls = (next: NextStart, side: "client" | "peer"): boolean => secureListener(next, side) !== undefined;

const prefixOf = (side: "client" | "peer"): string => (side === "peer" ? "peer-" : "");

function lacks(next: NextStart): Mistake[] {
  const { settings, start } = next;
  const mistakes: Mistake[] = [];
  if (
    start?.configurationFile === undefined &&
    settings["listen-client-urls"] &&
    isUnset(next, "advertise-client-urls")
  )
    mistakes.push({
      kind: "value",
      what: "listen-client-urls is set without advertise-client-urls",
      flags: ["advertise-client-urls"],
    });
  for (const side of ["client", "peer"] as const) {
    const own = (flag: string): string => `${prefixOf(side)}${flag}`;
    const listener = secureListener(next, side);
    if (listener === undefined || /^(?:true|yes|on)$/i.test(settings[own("auto-tls")] ?? "")) continue;
    for (const flag of [own("cert-file"), own("key-file")].filter((one) => isUnset(next, one) || settings[one] === ""))
      mistakes.push({
        kind: "host",
        what: `${listener} has https without ${flag}`,
        flags: [flag, own("auto-tls"), listener],
      });
  }
  return mistakes;
}

function timing(next: NextStart): Mistake[] {
  const valueOf = (flag: string, usual: number): number => (isUnset(next, flag) ? usual : Number(next.settings[flag]));
  const heartbeat = valueOf("heartbeat-interval", 100);
  const election = valueOf("election-timeout", 1_000);
  if (!(election < 5 * heartbeat || election > 50_000 || heartbeat === 0)) return [];
  const what = "election-timeout must be at least 5 times heartbeat-interval, and at most 50000";
  return [{ kind: "value", what, flags: ["election-timeout", "heartbeat-interval"] }];
}

/** Linux lets nothing else listen at a port beside a listener for every address. */
function overlaps({ settings }: NextStart): Mistake[] {
  if (settings["socket-reuse-port"] === "true") return [];
  const bound = listenFlags.flatMap((flag) => urlsIn(settings[flag]).map((url) => ({ flag, ...url })));
  return bound.flatMap((one, index): Mistake[] => {
    const other = bound.slice(0, index).find(({ flag, host, port }) => {
      if (port !== one.port || port === 0 || !one.scheme.startsWith("http")) return false;
      return host === one.host ? flag !== one.flag : isAnyAddress(host) || isAnyAddress(one.host);
    });
    if (other === undefined) return [];
    return [{ kind: "host", what: `${urlText(one)} and ${urlText(other)} overlap`, flags: [one.flag, other.flag] }];
  });
}

export const canListenAt = (host: string, addresses: readonly string[]): boolean =>
  isAnyAddress(host) || isLoopback(host) || addresses.includes(host);

/** etcd reads the files for clients only for a listener with TLS, and those for peers always. */
export function filesRead(next: NextStart): [flag: string, path: string][] {
  const { settings, start } = next;
  const sides = [...(hasTls(next, "client") ? (["client"] as const) : []), "peer" as const];
  const flags = sides.flatMap((side) =>
    ["cert-file", "key-file", ...(hasTls(next, side) ? ["trusted-ca-file"] : [])].map((flag) => prefixOf(side) + flag),
  );
  const paths = flags.flatMap((flag): [string, string][] => {
    const path = settings[flag] ? pathFrom(start?.workingDirectory, settings[flag]) : undefined;
    return path === undefined ? [] : [[flag, path]];
  });
  return start?.configurationFile === undefined ? paths : [["config-file", start.configurationFile], ...paths];
}

function onHost(next: NextStart, { addresses, hasFile }: Surroundings): Mistake[] {
  const foreign = listenFlags.flatMap((flag): Mistake[] => {
    const url = urlsIn(next.settings[flag]).find(
      ({ host }) => addresses !== undefined && isIpHost(host) && !host.includes("%") && !canListenAt(host, addresses),
    );
    return url === undefined
      ? []
      : [{ kind: "host", what: `the host does not have the address ${url.host}`, flags: [flag] }];
  });
  const missing = filesRead(next).filter(([, path]) => hasFile[path] === false || /\p{Cc}/u.test(path));
  return [
    ...foreign,
    ...missing.map(([flag]): Mistake => ({ kind: "host", what: `the file of ${flag} does not exist`, flags: [flag] })),
  ];
}

/** Only a member without data reads these. Names may lead to one address, so they are not compared. */
export function firstStartRefusals(next: NextStart): Mistake[] {
  const { settings } = next;
  const members = initialMembers(settings["initial-cluster"]);
  const name = isUnset(next, "name") ? "default" : settings["name"];
  if (members.length === 0 || name === undefined) return [];
  if (
    expectedInPlaceOf("initial-advertise-peer-urls", members.flatMap(({ peerUrls }) => peerUrls).join()) !== undefined
  )
    return [{ kind: "value", what: "initial-cluster takes entries of the form NAME=URL", flags: ["initial-cluster"] }];
  const own = members.find((member) => member.name === name);
  if (own === undefined)
    return [{ kind: "value", what: `initial-cluster lacks the member's name`, flags: ["name", "initial-cluster"] }];
  const flag = "initial-advertise-peer-urls";
  const advertised = urlsIn(isUnset(next, flag) ? usualUrls[flag] : settings[flag]);
  const differs = urlsIn(own.peerUrls.join()).some((entry) =>
    advertised.every(
      ({ host, port }) => port !== entry.port || (host !== entry.host && isIpHost(host) && isIpHost(entry.host)),
    ),
  );
  const what = `${flag} differs from the member's entry in initial-cluster`;
  return differs && advertised.length > 0 ? [{ kind: "value", what, flags: [flag, "initial-cluster"] }] : [];
}
