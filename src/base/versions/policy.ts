/** Checks etcd versions against the rules of known-versions.ts. Pure and quick to load, since the planner uses it. */
import { QuorateError } from "../errors/errors.ts";
import { newestKnownLine, versionRules, type VersionRule } from "./known-versions.ts";
import {
  compareVersions,
  isExactVersion,
  isPrerelease,
  lineOf,
  minorsApart,
  newestFirst,
  parseVersion,
  within,
} from "./versions.ts";

type Reason = Pick<VersionRule, "id" | "text" | "source">;

export interface Judgement {
  readonly verdict: "ok" | "warn" | "refused";
  readonly reasons: readonly Reason[];
}

/**
 * The rules that apply to this version, for new members on this architecture (GOARCH).
 * @throws QuorateError E_RELEASE_VERSION when it is neither an exact version nor a pre-release.
 */
export function judgeVersion(version: string, arch?: string): Judgement {
  if (isPrerelease(version)) return { verdict: "refused", reasons: [unfinished] };
  parseVersion(version);
  const applying = versionRules.filter((rule) => applies(rule, version, arch));
  const refusals = applying.filter((rule) => rule.severity === "refuse");
  const reasons = refusals.length > 0 ? refusals : applying;
  return { verdict: refusals.length > 0 ? "refused" : reasons.length > 0 ? "warn" : "ok", reasons };
}

/** Its minor version is newer than any whose files and behaviour this release knows. */
export const isUnknownVersion = (version: string): boolean => minorsApart(newestKnownLine, version) > 0;

/** @throws QuorateError E_RELEASE_VERSION or E_RELEASE_REFUSED, with the reason and its source. */
export function requireAllowed(version: string, arch?: string): Judgement {
  const judgement = judgeVersion(version, arch);
  if (judgement.verdict !== "refused") return judgement;
  const why = judgement.reasons.map((reason) => `${reason.text} (${reason.source})`).join("; ");
  throw new QuorateError("E_RELEASE_REFUSED", `etcd ${version} is refused: ${why}`, { found: version });
}

/**
 * Chooses one of the offered versions: the newest acceptable line, and in it the newest patch without a warning, or the
 * newest patch if all have warnings. Ignores refused versions, pre-releases, and lines newer than `newestKnownLine`.
 * @returns undefined when no version is acceptable
 */
export function choose(
  offered: readonly string[],
  arch?: string,
): { version: string; judgement: Judgement } | undefined {
  const allowed = newestFirst(offered.filter(isExactVersion))
    .filter((version) => compareVersions(`${lineOf(version)}.0`, `${newestKnownLine}.0`) <= 0)
    .map((version) => ({ version, judgement: judgeVersion(version, arch) }))
    .filter(({ judgement }) => judgement.verdict !== "refused");
  const newest = allowed[0];
  if (newest === undefined) return undefined;
  const line = allowed.filter(({ version }) => lineOf(version) === lineOf(newest.version));
  return line.find(({ judgement }) => judgement.verdict === "ok") ?? newest;
}

const unfinished: Reason = {
  id: "prerelease",
  text: "alpha, beta and rc releases are for testing, not for production data",
  source: "etcd.io/docs, op-guide/versioning",
};

const applies = (rule: VersionRule, version: string, arch?: string): boolean =>
  within(version, [rule]) && (rule.arch === undefined || (arch !== undefined && rule.arch.includes(arch)));
