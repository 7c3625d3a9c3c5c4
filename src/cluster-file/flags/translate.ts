/**
 * Settings → the flags that an exact version accepts. A file may use the names of any version of etcd. quorate
 * translates them, so that etcd starts, and reports every setting that it changes or leaves out.
 */
import { readGates, booleanOf, writeGates } from "./gates.ts";
import { everyFlag } from "./lines.ts";
import { canonicalFlagOf, keyOf, spellingIn, type CanonicalFlag, replacedFlagOf } from "./renamed.ts";
import {
  noSuchSetting,
  notAGate,
  notASwitch,
  unsupportedSetting,
  conflictingValues,
  type SettingProblem,
} from "./setting-problem.ts";
import { compareVersions, lineOf } from "../../base/versions/versions.ts";

/** Flag name → value, as etcd reads it. */
export type Settings = Readonly<Record<string, string>>;

export interface Translation {
  /** Name of the setting in the file. */
  readonly name: string;
  /** As written in the file: `experimental-initial-corrupt-check: true`. */
  readonly from: string;
  /** As passed to this version: `feature-gates: InitialCorruptCheck=true`; undefined: left out, as it has no effect. */
  readonly to: string | undefined;
  readonly why: string;
}

export interface VersionSettings {
  /** Name and value, sorted by name; each name once. */
  readonly flags: readonly (readonly [name: string, value: string])[];
  readonly translated: readonly Translation[];
  /** Settings that this version does not support. They are neither in `flags` nor in `translated`. */
  readonly problems: readonly SettingProblem[];
}

/** One setting, and the line of the file that sets it. */
interface WrittenSetting {
  readonly canonical: CanonicalFlag;
  readonly value: string;
  readonly name: string;
  readonly written: string;
}

/**
 * @param version exact
 * @param asked settings with the names of any version, and values as etcd reads them
 * @param defaults apply unless `asked` has the same setting, under any name; their translations are not reported
 */
export function settingsFor(version: string, asked: Settings, defaults: Settings = {}): VersionSettings {
  const problems: SettingProblem[] = [];
  const byKey = new Map<string, WrittenSetting>();
  for (const one of Object.entries(asked).flatMap(([name, value]) => settingsIn(version, name, value, problems))) {
    const before = byKey.get(keyOf(one.canonical));
    if (before === undefined) byKey.set(keyOf(one.canonical), one);
    else if (before.value !== one.value) problems.push(conflictingValues(before.written, one.name, one.value));
  }
  const usual = Object.entries(defaults)
    .flatMap(([name, value]) => settingsIn(version, name, value, []))
    .filter(({ canonical }) => !byKey.has(keyOf(canonical)));

  const flags: Record<string, string> = {};
  const gates: Record<string, string> = {};
  const translated: Translation[] = [];
  for (const one of [...byKey.values(), ...usual]) {
    const spelled = spell(version, one);
    if ("problem" in spelled) {
      problems.push(spelled.problem);
      continue;
    }
    if (spelled.translation !== undefined && !usual.includes(one)) translated.push(spelled.translation);
    if (spelled.flag === "feature-gates" && "gate" in one.canonical) gates[one.canonical.gate] = spelled.value;
    else if (spelled.flag !== undefined) flags[spelled.flag] = spelled.value;
  }
  if (Object.keys(gates).length > 0) flags["feature-gates"] = writeGates(gates);
  return { flags: Object.entries(flags).sort(([a], [b]) => (a < b ? -1 : 1)), translated, problems };
}

/** The settings in one line of the file: one, or several for a list of feature gates. */
function settingsIn(version: string, name: string, value: string, problems: SettingProblem[]): WrittenSetting[] {
  const written = `${name}: ${value}`;
  if (!everyFlag.includes(name)) {
    problems.push(noSuchSetting(version, name, value));
    return [];
  }
  if (name === "feature-gates") {
    const { set, unreadable } = readGates(value);
    problems.push(...unreadable.map((part) => notAGate(part, value)));
    return set.map(([gate, truth]) => ({
      canonical: { gate },
      value: truth,
      name,
      written: `${name}: ${gate}=${truth}`,
    }));
  }
  const canonical = canonicalFlagOf(name);
  const replacement = spellingIn(version, canonical) === undefined ? replacedFlagOf(name, value) : undefined;
  if (replacement !== undefined)
    return [{ canonical: canonicalFlagOf(replacement.name), value: replacement.value, name, written }];
  if (!("gate" in canonical)) return [{ canonical, value, name, written }];
  const truth = booleanOf(value);
  if (truth === undefined) problems.push(notASwitch(name, value));
  return truth === undefined ? [] : [{ canonical, value: truth, name, written }];
}

