import type { Ending } from "./ending.ts";
import { replaceData } from "./replace-data.ts";
import { whatIsLeft } from "./salvage.ts";

export const damagedDatabase: Ending = {
  id: "damaged-database",
  texts: ["failed to get all reachable pages", "invalid database", "Page expected to be", "SIGBUS"],
  cause: "pages of the database file are damaged or cut off, as after a loss of power",
  remedy: "rebuild the member, and check the disk's write cache",
  liesIn: "damage",
  inFiles: ({ data }) => (data?.files?.damage?.part === "database" ? data.files.damage.detail : undefined),
  explain: ({ evidence, member, event }) => {
    // etcd maps the file into memory, so a disk that fails a read gives the same signal as a file that is cut.
    const isOnlySignal = event?.text.includes("SIGBUS") === true && member.data?.files?.damage === undefined;
    return {
      clause: "its data is damaged",
      what: `the database of ${member.name} is damaged`,
      certainty: isOnlySignal ? "likely" : "certain",
      signs: whatIsLeft(member),
      remedies: replaceData(evidence, member),
      prevent: "check the disk, and that its write cache survives a loss of power",
    };
  },
};
