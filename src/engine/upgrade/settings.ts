/** What the new version makes of a member's settings, by the table with which quorate translates its own. */
import { namesText } from "../../base/errors/advice.ts";
import { compareVersions, lineOf } from "../../base/versions/versions.ts";
import { settingValue } from "../../cluster-file/flags/kinds.ts";
import { everyFlag, flagsOf } from "../../cluster-file/flags/lines.ts";
import { settingsFor } from "../../cluster-file/flags/translate.ts";
import { trialFlags } from "../../cluster-file/flags/trial-flags.ts";
import { readGates, writeGates, gatesOf } from "../../cluster-file/flags/gates.ts";
import { changeSettings, settingText, type Change } from "./change-settings.ts";
import type { Draft, MemberSettings, SeenMember, SeenUpgrade, Setting } from "./check.ts";
import { namesOf, versionOf } from "./target.ts";

/**
 * ignored: etcd starts without it, and so behaves differently. unsafely-ignored: that decides who may connect.
 * idle: it has no effect in the new version either.
 */
type Fate = "kept" | "translated" | "refused" | "ignored" | "unsafely-ignored" | "idle" | "unknown";

const ofSecurity = /(^|-)(tls|cert|san|ca|crl|cipher|auth|bcrypt|cors|whitelist)(-|$)/;

/** Flags of etcd 2 that every version accepts and ignores (server/etcdmain/config.go). */
const leftovers = /^(cluster-[a-z-]+|config|force|max-(result-buffer|retry-attempts)|retry-interval|snapshot|vv?)$/;

function fateOf(name: string, { value, source, isMistyped, isBlank }: Setting, to: string): Fate {
  if (isBlank === true && compareVersions(to, "3.6.0") >= 0) return "refused";
  if (!everyFlag.includes(name)) return source === "command line" && !leftovers.test(name) ? "unknown" : "idle";
  const { flags, problems } = settingsFor(to, { [name]: value });
  if (source === "cluster file") return problems.length > 0 ? "refused" : "translated";
  if (flagsOf(to).includes(name)) {
    // 3.6 takes both spellings of a setting, and the table prefers the new one.
    const isSameValue = flags.some(([flag, given]) => flag !== name || given === value) || name === "feature-gates";
    return problems.length === 0 && isSameValue && isMistyped !== true ? "kept" : "refused";
  }
  // etcd only warns of a variable that it does not know, and skips such a line of its configuration file.
  if (source === "command line") return "refused";
  if (flags.length + problems.length === 0) return "idle";
  return ofSecurity.test(name) && settingValue(name, value) !== "false" ? "unsafely-ignored" : "ignored";
}

const withFate = (settings: MemberSettings | undefined, to: string, fate: Fate): [string, Setting][] =>
  Object.entries(settings?.flags ?? {}).filter(([name, setting]) => fateOf(name, setting, to) === fate);

const valuesOf = (settings: readonly [string, Setting][]): Record<string, string> =>
  Object.fromEntries(settings.map(([name, { value }]) => [name, value]));

/** Flags that this quorate has no table for. Any of them may name a path or a listener. */
export const unknownFlags = (settings: MemberSettings | undefined, to: string): string[] =>
  withFate(settings, to, "unknown").map(([name]) => `--${name}`);

/** What the new version refuses is left out, so that the same trial also shows what is wrong with the data. */
export function flagsToTry(settings: MemberSettings | undefined, to: string): string[] {
  const translated = settingsFor(to, valuesOf(withFate(settings, to, "translated"))).flags;
  return trialFlags({ ...Object.fromEntries(translated), ...valuesOf(withFate(settings, to, "kept")) });
}

export const settingFindings = (seen: SeenUpgrade): Draft[] => [
  ...findingsOf(seen, "refused"),
  ...findingsOf(seen, "unsafely-ignored"),
  ...findingsOf(seen, "ignored"),
];

function affected(member: SeenMember, to: string, fate: Fate): [string, Setting][] {
  const running = versionOf(member) ?? to;
  return withFate(member.settings, to, fate).filter(([name, { value }]) => {
    // The remedy for the v2 API removes this, after its keys.
    if (name === "enable-v2" && value === "true") return false;
    return fate === "refused" || flagsOf(running).includes(name);
  });
}

const reports = {
  refused: { kind: "obstacle", id: "setting-refused", verb: "does not start with", effect: "" },
  "unsafely-ignored": {
    kind: "obstacle",
    id: "setting-ignored",
    verb: "ignores",
    effect: ", which decides who may connect",
  },
  ignored: { kind: "warning", id: "setting-ignored", verb: "ignores", effect: "" },
} as const;

function findingsOf({ members, to }: SeenUpgrade, fate: keyof typeof reports): Draft[] {
  const { kind, id, verb, effect } = reports[fate];
  const byText = new Map<string, SeenMember[]>();
  for (const member of members) {
    const texts = affected(member, to, fate).map(([name, setting]) => writtenText(name, setting));
    if (texts.length > 0) byText.set(namesText(texts), [...(byText.get(namesText(texts)) ?? []), member]);
  }
  return [...byText].map(([text, having]) => ({
    kind,
    id,
    members: namesOf(having),
    what: `etcd ${lineOf(to)} ${verb} ${text}${effect}`,
    remedies: changeSettings(having, (member) => changeFor(member, affected(member, to, fate), to)),
  }));
}

function writtenText(name: string, setting: Setting): string {
  if (setting.isBlank === true) return `an empty ${name}`;
  return setting.isMistyped === true ? `"${name}: ${setting.value}"` : settingText(name, setting.value, setting);
}

/** The change is made before the upgrade, so it sets only what both versions take. */
function changeFor(member: SeenMember, settings: readonly [string, Setting][], to: string): Change {
  const running = versionOf(member) ?? to;
  const change: Record<string, string | undefined> = Object.fromEntries(settings.map(([name]) => [name, undefined]));
  for (const [name, value] of settingsFor(to, valuesOf(settings)).flags) {
    if (!flagsOf(running).includes(name)) continue;
    change[name] = name === "feature-gates" ? withGatesOf(member, value, to) : value;
  }
  // 3.4 has levels only with zap.
  if ("log-level" in change && compareVersions(running, "3.5.0") < 0) change["logger"] = "zap";
  return change;
}

function withGatesOf({ settings }: SeenMember, added: string, to: string): string {
  const { set } = readGates(`${settings?.flags["feature-gates"]?.value ?? ""},${added}`);
  return writeGates(Object.fromEntries(set.filter(([gate]) => gatesOf(to).includes(gate))));
}
