/** Why a cluster whose file says `heal: on` would not heal now. */
import { hostname } from "node:os";
import { pauseOf, recordsOf } from "../../adapters/records/healing.ts";
import { claimFiles, claimIn, hasEnded, isLive, leaseFolder } from "../../adapters/records/serve-lease.ts";
import { adviceWord } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { Advice } from "../../engine/diagnosis/advice/advice.ts";
import { quorumOf } from "../../engine/observe/quorum.ts";
import type { World } from "../../world/world.ts";
import type { IdleHealing } from "../../engine/diagnosis/advice/idle-healing.ts";

export interface Hosts {
  readonly spec: Spec;
  readonly world: Pick<World, "host">;
}

/**
 * @param file as the operator has named it, for the advice
 * @param hosts undefined without a cluster file
 * @returns undefined when healing is not on, or may be at work
 */
export async function idleHealing(
  connection: Connection,
  file: string,
  hosts?: Hosts,
): Promise<IdleHealing | undefined> {
  if (connection.heal?.mode !== "on") return undefined;
  const serve = (...flags: string[]): string =>
    `run \`${["quorate serve", ...flags, ...(file === "cluster.yaml" ? [] : ["-f", adviceWord(file)])].join(" ")}\``;
  if (await (hosts === undefined ? lacksClaim(connection) : lacksLease(hosts))) {
    const where = hosts === undefined ? " with these records" : "";
    return { reason: "no-serve", what: `healing is on, but no \`quorate serve\` runs${where}`, next: serve() };
  }
  const pause = pauseOf(connection, Date.now());
  if (pause === undefined) return undefined;
  const until = pause.until === undefined ? "" : ` until ${new Date(pause.until).toISOString().slice(0, 16)}Z`;
  return { reason: "paused", what: `healing was paused by ${pause.by}${until}`, next: serve("--resume") };
}

/** A host that does not answer may have the lease. */
async function lacksLease({ spec, world }: Hosts): Promise<boolean> {
  const answers = await Promise.all(
    spec.members.map(async ({ name, paths: { state } }) => {
      let isHeld: boolean | undefined;
      try {
        await world.host(name).act([{ do: "read-lease", state, answer: (held) => (isHeld = held) }]);
      } catch (error) {
        if (!(error instanceof QuorateError)) throw error;
      }
      return isHeld;
    }),
  );
  return !answers.includes(true) && answers.filter((isHeld) => isHeld === false).length >= quorumOf(answers.length);
}

async function lacksClaim(connection: Connection): Promise<boolean> {
  const records = recordsOf(connection);
  if (records === undefined) return false;
  const claims = (await claimFiles(leaseFolder(records))).flatMap((file) => claimIn(file) ?? []);
  return claims.every((claim) => !isLive(claim) || hasEnded(claim, hostname()));
}

export const adviceOnHealing = ({ reason, what, next }: IdleHealing): Advice => ({
  id: "healing-idle",
  // A pause is somebody's decision.
  severity: reason === "paused" ? "note" : "warn",
  what,
  why: "a member that fails now stays down until a person acts",
  do: next,
  source: "quorate",
});
