import { factsAbout } from "../../observe/facts.ts";
import type { Step } from "../../steps/kinds.ts";
import type { Rule } from "../request.ts";

/** The member is stopped, or its engine would start it at any time. The next case reads its data first. */
export const ownDeniedData: Rule = ({ spec, diagnosis }, now) => ({
  title: "make etcd's user the owner of the data",
  steps: spec.members.flatMap((member): Step[] => {
    const user = diagnosis?.users?.[member.name];
    const { dataDenied, process } = factsAbout(now, member);
    if (user === undefined || dataDenied !== true) return [];
    const { data, dataEntries, walDir, state } = member.paths;
    const wal = walDir === undefined ? [] : [{ path: walDir }];
    const directories = [...wal, { path: data, entries: dataEntries }];
    const own: Step = { kind: "own-data", member: member.name, user, directories, state };
    return process === "stopped" ? [own] : [{ kind: "stop-member", member: member.name, unit: member.unit }, own];
  }),
});
