import { byHand, quorate, repeating } from "../../../base/errors/advice.ts";
import { isCut, roleFor } from "../../../cluster-file/drill.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { factsAbout } from "../../observe/facts.ts";
import { formatQuorum, isVoter, quorum } from "../../observe/quorum.ts";
import type { HazardCheck } from "../hazards.ts";
import { occupiedHazards, unitHazards } from "../hazards/places.ts";
import { accessHazards } from "../hazards/upkeep.ts";
import { refuse } from "../plan.ts";
import { inflictFault, loseMember, victimOf } from "../rules/drill.ts";
import { isFit, isFull } from "../rules/reliable-members.ts";
import type { GoalKind } from "./goal.ts";
import { asItIs } from "./restarted.ts";

/** The drill's fault must be the only one. No option overrides this: a drill can always wait. */
export const onlyFault: HazardCheck = ({ spec, facts }) => {
  const needed = Object.entries(facts.members).filter(([, one]) => isVoter(one) || one.membership === "desired");
  const unfit = needed.find(([name]) => !isFit(facts, name))?.[0];
  if (unfit !== undefined) {
    const message = `${unfit} is not a voter that serves, has caught up and is connected; a drill needs all members`;
    return [
      refuse(
        "E_NO_SPARE",
        unfit,
        message,
        adviceFor(spec, repeating`run ${quorate("up")}, and then the same command again`),
      ),
    ];
  }
  if (quorum(facts).spare < 1) {
    const message = `a drill needs a voter to spare: ${formatQuorum(quorum(facts))}`;
    return [refuse("E_NO_SPARE", undefined, message, "add members until there are at least three")];
  }
  if (facts.alarms.length === 0 && !isFull(facts)) return [];
  return [refuse("E_DRILL", undefined, "the cluster has an alarm or a full database, so clients cannot write")];
};

/** A member is killed only if its host has all that it needs to start as it runs now. */
const comesBack: HazardCheck = (context) => {
  const { request, facts } = context;
  const victim = victimOf(request, facts);
  const { fault } = request;
  if (victim === undefined || fault === "transfer-leadership" || fault === "freeze-leader" || isCut(fault)) return [];
  const { trust, releases, version, adopted, data } = factsAbout(facts, victim);
  const problems = asItIs({ ...context, request: { ...request, only: [victim.name] } });
  if (problems.some(({ severity }) => severity === "refuse")) return problems;
  const hasTrust = request.spec.tls === undefined || !["none", "wrong", "outdated"].includes(trust);
  const own = adopted === undefined ? { certificates: hasTrust, binaries: releases[version] === "sealed" } : {};
  const unfit = Object.entries({ "data files": data === "ours", ...own }).find(([, fits]) => !fits)?.[0];
  if (unfit === undefined) return problems;
  const message = `${victim.name} might not start again: the ${unfit} on its host are missing or not as expected`;
  return [refuse("E_DRILL", victim.name, message, adviceFor(request.spec, byHand`see ${quorate("plan")}`))];
};

/** Healing replaces a host only by a spare of the cluster file. */
export const hasSpare: HazardCheck = ({ spec, request }) => {
  if (request.fault !== "lose-host" || (spec.heal?.spares.length ?? 0) > 0) return [];
  const next = "name a host under `heal.spares` in a cluster file with `hosts: ssh`, or choose lose-data";
  return [refuse("E_DRILL_PLACE", undefined, "no spare could take the place of the lost host", next)];
};

/** One member has had one fault. It serves again, or after a loss is left to healing. */
export const drilled: GoalKind<"drilled"> = {
  goal: "drilled",
  provesVoters: "always",
  rules: [inflictFault, loseMember],
  hazards: [unitHazards, occupiedHazards, accessHazards, onlyFault, comesBack, hasSpare],
  unmetGoals(request, _after, begun) {
    const message =
      request.only === undefined
        ? "the cluster file names no leader, or no follower"
        : `${request.only.join()} is not a ${roleFor(request.fault)}, which this fault needs`;
    return begun ? [] : [refuse("E_DRILL", undefined, message)];
  },
  needsHost: () => true,
  nothingToDo: (cluster) => `Nothing to do: no member of ${cluster} is to get a fault.`,
};
