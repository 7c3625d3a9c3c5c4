/** Asks healing's policy about the member that a drill has lost, as `serve` would, but without the grace period. */
import { noHealing } from "../../cluster-file/heal.ts";
import type { Diagnosis } from "../../engine/diagnosis/diagnosis.ts";
import type { Finding } from "../../engine/diagnosis/finding.ts";
import { repairFor } from "../../engine/diagnosis/repair.ts";
import { deadlineOf } from "../../engine/observe/health.ts";
import { wait, type Decision } from "../heal/decision.ts";
import type { Case } from "../heal/case.ts";
import { decide } from "../heal/policy.ts";
import { isServingVoter, sightOf, withSight, type History, type Sight } from "../heal/sight.ts";
import { noHealingMemory, type HealingMemory } from "../heal/stored.ts";
import { observeApi } from "../watch/api.ts";
import type { HostSite } from "../../world/upkeep-world.ts";
import type { Context } from "../connect/context.ts";
import { doctor } from "../doctor/doctor.ts";
import { heardLinks } from "../../engine/observe/unheard-peers.ts";

export interface Asking {
  readonly member: string;
  readonly isHostLost: boolean;
  /** The checks of the spares. */
  readonly spares: HealingMemory["spares"];
  readonly signal: AbortSignal;
}

const pauseMs = 500;
/** The others take seconds to miss a member. */
const patienceMs = 90_000;
/** Without a grace period, one observation must not decide that healing would leave it to a person. */
const leavesInRow = 6;
/** The cause is in the member's files, and needs no rates. */
const sampleMs = 500;

/** @returns an action, why healing would take none, or what it still waits for at the end */
export async function awaitDecision(context: Context, site: HostSite, asking: Asking): Promise<Decision> {
  const { clock } = site.world;
  const begun = clock.elapsed();
  let history: History = [];
  let examined: { readonly repair: NonNullable<Case["examined"]>["repair"]; readonly at: number } | undefined;
  let leaves = 0;
  for (;;) {
    history = withSight(history, await look(site, asking), clock.elapsed());
    const elapsed = clock.elapsed();
    const known = { history, elapsed, examined: examined && { repair: examined.repair, ageMs: elapsed - examined.at } };
    const decision = decide({ ...caseOf(site, asking), ...known }) ?? wait("changed", "every member serves");
    leaves = decision.kind === "leave" ? leaves + 1 : 0;
    const isOver = asking.signal.aborted || elapsed - begun > patienceMs;
    if (decision.kind === "act" || leaves >= leavesInRow || isOver) return decision;
    if (decision.kind === "wait" && decision.needs === "examination") {
      const { diagnosis, evidence } = await doctor(context, { sampleMs, signal: asking.signal });
      examined = { repair: repairFor(withoutOwnStop(diagnosis, asking), evidence), at: clock.elapsed() };
    } else await clock.sleep(pauseMs, asking.signal);
  }
}

/** On kubeadm's node, the drill stops the member by moving its manifests. That is no cause which a person must mend. */
function withoutOwnStop(diagnosis: Diagnosis, { member }: Asking): Diagnosis {
  const isOwn = ({ id, members }: Finding): boolean => id === "manifest-stopped" && members.join() === member;
  return { ...diagnosis, findings: diagnosis.findings.filter((finding) => !isOwn(finding)) };
}

/** The drill has stopped the member itself, so its host's signs of a person's work do not count. */
async function look({ spec, world }: HostSite, { member, isHostLost }: Asking): Promise<Sight> {
  const api = await observeApi(spec, world, () => undefined);
  const serving = api.members.filter(isServingVoter);
  const links = await heardLinks(
    world,
    serving.map(({ url }) => url),
    deadlineOf(spec),
  );
  const sight = sightOf({ api, links, hosts: {}, spec, isHeld: false });
  const host = isHostLost ? "down" : "up";
  return { ...sight, members: sight.members.map((one) => (one.name === member ? { ...one, host } : one)) };
}

/** The operator has agreed, and a tested backup was just taken. So the limits of unattended healing do not apply. */
function caseOf({ spec, world }: HostSite, { spares }: Asking): Omit<Case, "history" | "elapsed" | "examined"> {
  const now = world.clock.now();
  return {
    policy: { ...(spec.heal ?? noHealing), mode: "on", graceMs: 0 },
    memory: { ...noHealingMemory(), spares },
    now,
    troubleSince: now,
    zones: Object.fromEntries(spec.members.map(({ name, zone }) => [name, zone])),
    returned: [],
    provenBackupAt: now,
    duty: "active",
    paused: undefined,
    running: undefined,
    fileProblem: undefined,
    setback: undefined,
  };
}
