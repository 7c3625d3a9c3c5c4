import type { Ending } from "./ending.js";
import { othersOf } from "./others.js";
import { replaceData } from "./replace-data.js";

export const dataMissing: Ending = {
  id: "data-missing",
  texts: ["has already been bootstrapped"],
  cause: "the member has had data, and its folder is empty now",
  remedy: "mount its disk, or rebuild the member",
  leadsTo: ["damaged-log"],
  // etcd makes an empty database before it finds that it is not new.
  inFiles: ({ data }) =>
    data?.files?.damage?.part === "no-log" && data.files.database?.appliedIndex === 0
      ? "there is no log, and the database is empty"
      : undefined,
  explain: ({ evidence, member, event }) => {
    const hasQuorum = othersOf(evidence, member) === "quorum";
    const byHand = hasQuorum
      ? replaceData(evidence, member, { id: event?.fields["id"] })
      : `remove ${member.name} from the cluster, empty its folder, and add it again; that needs a quorum of the others`;
    const replace = evidence.access.kind === "cluster-file" ? "run `quorate recover`" : byHand;
    return {
      clause: "its data is missing",
      what: `the data of ${member.name} is missing`,
      ...(event === undefined && { certainty: "possible", test: "a new member that never joined has the same files" }),
      next: `if a disk is not mounted, mount it; otherwise ${replace}`,
    };
  },
};
