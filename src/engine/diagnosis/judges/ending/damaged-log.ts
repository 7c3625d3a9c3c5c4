import type { Ending } from "./ending.ts";
import { replaceData } from "./replace-data.ts";
import { whatIsLeft } from "./salvage.ts";

export const damagedLog: Ending = {
  id: "damaged-log",
  texts: ["walpb: crc mismatch", "cannot use none as id"],
  cause: "the write-ahead log, or the Raft snapshot that it continues, is damaged",
  remedy: "rebuild the member; if the others have no quorum, restore the cluster from this member's database",
  liesIn: "damage",
  inFiles: ({ data }) => {
    const { part, detail } = data?.files?.damage ?? {};
    // A first start that fails leaves an empty database, and no log.
    const hasLostLog = part === "no-log" && data?.files?.database?.appliedIndex !== 0;
    return part === "log" || hasLostLog ? detail : undefined;
  },
  explain: ({ evidence, member, event }) => {
    const isMissing = event === undefined && member.data?.files?.damage?.part === "no-log";
    return {
      clause: "its data is damaged",
      what: `the write-ahead log of ${member.name} is ${isMissing ? "missing" : "damaged"}`,
      ...(isMissing && {
        certainty: "possible",
        test: "if etcd runs with --wal-dir, its log is there, and was not read",
      }),
      signs: whatIsLeft(member),
      remedies: replaceData(evidence, member),
    };
  },
};
