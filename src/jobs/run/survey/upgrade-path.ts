/** The version to upgrade to, the cluster file with that version, and the path to it through versions on offer. */
import type { Advice } from "../../../base/errors/advised.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { parseYaml } from "../../../base/files/yaml.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { withLineFeeds } from "../../../base/files/user-text.ts";
import { observe } from "../../../engine/observe/observe.ts";
import { targetOf, hopsBetween } from "../../../base/versions/hops.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import type { World } from "../../../world/world.ts";
import type { Hazard } from "../../../base/versions/known-hazards.ts";
import { hazardNamed, isNeverWritten } from "../../../base/versions/hazards.ts";
import type { Problem } from "../../../engine/plan/plan.ts";
import { lineOf } from "../../../base/versions/versions.ts";

/**
 * The version that an upgrade goes to.
 * @param asked an exact version, or a minor version such as 3.6 for its newest acceptable patch
 * @throws QuorateError E_RELEASE_NOT_FOUND when no source has a version of that line
 */
export async function upgradeTarget(asked: string, spec: Spec, world: World): Promise<string> {
  const { hosts } = await observe(spec, world, []);
  const arch = Object.values(hosts).flatMap((host) => (host.reach === "reachable" ? [host.arch] : []))[0] ?? "amd64";
  const { versions: offered, unasked } = await world.release.offers(arch);
  const version = targetOf(asked, offered, arch);
  if (version !== undefined) return version;
  const message = `no source has an acceptable etcd ${asked} for ${arch}`;
  throw new QuorateError("E_RELEASE_NOT_FOUND", [message, ...unasked].join("; "), {
    expected: offered.length === 0 ? undefined : offered.join(", "),
    found: asked,
  });
}

/** The text of a cluster file with another `etcd.version`. Comments and order stay as they are. */
export function withVersion(text: string, version: string): string {
  const document = parseYaml(withLineFeeds(text));
  document.setIn(["etcd", "version"], version);
  return document.toString({ lineWidth: 0 });
}

const nothingToDecide = "nothing needs to be decided now: you can also go back after the last member has restarted";

export interface UpgradePath {
  /** The versions on the path, the target last. */
  readonly hops: readonly string[];
  /** Why there is no path, and what to do. */
  readonly blocked: ({ readonly message: string } & Advice) | undefined;
  /** Hazards that do not forbid the path, and how long each hop can be reverted. */
  readonly pathWarnings: readonly Problem[];
}

/**
 * @param running versions of the members, or the last known ones
 * @param revision newest revision of the database; undefined when no member reports it
 */
export async function findUpgradePath(
  spec: Spec,
  running: readonly string[],
  revision: bigint | undefined,
  to: string,
  arch: string,
  { release, cluster }: Pick<World, "release" | "cluster">,
): Promise<UpgradePath> {
  const { versions, unasked } = await release.offers(arch);
  const offered = [...new Set([...versions, to])];
  const found = hopsBetween(running, to, offered, { accept: spec.etcd.accept, arch });
  const adviceOn = (hazard: Hazard, next = hazard.next): Advice =>
    hazard.remedy === undefined ? { next } : adviceFor(spec, hazard.remedy);
  if (found.kind === "refused") {
    const message = [found.message, ...(found.lacksRelease === true ? unasked : [])].join("; ");
    return { hops: [to], blocked: { message, ...adviceOn(found.hazard, found.next) }, pathWarnings: [] };
  }
  const unwritten = hazardNamed("never-written-on-3.4");
  if (isNeverWritten(running, revision) && found.hops.some((hop) => lineOf(hop) !== "3.4")) {
    const message = `${unwritten.text} (${unwritten.id}; ${unwritten.source})`;
    return { hops: [to], blocked: { message, ...adviceOn(unwritten) }, pathWarnings: [] };
  }
  const hasAuthHazard = found.legs.some(({ hazards }) => hazards.some(({ needsAuth }) => needsAuth));
  const mayHaveAuth = hasAuthHazard && !(await isAuthDisabled(spec, cluster));
  const pathWarnings = found.legs.flatMap((hop): Problem[] => {
    const way = `${hop.from} → ${hop.to}`;
    return [
      ...hop.hazards
        .filter(({ needsAuth }) => needsAuth !== true || mayHaveAuth)
        .map(({ id, text, next, source }) => warning("E_VERSION_RISKY", `${way}: ${text} (${id}; ${source})`, next)),
      warning("E_WAY_BACK", `${way}: ${hop.window}`, hop.kind === "patch" ? nothingToDecide : undefined),
    ];
  });
  return { hops: found.hops.length === 0 ? [to] : found.hops, blocked: undefined, pathWarnings };
}

const deadlineMs = 5_000;

/** @returns false also when no member says so */
const isAuthDisabled = ({ members }: Spec, cluster: World["cluster"]): Promise<boolean> =>
  Promise.any(members.map(async ({ client }) => !(await cluster.member(client.url).auth.isEnabled(deadlineMs)))).catch(
    () => false,
  );

const warning = (code: Problem["code"], message: string, next?: string): Problem => ({
  ...{ code, member: undefined, message, severity: "warn" },
  ...(next !== undefined && { next }),
});
