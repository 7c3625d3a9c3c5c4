import type { Ending } from "./ending.ts";
import { replaceData } from "./replace-data.ts";
import { whatIsLeft } from "./salvage.ts";

export const oldDatabase: Ending = {
  id: "old-database",
  texts: ["failed to find database snapshot file", "failed to recover v3 backend from snapshot"],
  cause: "the database is missing, or older than the Raft snapshot",
  remedy: "rebuild the member",
  liesIn: "damage",
  inFiles: ({ data }) => (data?.files?.damage?.part === "old-database" ? data.files.damage.detail : undefined),
  explain: ({ evidence, member }) => ({
    clause: "its database is missing, or older than its Raft snapshot",
    what: `the database of ${member.name} is missing, or older than its Raft snapshot`,
    signs: whatIsLeft(member),
    remedies: replaceData(evidence, member),
  }),
};
