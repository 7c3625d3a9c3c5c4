import { authHazards, deniedHazards } from "../hazards/auth.ts";
import { changeHazards, dataHazards } from "../hazards/data.ts";
import { replacementHazards } from "../hazards/expiry.ts";
import { foundingHazards } from "../hazards/founding.ts";
import { hostWhitelistHazards } from "../hazards/host-whitelist.ts";
import { keyAlgorithmHazards } from "../hazards/key-algorithm.ts";
import { lockedOutHazards } from "../hazards/locked-out.ts";
import { machineHazards } from "../hazards/machine.ts";
import { membershipHazards, removedHazards, unlistedHazards } from "../hazards/membership.ts";
import { networkHazards } from "../hazards/network.ts";
import { dueHazards } from "../hazards/own-certificate.ts";
import { pendingHazards, replacedHazards } from "../hazards/replaced.ts";
import { closedHazards, ownerHazards, unitHazards } from "../hazards/places.ts";
import { formHazards, reachHazards } from "../hazards/reach.ts";
import { settingsHazards } from "../etcd-settings.ts";
import { circleHazards, hostKindHazards, nameHazards } from "../hazards/swapped.ts";
import { clientHazards, foreignListLeft, tlsHazards, tlsOffHazards, trustHazards } from "../hazards/trust.ts";
import { writeLimitHazards } from "../hazards/write-limits.ts";
import { sharedFileHazards } from "../hazards/shared-files.ts";
import { auth } from "../rules/auth.ts";
import { adoptCa, forgetCa, proveTrust } from "../rules/change-ca.ts";
import { moveForeignData } from "../rules/move-foreign-data.ts";
import { moveStoppedData } from "../rules/move-data.ts";
import { endDowngrade, downgrade } from "../rules/downgrade.ts";
import { join } from "../rules/add-members.ts";
import { removeLostMembers, forget, removeFormerMembers, retire, stopLeftAlone } from "../rules/remove-members.ts";
import { checkV2Store, compareAgain, compareMembers } from "../rules/check-before-3.6.ts";
import { mark } from "../rules/mark.ts";
import { prepareInTurn } from "../rules/replace-certificates.ts";
import { readdress } from "../rules/update-addresses.ts";
import { listFirst, listNext } from "../rules/revoke.ts";
import { stopStranded } from "../rules/replace-expired-ca.ts";
import { roll } from "../rules/roll.ts";
import { saveFirst } from "../rules/save-first.ts";
import { startFirst, startRest } from "../rules/start.ts";
import { unmetGoals } from "../unmet-goals.ts";
import { crashLoopingMembers } from "../crash-looping.ts";
import type { GoalKind } from "./goal.ts";
import { isPaused } from "../../observe/clients/client-facts.ts";
import { resumeApiServers, updateClients, updateConfigMap } from "../clients/client-stages.ts";
import { forClients, unfitClientHazards, unsignedClientHazards } from "../clients/with-clients.ts";
import { forgetEndedStops } from "../rules/stop-records.ts";
import { unenforcedCrl } from "../unenforced-crl.ts";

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
