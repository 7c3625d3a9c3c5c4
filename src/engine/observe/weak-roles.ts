/** Whether a cluster's etcd keeps a limited key within its rights, and the refusal of a new one where it does not. */
import { byHand, joined, quorate, unlessKept } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { weakRolesOf, type WeakRoles } from "../../base/versions/weak-roles.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { World } from "../../world/world.ts";

/** Milliseconds for a member's status. */
const deadline = 3_000;

/**
 * Judges the versions that the members run. Where none answers, it judges the recorded one, or the one with which the
 * cluster is to start.
 */
export async function readWeakRoles(
  spec: Spec,
  { cluster, ledger }: Partial<Pick<World, "cluster" | "ledger">>,
): Promise<WeakRoles | undefined> {
  const formed = await ledger?.formed();
  const asked = formed === undefined || cluster === undefined ? [] : spec.members;
  const answers = await Promise.allSettled(
    asked.map(async ({ client }) => cluster?.member(client.url).status(deadline)),
  );
  const running = answers.flatMap((answer) => (answer.status === "fulfilled" ? (answer.value?.version ?? []) : []));
  if (running.length > 0) return weakRolesOf(running);
  const known = formed?.version ?? spec.etcd.version ?? (await ledger?.chosenVersion());
  return known === undefined ? undefined : weakRolesOf([known]);
}

export const acceptsWeakRoles = ({ auth }: Spec): boolean => auth?.acceptsWeakRoles === true;

/** The way to a version whose roles hold. @param isFormed the cluster has been started */
export function soundVersion({ release }: Spec, { sound }: WeakRoles, isFormed: boolean): Remedy[] {
  const supply = release.given === undefined ? [] : [byHand`name etcd ${sound} or a later one as \`release.from\``];
  const change = isFormed
    ? byHand`run ${quorate("upgrade", "--to", sound)}`
    : byHand`write \`version: ${sound}\` under \`etcd\` in the cluster file`;
  return [unlessKept("newer version", [...supply, change])];
}

export const weakRolesRemedies = (spec: Spec, weak: WeakRoles, isFormed: boolean): Remedy[] => [
  ...soundVersion(spec, weak, isFormed),
  joined("; ", byHand`or accept the risk with \`accept-weak-roles: true\` under \`auth\` in the cluster file`),
];

/** @param key such as "Prometheus' key" */
export const weakRolesRefused = (spec: Spec, weak: WeakRoles, isFormed: boolean, key: string): QuorateError =>
  new QuorateError("E_WEAK_ROLES", `${key} would not be limited, so nothing was written. ${weak.text}`, {
    remedies: weakRolesRemedies(spec, weak, isFormed),
  });

/** For a key that is handed out all the same. */
export const weakRolesWarning = ({ version, sound }: WeakRoles): string =>
  `etcd ${version} does not keep clients within their roles, so this key may reach other keys too; ${sound} does`;
