import { authHazards, deniedHazards } from "../hazards/auth.js";
import { changeHazards, dataHazards } from "../hazards/data.js";
import { replacementHazards } from "../hazards/expiry.js";
import { foundingHazards } from "../hazards/founding.js";
import { hostWhitelistHazards } from "../hazards/host-whitelist.js";
import { keyAlgorithmHazards } from "../hazards/key-algorithm.js";
import { lockedOutHazards } from "../hazards/locked-out.js";
import { machineHazards } from "../hazards/machine.js";
import { membershipHazards, removedHazards, unlistedHazards } from "../hazards/membership.js";
import { networkHazards } from "../hazards/network.js";
import { dueHazards } from "../hazards/own-certificate.js";
import { pendingHazards, replacedHazards } from "../hazards/replaced.js";
import { closedHazards, ownerHazards, unitHazards } from "../hazards/places.js";
import { formHazards, reachHazards } from "../hazards/reach.js";
import { settingsHazards } from "../etcd-settings.js";
import { circleHazards, hostKindHazards, nameHazards } from "../hazards/swapped.js";
import { clientHazards, foreignListLeft, tlsHazards, tlsOffHazards, trustHazards } from "../hazards/trust.js";
import { writeLimitHazards } from "../hazards/write-limits.js";
import { sharedFileHazards } from "../hazards/shared-files.js";
import { auth } from "../rules/auth.js";
import { adoptCa, forgetCa, proveTrust } from "../rules/change-ca.js";
import { moveForeignData } from "../rules/move-foreign-data.js";
import { moveStoppedData } from "../rules/move-data.js";
import { endDowngrade, downgrade } from "../rules/downgrade.js";
import { join } from "../rules/add-members.js";
import { removeLostMembers, forget, removeFormerMembers, retire, stopLeftAlone } from "../rules/remove-members.js";
import { checkV2Store, compareAgain, compareMembers } from "../rules/check-before-3.6.js";
import { mark } from "../rules/mark.js";
import { prepareInTurn } from "../rules/replace-certificates.js";
import { readdress } from "../rules/update-addresses.js";
import { listFirst, listNext } from "../rules/revoke.js";
import { stopStranded } from "../rules/replace-expired-ca.js";
import { roll } from "../rules/roll.js";
import { saveFirst } from "../rules/save-first.js";
import { startFirst, startRest } from "../rules/start.js";
import { unmetGoals } from "../unmet-goals.js";
import { crashLoopingMembers } from "../crash-looping.js";
import type { GoalKind } from "./goal.js";
import { isPaused } from "../../observe/clients/client-facts.js";
import { resumeApiServers, updateClients, updateConfigMap } from "../clients/client-stages.js";
import { forClients, unfitClientHazards, unsignedClientHazards } from "../clients/with-clients.js";
import { forgetEndedStops } from "../rules/stop-records.js";
import { unenforcedCrl } from "../unenforced-crl.js";

/** The cluster runs as the file says. */
export const running: GoalKind<"running"> = {
  goal: "running",
  provesVoters: "always",
  rules: [
    moveForeignData,
    proveTrust,
    adoptCa,
    compareMembers,
    checkV2Store,
    listFirst,
    prepareInTurn,
    listNext,
    stopStranded,
    moveStoppedData,
    startFirst,
    startRest,
    mark,
    removeLostMembers,
    removeFormerMembers,
    stopLeftAlone,
    retire,
    forget,
    join,
    forgetEndedStops,
    readdress,
    endDowngrade,
    saveFirst,
    downgrade,
    compareAgain,
    roll,
    forgetCa,
    auth,
  ],
  hazards: [
    unitHazards,
    reachHazards,
    formHazards,
    machineHazards,
    networkHazards,
    dataHazards,
    ownerHazards,
    closedHazards,
    sharedFileHazards,
    membershipHazards,
    removedHazards,
    unlistedHazards,
    nameHazards,
    circleHazards,
    hostKindHazards,
    changeHazards,
    replacedHazards,
    pendingHazards,
    trustHazards,
    dueHazards,
    replacementHazards,
    lockedOutHazards,
    tlsOffHazards,
    clientHazards,
    tlsHazards,
    settingsHazards,
    hostWhitelistHazards,
    keyAlgorithmHazards,
    writeLimitHazards,
    deniedHazards,
    authHazards,
    foundingHazards,
    unfitClientHazards,
    unsignedClientHazards,
  ],
  clients: {
    guardsStages: true,
    rules: [
      updateClients("everything", isPaused),
      resumeApiServers,
      updateClients("everything"),
      updateConfigMap("everything"),
    ].map(forClients),
    updates: "everything",
  },
  unmetGoals,
  unmended: (spec, observation, plan) => [
    ...crashLoopingMembers(spec, observation, plan),
    ...foreignListLeft(spec, observation, plan),
    ...unenforcedCrl(spec, observation, plan),
  ],
  nothingToDo: (cluster, but) => `Nothing to do: ${cluster} is as the file says${but}.`,
  fulfilsFile: true,
};
