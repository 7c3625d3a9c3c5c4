import { byHand, quorate } from "../../../base/errors/advice.ts";
import { hasClusterFile } from "../../../cluster-file/connection.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { closedHazards, ownerHazards, placeHazards, unitHazards } from "../hazards/places.ts";
import { accessHazards, rebuildHazards } from "../hazards/upkeep.ts";
import { writeLimitHazards } from "../hazards/write-limits.ts";
import { sharedFileHazards } from "../hazards/shared-files.ts";
import { disarmCorrupt } from "../rules/disarm.ts";
import { join } from "../rules/add-members.ts";
import { mark } from "../rules/mark.ts";
import { prepare } from "../rules/prepare.ts";
import { removeCorruptMember, ofRebuilt, setAside } from "../rules/rebuild.ts";
import { startRest } from "../rules/start.ts";
import { noUpkeep } from "../upkeep.ts";
import type { GoalKind } from "./goal.ts";

/** The data of one member is replaced by a copy of the others' data. */
export const rebuilt: GoalKind<"rebuilt"> = {
  goal: "rebuilt",
  provesVoters: "always",
  rules: [removeCorruptMember, disarmCorrupt, ...[setAside, prepare, startRest, join, mark].map(ofRebuilt)],
  hazards: [
    unitHazards,
    accessHazards,
    placeHazards,
    ownerHazards,
    closedHazards,
    sharedFileHazards,
    writeLimitHazards,
    rebuildHazards,
  ],
  unmetGoals({ spec, upkeep = noUpkeep }, { members }, begun) {
    const { rebuild } = upkeep;
    const { listed, learner } = members[rebuild] ?? { listed: "unknown", learner: false };
    if (!learner && (listed === "started" || listed === "unknown")) return [];
    const message = `${rebuild} is not a voter again yet`;
    const severity = begun ? "degraded" : "refuse";
    const advice = adviceFor(spec, byHand`run ${quorate(hasClusterFile(spec) ? "up" : "recover")}`);
    return [{ code: "E_NOT_JOINED", member: rebuild, message, severity, ...advice }];
  },
  needsHost: ({ upkeep }, member) => member === upkeep?.rebuild,
  nothingToDo: () => "Nothing to do: the member has the data that the others have.",
};
