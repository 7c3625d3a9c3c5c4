/** The daily check of a spare: `quorate plan` for the cluster with it added, its binaries, and its peer port. */
import { digestOf } from "../../../base/files/digest.ts";
import type { HealSpec } from "../../../cluster-file/heal.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { closedPort, surveySpare, withSpare } from "../../../jobs/heal/spares.ts";
import type { World } from "../../../world/world.ts";
import { messageOf } from "../problems.ts";
import type { SpareState } from "../state.ts";
import type { Watched } from "../watched.ts";
import { isServingVoter } from "../../../jobs/heal/sight.ts";
import { dayMs, type HealingMemory, type SpareCheck } from "../../../jobs/heal/stored.ts";

const againAfterFaultMs = 600_000;

const digestOfSpare = (spare: MemberSpec): string => digestOf(JSON.stringify(spare));

export const checkOf = (spare: MemberSpec, why: string | undefined): SpareCheck => ({
  at: Date.now(),
  digest: digestOfSpare(spare),
  why,
});

/** Whatever has killed a host may have reached a spare too, so each is checked again in an incident. */
function isDue(spare: MemberSpec, check: SpareCheck | undefined, troubleSince = 0): boolean {
  if (check?.digest !== digestOfSpare(spare) || check.at < troubleSince) return true;
  return Math.abs(Date.now() - check.at) >= (check.why === undefined ? dayMs : againAfterFaultMs);
}

export async function sparesTurn(watched: Watched): Promise<void> {
  const { spec, healer } = watched;
  if (spec?.heal === undefined || spec.heal.mode === "off" || watched.duty?.role !== "active") return;
  const { spares } = spec.heal;
  const checks = healer.memory.spares;
  for (const name of Object.keys(checks)) if (!spares.some((spare) => spare.name === name)) delete checks[name];
  for (const spare of spares) {
    if (watched.busy !== undefined || !isDue(spare, checks[spare.name], healer.incidents.open?.began)) continue;
    const why =
      failedJoin(spare, healer.memory, healer.policy) ??
      (await watched.shared.limits.surveys(() => faultOf(spare, spec, watched).catch(messageOf)));
    // A replacement may have begun meanwhile.
    if (watched.signal.aborted || watched.spec !== spec || why === interrupted) return;
    if (why !== checks[spare.name]?.why)
      watched.log("warn", `the spare ${spare.name} ${why === undefined ? "is usable again" : `is not usable: ${why}`}`);
    checks[spare.name] = checkOf(spare, why);
    watched.wake("save", "alerts");
  }
}

/** A check passes again whatever has kept the spare from joining, and the next attempt would cost a voter. */
function failedJoin({ name }: MemberSpec, { actions }: HealingMemory, { probationMs }: HealSpec): string | undefined {
  const removal = actions.findLast(({ kind, member }) => kind === "remove-learner" && member === name);
  if (removal === undefined || Date.now() - removal.at >= probationMs) return undefined;
  return `it could not join the cluster, and was removed again at ${new Date(removal.at).toISOString()}`;
}

/** @param spec with or without the spare */
export function portFaultOf(
  spare: MemberSpec,
  spec: Spec,
  world: World,
  { api }: Watched,
): Promise<string | undefined> {
  const serving = (api.fresh?.members ?? []).filter(isServingVoter).map(({ name }) => name);
  const members = spec.members.filter(({ name }) => serving.includes(name));
  return closedPort(spare, members, world);
}

const interrupted: unique symbol = Symbol("a run has begun");

async function faultOf(
  spare: MemberSpec,
  spec: Spec,
  watched: Watched,
): Promise<string | undefined | typeof interrupted> {
  const { shared, healer } = watched;
  const world = await shared.open(withSpare(spec, spare), { observing: true });
  try {
    const fault = await surveySpare(spare, spec, world);
    if (fault !== undefined) return fault;
    if (watched.busy !== undefined) return interrupted;
    const probed = portFaultOf(spare, spec, world, watched);
    healer.probing = Promise.allSettled([probed]);
    return await probed;
  } finally {
    await world.close();
  }
}

export function spareStates(spec: Spec | undefined, checks: Readonly<Record<string, SpareCheck>>): SpareState[] {
  const waiting = (spec?.heal?.spares ?? []).map((spare): SpareState => {
    const { name, zone } = spare;
    const check = checks[name];
    if (check?.digest !== digestOfSpare(spare)) return { name, zone };
    return { name, zone, checkedAt: check.at, usable: check.why === undefined, why: check.why };
  });
  const used = (spec?.replacements ?? []).map(({ member, spare }) => ({
    name: spare.name,
    zone: spare.zone,
    replaces: member,
  }));
  return [...waiting, ...used];
}
