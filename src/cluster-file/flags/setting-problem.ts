/** Descriptions of settings that a version does not support. */
import { nearest } from "../text/nearest.ts";
import { flagOfGate } from "./gates.ts";
import { everyFlag, firstPatchWith, flagsOf, linesWith } from "./lines.ts";
import { type CanonicalFlag, alternativeTo } from "./renamed.ts";

export interface SettingProblem {
  /** Name of the setting in the file. */
  readonly name: string;
  readonly value: string;
  readonly message: string;
  readonly expected: string;
  readonly next: string;
}

export function noSuchSetting(version: string, name: string, value: string): SettingProblem {
  const meant = nearest(name, flagsOf(version)) ?? nearest(name, everyFlag);
  return {
    ...{ name, value },
    message: `etcd ${version} has no flag \`${name}\``,
    expected: meant ?? "a flag of etcd",
    next: meant === undefined ? "remove it; `etcd --help` lists the flags" : `did you mean \`${meant}\`?`,
  };
}

export const notAGate = (part: string, value: string): SettingProblem => ({
  ...{ name: "feature-gates", value },
  message: `\`${part}\` is not a feature gate with its value`,
  expected: "NAME=true or NAME=false, with commas between",
  next: `write ${part.split(/[=:]/)[0]?.trim() || "NAME"}=true or leave it out`,
});

export const notASwitch = (name: string, value: string): SettingProblem => ({
  ...{ name, value },
  message: `\`${name}\` cannot be \`${value}\``,
  expected: "true or false",
  next: "write true or false",
});

export const conflictingValues = (before: string, name: string, value: string): SettingProblem => ({
  ...{ name, value },
  message: `\`${name}: ${value}\` contradicts \`${before}\`, which is another spelling of the same setting`,
  expected: "one of the two",
  next: "remove one of the two lines",
});

export function unsupportedSetting(
  version: string,
  { canonical, name, value, written }: { canonical: CanonicalFlag; name: string; value: string; written: string },
): SettingProblem {
  const base = { name, value, expected: `a setting of etcd ${version}` };
  if ("gate" in canonical && flagOfGate(canonical.gate) === undefined)
    return {
      ...base,
      message: `etcd ${version} has no feature gate ${canonical.gate}`,
      next: `remove ${canonical.gate}; \`etcd --help\` of that version lists its feature gates`,
    };
  const flags =
    "gate" in canonical ? [flagOfGate(canonical.gate) ?? ""] : [canonical.name, `experimental-${canonical.name}`];
  const first = flags.map((flag) => firstPatchWith(flag, version)).find((patch) => patch !== undefined);
  const lines = [...new Set([...flags, name].flatMap(linesWith))].sort();
  const where = first === undefined ? lines.join(", ") : `${first} or later`;
  const instead = first === undefined && !("gate" in canonical) ? alternativeTo(canonical.name) : undefined;
  return {
    ...base,
    message: `etcd ${version} does not support \`${written}\``,
    next: instead ?? `remove the setting, or use a version of etcd that has it: ${where}`,
  };
}
