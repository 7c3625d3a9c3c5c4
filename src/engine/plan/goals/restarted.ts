import { byHand, quorate } from "../../../base/errors/advice.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { configIn } from "../../observe/unit-command.ts";
import { restartMember, type RestartMember } from "../../steps/restart-member.ts";
import { everyone, type MemberSpec } from "../../../cluster-file/spec.ts";
import { drifted, pendingChanges } from "../../observe/drift.ts";
import { factsAbout, type Facts } from "../../observe/facts.ts";
import { reachableHost } from "../../observe/observation.ts";
import { accessHazards } from "../hazards/upkeep.ts";
import type { HazardCheck } from "../hazards.ts";
import { misplacedHazards } from "../hazards/misplaced.ts";
import { elsewhere, occupiedHazards, unitHazards } from "../hazards/places.ts";
import type { Problem } from "../plan.ts";
import type { PlanRequest, Rule } from "../request.ts";
import { transferFirst, leaderLast } from "../rules/reliable-members.ts";
import { isBehind, restartOf } from "../rules/roll.ts";
import { inPhase } from "../trust-phase.ts";
import type { GoalKind } from "./goal.ts";
import { foldersOf } from "../../observe/member-start.ts";

/** The members that are to be restarted, and have not been in this run. */
const openIn = ({ spec, only }: PlanRequest, { found }: Facts): readonly MemberSpec[] =>
  spec.members.filter(({ name }) => only?.includes(name) !== false && found?.restarted?.includes(name) !== true);

function stepFor(request: PlanRequest, now: Facts, member: MemberSpec): RestartMember {
  const { config, version } = factsAbout(now, member);
  return { ...restartOf(request, now, member, "with its present settings"), file: undefined, config, version };
}

/** One member at a time, the leader last. While one is not healthy, only that one may be restarted. */
const restart: Rule = (request, now) => {
  const open = openIn(request, now);
  const steps = leaderLast(now, open).map((member) => stepFor(request, now, member));
  const next = steps.find((step) => restartMember.guard?.(step, now) === undefined);
  if (next === undefined) return undefined;
  const transfer = transferFirst(
    everyone(request.spec),
    now,
    next.member,
    "before it is restarted",
    (one) => !open.includes(one),
  );
  return transfer ?? { title: `restart ${next.member}`, steps: [next] };
};

/** Only a member that runs is restarted, and only if the unit on its host is the one that it runs with. */
export const asItIs: HazardCheck = (context) =>
  openIn(context.request, context.facts).flatMap((member): Problem[] => {
    const { request, facts, observation } = context;
    const { name, paths } = member;
    const { process, config, unit, adopted } = factsAbout(facts, member);
    const host = reachableHost(observation, name);
    const text = host?.texts[paths.unit] ?? "";
    const [data, wal] = foldersOf(member, host);
    const hasFoldersOfFile = data === paths.data && wal === paths.walDir;
    // A held unit would not start the member again.
    const isHeld = factsAbout(facts, member).move?.unfinished !== undefined;
    const moved = hasFoldersOfFile || isHeld ? elsewhere(context, member, factsAbout(facts, member)) : [];
    if (moved.length > 0) return moved;
    const isEdited = config === drifted || (host !== undefined && pendingChanges(host, context.version).length > 0);
    const isSameUnit = adopted === undefined ? configIn(text) === config : adopted.unit === unit;
    const isSame = config !== "" && isSameUnit && unit !== "incomplete" && !isEdited;
    if (process === "up" && isSame && !isBehind(inPhase(request, facts), facts, member)) return [];
    const [code, severity, what] =
      process !== "up"
        ? (["E_NOT_SERVING", "refuse", process === "unknown" ? "is not known to run" : "does not run"] as const)
        : isSame
          ? (["E_NOT_AS_WANTED", "warn", "keeps its settings and version, and the cluster file has others"] as const)
          : (["E_NOT_AS_WANTED", "refuse", "runs with another unit than the one on its host"] as const);
    return [
      {
        code,
        member: name,
        message: `${name} ${what}`,
        severity,
        ...adviceFor(context.spec, byHand`run ${quorate("up")}`),
      },
    ];
  });

/** Members have been restarted with the unit and settings that they had. */
export const restarted: GoalKind<"restarted"> = {
  goal: "restarted",
  provesVoters: "always",
  rules: [restart],
  hazards: [unitHazards, occupiedHazards, accessHazards, misplacedHazards, asItIs],
  unmetGoals: (request, after, begun) =>
    openIn(request, after).flatMap((member): Problem[] => {
      const refusal = restartMember.guard?.(stepFor(request, after, member), after);
      return refusal ? [{ ...refusal, member: member.name, severity: begun ? "degraded" : "refuse" }] : [];
    }),
  needsHost: () => true,
  nothingToDo: (cluster) => `Nothing to do: no member of ${cluster} is to be restarted.`,
};
