/** Members that each serve the data of a start without settings have lost nothing, and have no cluster to recover. */
import { byHand, quorate } from "../../base/errors/advice.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import { predatesSettings } from "../members/predates-settings.ts";
import { isFounder } from "../observe/founded-anew.ts";
import { settingOf } from "../observe/member-start.ts";
import { reachableHost } from "../observe/observation.ts";
import { unclear, type Diagnosis } from "./diagnosis.ts";
import type { Situation } from "./situation.ts";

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
