/** What `doctor --fix` does about a diagnosis, or why it does not. */
import { namesText } from "../base/errors/advice.ts";
import { hasRepairs, invocationIn } from "../engine/diagnosis/evidence/access.ts";
import type { ClusterEvidence } from "../engine/diagnosis/evidence/cluster-evidence.ts";
import type { NoRepair, Repair } from "../engine/diagnosis/repair.ts";
import { platformOf, siteOf } from "../engine/diagnosis/site-of.ts";
import type { IdleHealing } from "../engine/diagnosis/advice/idle-healing.ts";
import { hasTwoVoters } from "../platforms/site.ts";
import type { TextLayout } from "./error-text.ts";
import { fitted, hanging } from "./wrap.ts";
import { quorateText } from "../base/errors/instructions.ts";

/** A clause that follows "can". */
function actionText(repair: Repair): string {
  switch (repair.kind) {
    case "start":
      return `start ${namesText(repair.members)}`;
    case "rebuild":
      return `rebuild ${repair.member} from the others`;
    case "own-data":
      return `give the data of ${repair.member} to the user that runs etcd, and start it`;
    case "promote":
      return `promote ${repair.member} to a voter`;
    case "remove":
      return `remove ${namesText(repair.members)} from the member list`;
    case "renew":
      return "renew the certificates";
    case "recover":
      return "recover the cluster from what is left of its data";
    case "restore":
      return "restore a backup";
    case "recover-space":
      return repair.keepsHistory ? "disarm the alarm" : "compact, defragment and disarm the alarm";
    case "shrink":
      if (repair.keep === undefined) return "defragment";
      return repair.defragments ? "compact and defragment" : "compact";
  }
}

/** The line below doctor's answer. */
export function offerLines(repair: Repair | NoRepair, evidence: ClusterEvidence, layout: TextLayout): string[] {
  const text = offerText(repair, evidence);
  return text === undefined ? [] : hanging(`  ${layout.style.dim("fix".padEnd(10))}`, text, layout.width);
}

function offerText(repair: Repair | NoRepair, evidence: ClusterEvidence): string | undefined {
  if (repair.kind === "none" && repair.obstacle !== undefined)
    return `not yet, since the plan to ${repair.obstacle.repair} is refused with ${repair.obstacle.code}: ${repair.obstacle.message}`.replaceAll(
      /\s+/g,
      " ",
    );
  if (repair.kind === "none")
    return repair.reason === "no-hosts" && evidence.access.sudo === "needs"
      ? `${fixText(evidence)} also reads this member's files, and makes the repairs that need root`
      : undefined;
  // The finding's own step is the same repair.
  if (repair.finding.commands[0]?.slice(0, 2).includes("quorate") === true) return undefined;
  const pausesOneOfTwo = repair.kind === "recover-space" && hasTwoVoters(siteOf(evidence));
  const needsDowntime = pausesOneOfTwo || (repair.kind === "shrink" && repair.needsDowntime);
  return `${fixText(evidence, ...(needsDowntime ? ["--accept-downtime"] : []))} can ${actionText(repair)}`;
}

function fixText({ access }: ClusterEvidence, ...flags: readonly string[]): string {
  // Unlike the diagnosis, the repair needs root wherever the member's host does.
  return quorateText({ ...invocationIn(access), sudo: access.sudo && "had" }, "doctor", "--fix", ...flags);
}

/** For a cluster that should heal itself, and would not. */
export const idleHealingLines = (idle: IdleHealing | undefined, { width }: TextLayout): string[] =>
  idle === undefined ? [] : ["", ...hanging("! ", `${idle.what}: ${idle.next}`, width)];

export function repairLines(repair: Repair, { style, width }: TextLayout): string[] {
  const cautions = repair.unless.map((clause) => `! If ${clause}, do not go on: see the steps above.`);
  return ["", ...fitted([`Repair: ${actionText(repair)}.`], width).map(style.bold), ...fitted(cautions, width), ""];
}

/** @returns nothing when no fault is left */
export function noRepairLines({ reason }: NoRepair, evidence: ClusterEvidence, { width }: TextLayout): string[] {
  const texts: Record<NoRepair["reason"], string | undefined> = {
    "no-fault": undefined,
    "unknown-cause": "quorate repairs only what it knows the cause of.",
    "not-certain": "The remedy is not safe under every cause that fits, so the choice is yours: see the steps above.",
    person: "This needs a person: take the steps above, and run the same command again.",
    owner: `${platformOf(evidence).name} repairs its members in its own way: take the steps above.`,
    "no-hosts": withoutHostsText(evidence),
  };
  const text = texts[reason];
  return text === undefined ? [] : ["", ...fitted([text], width)];
}

function withoutHostsText(evidence: ClusterEvidence): string {
  if (evidence.access.sudo === "needs")
    return `quorate repairs a member only as root: take the steps above, or run ${fixText(evidence)}.`;
  if (hasRepairs(evidence.access) && evidence.members.every(({ host }) => host !== undefined))
    return "This repair needs a host that quorate does not reach: take the steps above.";
  if (hasRepairs(evidence.access))
    return "This repair needs a host that quorate does not reach: take the steps above, or name every host with --ssh.";
  return "quorate can stop and start only a unit, a container or a static pod whose host it reaches: take the steps above.";
}

/** The finding is in the diagnosis beside it, so its ID is enough. */
export const repairJson = ({ finding, ...choice }: Repair | NoRepair): object => ({ ...choice, finding: finding?.id });
