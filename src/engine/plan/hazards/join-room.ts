/** A member that joins gets the whole database, on the disk that keeps its old data. */
import { memberNamed } from "../../../cluster-file/spec.js";
import { logBytes } from "../../observe/database.js";
import { reachableHost, servingIn } from "../../observe/observation.js";
import type { HazardContext } from "../hazards.js";
import type { Plan, Problem } from "../plan.js";

export function joinRoomHazards({ spec, observation, request, goal }: HazardContext, { stages }: Plan): Problem[] {
  const survivor = reachableHost(observation, request.diagnosis?.record?.survivor ?? "");
  const served = servingIn(observation.etcd).map(({ status }) => Number(status.dbSize));
  const needed = Math.max(survivor?.databaseBytes ?? 0, ...served) + logBytes;
  // A full disk of one member must not keep the survivor from serving again.
  const severity = goal === "recovered" ? "warn" : "refuse";
  return stages
    .flatMap(({ steps }) => steps)
    .flatMap((step): Problem[] => {
      if (step.kind !== "start-member" || step.joinsByLog !== true) return [];
      const { name, paths } = memberNamed(spec, step.member);
      const free = reachableHost(observation, name)?.disks[paths.data]?.freeBytes ?? needed;
      const [has, needs] = [free, needed].map((bytes) => Math.round(bytes / 2 ** 20));
      const message = `${paths.data} on ${name} has ${has} MiB free; to join, it needs ${needs} MiB beside its old data`;
      const next = "enlarge that disk, or delete what earlier repairs have kept there as *.aside-*";
      return free < needed ? [{ code: "E_NO_SPACE", member: name, message, severity, next }] : [];
    });
}
