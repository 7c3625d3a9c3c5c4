/** Settings that quorate adds to those of the user, in the spelling of the etcd version that reads them. */
import { settingsFor, type VersionSettings } from "../../cluster-file/flags/translate.ts";
import { compareVersions } from "../../base/versions/versions.ts";
import type { HazardCheck } from "./hazards.ts";

/**
 * No version of etcd checks for corruption by default, although both checks are cheap (website
 * op-guide/data_corruption.md). From 3.6 on they are feature gates, and `settingsFor` translates them. Pre-vote and the
 * logger zap are the defaults from 3.5 on.
 */
export function defaultSettings(version: string): Record<string, string> {
  const atLeast = (other: string): boolean => compareVersions(version, other) >= 0;
  if (atLeast("3.5.5"))
    return { "experimental-initial-corrupt-check": "true", "experimental-compact-hash-check-enabled": "true" };
  if (atLeast("3.5.0")) return { "experimental-initial-corrupt-check": "true" };
  return { "experimental-initial-corrupt-check": "true", "pre-vote": "true", logger: "zap" };
}

/** Flags for the version, translated settings, and unsupported ones. Each user setting overrides the default. */
export const versionSettings = (version: string, asked: Readonly<Record<string, string>>): VersionSettings =>
  settingsFor(version, asked, defaultSettings(version));

/** Cache: all members have the same settings, and every round of planning needs them. */
const known = new WeakMap<Readonly<Record<string, string>>, Map<string, readonly [string, string][]>>();

/**
 * Flag name and value. A setting that the version does not support is passed anyway, so that it is not dropped
 * silently; planning refuses it first (`versionSettings(…).problems`).
 */
export function effectiveSettings(
  version: string,
  asked: Readonly<Record<string, string>>,
): readonly [string, string][] {
  const ofAll = known.get(asked) ?? new Map<string, readonly [string, string][]>();
  const settings = ofAll.get(version) ?? merge(version, asked);
  known.set(asked, ofAll.set(version, settings));
  return settings;
}

function merge(version: string, asked: Readonly<Record<string, string>>): [string, string][] {
  const { flags, problems } = versionSettings(version, asked);
  return [...new Map([...problems.map(({ name, value }) => [name, value] as const), ...flags])];
}

/** Every version on the upgrade path must support the settings of the file: no setting is dropped silently. */
export const settingsHazards: HazardCheck = ({ spec, request }) =>
  request.hops.flatMap((version) =>
    versionSettings(version, spec.etcd.settings).problems.map(({ name, value, message, expected, next }) => ({
      code: "E_SPEC_SETTING" as const,
      member: undefined,
      message,
      severity: "refuse" as const,
      expected,
      found: `${name}: ${value}`,
      next,
    })),
  );
