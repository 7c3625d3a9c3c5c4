import type { Ending } from "./ending.ts";
import { replaceData, unlessUnmounted } from "./replace-data.ts";

export const lostEntries: Ending = {
  id: "lost-entries",
  texts: ["tocommit(N) is out of range", "Was the raft log corrupted, truncated, or lost?"],
  cause: "the member has lost entries that it had acknowledged: its data is empty, or an older copy",
  remedy: "rebuild the member",
  leadsTo: ["data-missing"],
  liesIn: "data",
  explain: ({ evidence, member, event }) => {
    const isEmpty = event?.fields["last"] === "0";
    const lost = isEmpty ? "has started without data under its old ID" : "has lost entries that it had acknowledged";
    const replace = replaceData(evidence, member, { isEmpty });
    return {
      clause: `it ${lost}`,
      what: `${member.name} ${lost}`,
      // A message for another member has the same effect (etcd-io/etcd#17078).
      certainty: "likely",
      remedies: isEmpty ? unlessUnmounted(replace) : replace,
      prevent: "never start a member on an empty directory or an older copy of its data",
    };
  },
};
