/** What has to be resolved before any case can be diagnosed. */
import { everyone, memberNamed } from "../../cluster-file/spec.ts";
import { adviceWord, byHand, quorate, withBlank } from "../../base/errors/advice.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import {
  hasIdsOfSettings,
  isFounder,
  mayBeFoundedAnew,
  replacedData,
  replacedDataStep,
} from "../observe/founded-anew.ts";
import { missingDisk } from "../observe/marked-disks.ts";
import { lacksStartableData, notMovedYet } from "../observe/not-moved-yet.ts";
import { reachableHost } from "../observe/observation.ts";
import type { Objection } from "./diagnosis.ts";
import type { Situation } from "./situation.ts";

export function obstacles(situation: Situation): Objection[] {
  const { spec, facts, observation } = situation;
  const all = { member: undefined };
  if (Object.values(facts.members).some(({ restore }) => restore !== undefined))
    return [
      {
        ...all,
        code: "E_UNFINISHED",
        message: "a restore is unfinished",
        ...adviceFor(spec, byHand`run ${quorate("restore")}, which continues it`),
      },
    ];
  if (facts.formed === "no")
    return [{ ...all, code: "E_NO_SURVIVOR", message: "neither a host nor this machine has a record of the cluster" }];
  if (Object.values(observation.etcd).some(({ state }) => state === "not-asked")) {
    const message = "this machine has no client certificate, so it cannot ask whether the members serve";
    return [
      {
        ...all,
        code: "E_MAY_SERVE",
        message,
        ...adviceFor(spec, byHand`run ${withBlank(quorate("state", "import", "FILE"))} first`),
      },
    ];
  }
  return everyone(spec).flatMap(({ name, paths }) => (facts.members[name] ? onHost(situation, name, paths.data) : []));
}

function onHost({ spec, facts, observation, options }: Situation, member: string, path: string): Objection[] {
  const host = reachableHost(observation, member);
  if (host === undefined) return [];
  const now = facts.members[member];
  const isGivenUp = options.replaceData?.includes(member) === true;
  if (now?.move !== undefined && !(isGivenUp && lacksStartableData(now)))
    return [notMovedYet(spec, memberNamed(spec, member), now.move)];
  const why = replacedData(spec, observation, member);
  if (why !== undefined) {
    const message = `${member} does not serve the data that it had: ${why}`;
    return [{ code: "E_DATA_LOST", member, message, ...replacedDataStep(spec, member) }];
  }
  const { data } = host;
  const { occupied } = now ?? {};
  if (data.kind === "denied") return [{ code: "E_PERMISSION", member, message: `${data.path} cannot be read` }];
  const isEmpty = data.kind === "absent" || data.kind === "empty";
  if (isGivenUp && (occupied !== true || isEmpty)) return [];
  const serves = observation.etcd[member]?.state === "serving";
  if (!serves && mayBeFoundedAnew(spec, observation, memberNamed(spec, member))) return [];
  // The survey reads such data, and shows what is in it.
  if (hasIdsOfSettings(spec, observation, memberNamed(spec, member), facts.formed)) return [];
  if (isFounder(observation.etcd[member])) return [];
  const givingUp = `add --replace-data ${adviceWord(member)}`;
  const isOther =
    data.kind === "member"
      ? data.clusterId !== facts.formed
      : data.kind === "foreign" && !data.found.includes("member");
  if (occupied === true || isOther) {
    const next = `check the host and the paths in the cluster file${occupied ? "" : `; to move it aside, ${givingUp}`}`;
    return [
      {
        code: "E_DATA_FOREIGN",
        member,
        message: `what is in ${path} on ${member} does not belong to this cluster`,
        next,
      },
    ];
  }
  const before = missingDisk(memberNamed(spec, member), host);
  if (data.kind === "member" || before === undefined) return [];
  const message = `the data of ${member} was on a disk at ${before}, which is not mounted`;
  return [{ code: "E_DATA_LOST", member, message, next: `mount it; if it is gone for good, ${givingUp}` }];
}
