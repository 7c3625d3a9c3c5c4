import { adviceWord } from "../../../../base/errors/advice.js";
import type { Ended, Ending } from "./ending.js";
import { flagsForOthers, joinStep } from "./replace-data.js";

export const memberRemoved: Ending = {
  id: "member-removed",
  texts: ["the member has been permanently removed from the cluster"],
  cause: "its data has the ID of a member that was removed",
  remedy: "move the data aside, and add the member anew",
  inFiles: ({ data }) => (data?.files?.isRemoved === true ? "its own ID is among the removed ones" : undefined),
  explain: (ended) => ({
    clause: "it was removed from the cluster",
    what: `${ended.member.name} was removed from the cluster, and its data cannot join again`,
    next: comeBack(ended),
    restoreIsUseless: true,
  }),
};

function comeBack({ evidence, member }: Ended): string {
  const { name, settings } = member;
  if (evidence.access.kind === "cluster-file")
    return `run \`quorate up --move-aside ${adviceWord(name)}\`, which keeps its data and adds it anew`;
  const flags = flagsForOthers(evidence, member);
  const peerUrls = settings?.["initial-advertise-peer-urls"];
  const isAdded = evidence.listed?.some((one) => one.peerUrls.some((url) => peerUrls?.split(",").includes(url)));
  if (isAdded === true) return "move its data aside, and start it with --initial-cluster-state=existing";
  const isKnown = flags !== undefined && peerUrls !== undefined;
  const join = isKnown ? joinStep(name, peerUrls, flags) : "move its data aside, and add it as a new member";
  return `if it is still wanted, ${join}`;
}
