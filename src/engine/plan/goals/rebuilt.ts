import { byHand, quorate } from "../../../base/errors/advice.js";
import { hasClusterFile } from "../../../cluster-file/connection.js";
import { adviceFor } from "../../../platforms/of-cluster.js";
import { closedHazards, ownerHazards, placeHazards, unitHazards } from "../hazards/places.js";
import { accessHazards, rebuildHazards } from "../hazards/upkeep.js";
import { writeLimitHazards } from "../hazards/write-limits.js";
import { sharedFileHazards } from "../hazards/shared-files.js";
import { disarmCorrupt } from "../rules/disarm.js";
import { join } from "../rules/add-members.js";
import { mark } from "../rules/mark.js";
import { prepare } from "../rules/prepare.js";
import { removeCorruptMember, ofRebuilt, setAside } from "../rules/rebuild.js";
import { startRest } from "../rules/start.js";
import { noUpkeep } from "../upkeep.js";
import type { GoalKind } from "./goal.js";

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
