import type { Connection } from "../../../cluster-file/connection.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import type { HazardCheck } from "../hazards.ts";
import { accessHazards, downMemberHazards, soundHazards } from "../hazards/upkeep.ts";
import { refuse, type Problem } from "../plan.ts";
import type { Rule } from "../request.ts";
import { fitMembers, isFull } from "../rules/reliable-members.ts";
import type { GoalKind } from "./goal.ts";

const write: Rule<Connection> = ({ spec, upkeep }, now) => {
  const [member] = fitMembers(spec, now);
  const keys = upkeep?.keys;
  if (keys === undefined || member === undefined || now.keysWritten === keys.digest) return undefined;
  return { title: `write keys from ${keys.source}`, steps: [{ kind: "write-keys", member, ...keys }] };
};

const fullHazards: HazardCheck<Connection> = ({ spec, facts }) =>
  isFull(facts)
    ? [refuse("E_FULL", undefined, "the alarm NOSPACE is raised", adviceFor(spec, { kind: "recover-space" }))]
    : [];

const shortfallHazards: HazardCheck<Connection> = ({ request }) =>
  (request.upkeep?.shortfalls ?? []).map(({ code, message, next, remedy }): Problem => ({
    code: code ?? "E_NAMESPACE",
    member: undefined,
    message,
    severity: "degraded",
    ...(remedy === undefined ? { next } : adviceFor(request.spec, remedy)),
  }));

/** Chosen keys have the values and leases of a backup or an export. */
export const keysWritten: GoalKind<"keys-written", Connection> = {
  goal: "keys-written",
  rules: [write],
  hazards: [accessHazards, soundHazards, downMemberHazards, fullHazards, shortfallHazards],
  nothingToDo: (cluster, but) => `Nothing to do: there is no key to write to ${cluster}${but}.`,
  changesNoHost: true,
};
