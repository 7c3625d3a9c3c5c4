/** A unit still has the drop-in by which a repair keeps it from starting. */
import { byHand, command, onlyIf, quorate } from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import { hasRepairs } from "../evidence/access.ts";
import type { ClusterEvidence, MemberEvidence } from "../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../finding.ts";
import { triageOf } from "../members/wreck-in-evidence.ts";
import { absence, effectIn } from "./of-observed.ts";

export const heldByRepair: Judge = {
  id: "held-by-repair",
  texts: ["zz-quorate-hold.conf"],
  cause: "a repair has stopped the member and has not started it again, so its drop-in keeps the unit from starting",
  remedy: "run the repair again, which removes the drop-in",
  isCertain: true,
  restoreIsUseless: true,
  judge: (evidence) => evidence.members.flatMap((member) => findingOf(member, evidence) ?? []),
};

function findingOf({ name, host }: MemberEvidence, evidence: ClusterEvidence): Found | undefined {
  const supervisor = host?.state === "reached" ? host.supervisor : undefined;
  if (supervisor?.hold === undefined) return undefined;
  const removal = byHand`on the host of ${name}, run ${command("rm", supervisor.hold)} and ${command("systemctl", "daemon-reload")}`;
  const common = {
    members: [name],
    certainty: "certain",
    evidence: [`host of ${name}: ${supervisor.hold}`],
    restoreIsUseless: true,
  } as const;
  if (supervisor.state === "running" || supervisor.state === "starting")
    return {
      ...common,
      symptom: `${name} would not start again`,
      impact: "risk",
      breaksRestart: true,
      what: `${name} runs, and a repair has left a drop-in that keeps its unit from starting`,
      remedies: [onlyIf("no repair runs any more", removal)],
    };
  const what = `a repair has stopped ${name}, and its drop-in keeps the unit from starting`;
  // The finding about that repair says how it goes on.
  if (evidence.unfinished?.restore !== undefined || evidence.unfinished?.recovery !== undefined)
    return {
      ...common,
      ...effectIn(evidence),
      impact: "note",
      what,
      remedies: [byHand`finish or undo that repair, which removes the drop-in`],
    };
  return {
    ...common,
    ...effectIn(evidence),
    what,
    explains: absence.map((id) => ({ id, members: [name] })),
    remedies: [wayOn(evidence)],
  };
}

/** `doctor --fix` takes it up too, as the second run of a killed repair. One that still runs is kept by its lock. */
function wayOn(evidence: ClusterEvidence): Remedy {
  const goesOn =
    hasRepairs(evidence.access) && ["start", "rebuild", "recover", "read"].includes(triageOf(evidence).kind);
  if (goesOn) return { kind: "recover" };
  return byHand`unless the repair still runs, run ${quorate("recover")}, which also removes the drop-in`;
}
