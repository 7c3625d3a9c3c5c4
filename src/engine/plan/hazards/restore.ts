/** What keeps a restore from building the new cluster. */
import { quorate, repeating, withFile, withoutFile } from "../../../base/errors/advice.ts";
import { withAdvice } from "../../../base/errors/advised.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { plannedClusterId } from "../../observe/facts-of.ts";
import { servingIn } from "../../observe/observation.ts";
import { latestRestore } from "../../observe/restore-record.ts";
import type { HazardCheck } from "../hazards.ts";
import { refuse, type Problem } from "../plan.ts";
import { membersAt, restorationOf } from "../restoration.ts";
import { reachHazards } from "./reach.ts";

/** The check needs every member. After it, a lost host must not keep clients from the others. */
export const everyHostHazards: HazardCheck = (context) =>
  reachHazards(context).map((problem): Problem => {
    if (restorationOf(context.request).isChecked || problem.severity === "refuse") return problem;
    const next = "a restore needs every host of the cluster file: bring this one back, or name another one there";
    return { ...withAdvice(problem, { next }), severity: "refuse" };
  });

/** The hosts record it, so a run that continues the restore ends in the same way. */
export const missingWritesHazards: HazardCheck = ({ request }) => {
  const { missing } = restorationOf(request).record;
  return missing === undefined
    ? []
    : [{ code: "E_NOT_REPLAYED", member: undefined, message: missing, severity: "degraded" }];
};

/** Another restore has begun since this one was prepared, or an interrupted one can no longer be continued. */
export const continuationHazards: HazardCheck = ({ spec, request, observation, facts }) => {
  const { record, snapshot, isChecked } = restorationOf(request);
  const latest = latestRestore(spec, observation)?.record;
  if (latest !== undefined && latest.token !== record.token && latest.number >= record.number) {
    const advice = adviceFor(
      spec,
      withFile(repeating`see ${quorate("log", "--hosts")} and ${quorate("status")} before you restore again`),
      withoutFile(repeating`see ${quorate("status")} before you restore again`),
    );
    return [refuse("E_CHANGED", undefined, `another run has begun to restore ${latest.source} meanwhile`, advice)];
  }
  if (isChecked) return [];
  const replaced = membersAt(request, facts, "replaced");
  const empty = spec.members.filter((member) => {
    const { reachable, data, staged } = facts.members[member.name] ?? {};
    return reachable === "yes" && (replaced.includes(member) ? data !== "ours" : staged !== record.token);
  });
  const isOvertaken = servingIn(observation.etcd).some(
    ({ status }) => status.clusterId !== record.clusterId && status.revision >= BigInt(record.bumpedTo),
  );
  const reasons = [
    plannedClusterId({ ...spec, token: record.token }) !== record.clusterId && "the file names other members now",
    (spec.etcd.version ?? record.version) !== record.version && `it was begun with etcd ${record.version}`,
    snapshot === undefined && empty.length > 0 && `its data is gone on ${empty.map(({ name }) => name).join(", ")}`,
    snapshot === undefined &&
      isOvertaken &&
      record.bumpedTo !== record.revision &&
      `the old cluster is beyond revision ${record.bumpedTo}`,
  ].filter((reason) => reason !== false);
  const message = `the restore of ${record.source} cannot continue: ${reasons.join("; ")}`;
  // Without the source of the first command, --anew would restore the newest backup.
  const advice = adviceFor(spec, repeating`repeat the command that began it, with --anew; all data is kept`);
  return reasons.length === 0 ? [] : [refuse("E_UNFINISHED", undefined, message, advice)];
};