type Spelled =
  | { readonly flag: string; readonly value: string; readonly translation: Translation | undefined }
  | { readonly flag: undefined; readonly value: string; readonly translation: Translation }
  | { readonly problem: SettingProblem };

function spell(version: string, setting: WrittenSetting): Spelled {
  const { canonical, name, written } = setting;
  const leftOut = (why: string): Spelled => ({
    ...{ flag: undefined, value: "" },
    translation: { name, from: written, to: undefined, why },
  });
  const flag = spellingIn(version, canonical);
  if (flag === undefined) {
    const ignored = "gate" in canonical ? setting.value === "false" : isIgnored(canonical.name, setting.value);
    return ignored
      ? leftOut(`etcd ${version} has no such setting and always behaves this way`)
      : { problem: unsupportedSetting(version, setting) };
  }
  const accepted = acceptedValue(version, flag, setting.value);
  if ("leftOut" in accepted) return leftOut(accepted.leftOut);
  if ("expected" in accepted)
    return {
      problem: { name, value: setting.value, message: `etcd ${version} does not take \`${written}\``, ...accepted },
    };
  const to =
    "gate" in canonical && flag === "feature-gates"
      ? `${flag}: ${canonical.gate}=${accepted.value}`
      : `${flag}: ${accepted.value}`;
  const translation =
    to === written ? undefined : { name, from: written, to, why: accepted.why ?? `etcd ${version} uses this name` };
  return { flag, value: accepted.value, translation };
}

type Accepted =
  | { readonly value: string; readonly why?: string }
  /** Why the flag is not passed to etcd: the value has no effect in this version. */
  | { readonly leftOut: string }
  | { readonly expected: string; readonly next: string };

/** Values that changed between versions, although the flag kept its name. @param flag its name in this version */
function acceptedValue(version: string, flag: string, value: string): Accepted {
  if (flag === "logger" && value === "capnslog" && compareVersions(version, "3.5.0") >= 0)
    return { value: "zap", why: "from 3.5 zap is the only logger" };
  if (flag === "v2-deprecation") return stageOf(version, value);
  if (flag === "cors" && value !== "" && value !== "*" && !value.split(",").every(isOrigin))
    return { expected: "`*`, or URLs with a port and no path", next: "write each origin like https://app.example:443" };
  return { value };
}

/** etcd reads an origin like the URL of a listener (client/pkg/types/urls.go). */
const isOrigin = (text: string): boolean => /^(https?:\/\/[^/]*:\d*|unixs?:.+)$/i.test(text.trim());

/** The first patches with `write-only-skip-check`, by line (server/etcdmain/config.go of the tags). */
const skipCheckSince: Readonly<Record<string, string>> = { "3.5": "3.5.32", "3.6": "3.6.13", "3.7": "3.7.0" };

/** From 3.6 on, etcd ignores all values but `write-only-skip-check` (server/etcdmain/config.go of 3.6.14). */
function stageOf(version: string, value: string): Accepted {
  if (value === "not-yet" && compareVersions(version, "3.6.0") >= 0)
    return { leftOut: "from 3.6 etcd serves no v2 API, whatever this setting says" };
  const since = skipCheckSince[lineOf(version)];
  if (value === "write-only-skip-check" && since !== undefined && compareVersions(version, since) < 0)
    return { expected: `etcd ${since} or later`, next: `take etcd ${since} or later, or remove the line` };
  return { value };
}

/**
 * For versions without a flag: the values that match what they do anyway, so that the flag can be left out. By name
 * without `experimental-`. From the defaults and constants of the sources of 3.4.45, 3.5.33 and 3.6.14.
 */
const ignored: Readonly<Record<string, readonly string[]>> = {
  "bootstrap-defrag-threshold-megabytes": ["0"],
  "compact-hash-check-time": ["1m"],
  "compaction-sleep-interval": ["10ms"],
  debug: ["false"],
  "downgrade-check-time": ["5s"],
  "enable-distributed-tracing": ["false"],
  "enable-log-rotation": ["false"],
  "enable-v2": ["false"],
  "enable-v2v3": [""],
  "log-format": ["json"],
  "log-package-levels": [""],
  "max-learners": ["1"],
  "memory-mlock": ["false"],
  proxy: ["off"],
  "raft-read-timeout": ["5s"],
  "raft-write-timeout": ["5s"],
  "snapshot-catchup-entries": ["5000"],
  "socket-reuse-address": ["false"],
  "socket-reuse-port": ["false"],
  "v2-deprecation": ["not-yet"],
  "warning-apply-duration": ["100ms"],
  "warning-unary-request-duration": ["300ms"],
};

/** Whether a version that lacks the flag behaves as if it had this value. @param concept without `experimental-` */
const isIgnored = (concept: string, value: string): boolean => ignored[concept]?.includes(value) ?? false;
