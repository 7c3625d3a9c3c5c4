/** Members that each serve the data of a start without settings have lost nothing, and have no cluster to recover. */
import { byHand, quorate } from "../../base/errors/advice.js";
import { adviceFor } from "../../platforms/of-cluster.js";
import { predatesSettings } from "../members/predates-settings.js";
import { isFounder } from "../observe/founded-anew.js";
import { settingOf } from "../observe/member-start.js";
import { reachableHost } from "../observe/observation.js";
import { unclear, type Diagnosis } from "./diagnosis.js";
import type { Situation } from "./situation.js";

export function neverFormed({ spec, observation }: Situation): Diagnosis | undefined {
  const areAllAlone = spec.members.every((member) => {
    const host = reachableHost(observation, member.name);
    if (host?.data.kind !== "member" || !isFounder(observation.etcd[member.name])) return false;
    return predatesSettings(host.data.memberId, settingOf(member, host, "initial-cluster"));
  });
  if (!areAllAlone || spec.memberList?.source !== "settings") return undefined;
  return unclear("Each member serves a cluster of its own.", {
    code: "E_DATA_FORKED",
    member: undefined,
    message: "their data is from a start before their settings listed each other",
    ...adviceFor(spec, byHand`run ${quorate("doctor")}, which shows who has keys, and how to join the others`),
  });
}
