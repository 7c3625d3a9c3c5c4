import { basename, join } from "node:path";
import { adviceWord, byHand, quorate } from "../../../base/errors/advice.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { reachableHost } from "../../observe/observation.ts";
import { releasePath } from "../../observe/question.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { compareVersions, lineOf } from "../../../base/versions/versions.ts";
import type { HazardCheck } from "../hazards.ts";
import type { Problem } from "../plan.ts";

/**
 * Binaries that were replaced without quorate, for example by a package upgrade: going back to the earlier version
 * would be a downgrade that the operator has not asked for.
 */
export const replacedHazards: HazardCheck = ({ spec, request, observation, facts, version }) => {
  const { from, versionGiven } = request;
  if (from === undefined || versionGiven === true || facts.downgrade === lineOf(version)) return [];
  const runs = ({ name }: MemberSpec): string => facts.members[name]?.version ?? "";
  const replaced = spec.members.filter((member) => {
    const running = runs(member);
    // An unknown version counts as older than any.
    if (running === from || compareVersions(running, version) <= 0) return false;
    const executable = reachableHost(observation, member.name)?.service.executable?.replace(deleted, "");
    // Only the end of the path is compared, since a parent folder may be a link.
    return executable?.endsWith(join("/", basename(releasePath(member, running)), "etcd")) === false;
  });
  const [first] = replaced;
  if (first === undefined) return [];
  const running = runs(first);
  const names = replaced.flatMap((member) => (runs(member) === running ? [member.name] : [])).join(", ");
  const message = `etcd ${running} runs on ${names}, where quorate did not install it; before, the cluster ran ${from}`;
  const advice = adviceFor(
    spec,
    byHand`to keep ${running}, write \`version: ${running}\` under \`etcd\` in the file and run ${quorate("up")}; to go back, run ${quorate("upgrade", "--to", version)}`,
  );
  return [{ code: "E_VERSION_REPLACED", member: undefined, message, severity: "refuse", ...advice }];
};

/** The same before an adopted member's next start. Binaries that quorate installed itself are reinstalled. */
export const pendingHazards: HazardCheck = ({ spec, facts, observation }) =>
  spec.members.flatMap(({ name }): Problem[] => {
    const { adopted, version = "" } = facts.members[name] ?? {};
    const executable = reachableHost(observation, name)?.service.executable ?? "";
    if (adopted === undefined || version === "" || !executable.endsWith(deleted)) return [];
    const path = executable.slice(0, -deleted.length);
    const message = `${name} runs etcd ${version}, and ${path} has been replaced since: its next start may run another version`;
    const advice = adviceFor(
      spec,
      byHand`run \`${adviceWord(path)} --version\` on its host to see the installed version; to use that version, write it as \`version\` under \`etcd\` in the file and run ${quorate("up")}; to stay on ${version}, install it there again`,
    );
    return [{ code: "E_VERSION_REPLACED", member: name, message, severity: "warn", ...advice }];
  });

/** Suffix that the kernel adds to the path of a deleted executable. */
const deleted = " (deleted)";
