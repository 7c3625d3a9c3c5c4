import { factsAbout } from "../../observe/facts.js";
import type { OwnData } from "../../steps/own-data.js";
import type { Rule } from "../request.js";

/** No member is started: the next case reads the data first. */
export const ownDeniedData: Rule = ({ spec, diagnosis }, now) => ({
  title: "let etcd open its data",
  steps: spec.members.flatMap((member): OwnData[] => {
    const user = diagnosis?.users?.[member.name];
    if (user === undefined || factsAbout(now, member).dataDenied !== true) return [];
    const { data, dataEntries, walDir, state } = member.paths;
    const wal = walDir === undefined ? [] : [{ path: walDir }];
    const directories = [...wal, { path: data, entries: dataEntries }];
    return [{ kind: "own-data", member: member.name, user, directories, state }];
  }),
});
