import { byHand, onlyIf } from "../../../../base/errors/advice.ts";
import type { Ended, Ending, Reason } from "./ending.ts";
import { listedSetting, listedSigns } from "./initial-cluster.ts";
import { initialMembers } from "../../../../cluster-file/flags/initial-cluster.ts";

/** etcd takes all entries with one name for the URLs of one member, and names those that this one does not advertise. */
const isNameShared = ({ member }: Ended, missing: string): boolean =>
  [missing, member.settings?.["initial-cluster"] ?? ""].some((entries) => {
    const [first, ...others] = initialMembers(entries);
    return first !== undefined && first.peerUrls.length > 1 && others.length === 0;
  });

const sharedName = ({ member, start }: Ended): Reason => ({
  clause: "several members have one name",
  what: `the initial-cluster of ${member.name} has one name for several URLs, as when members share a name`,
  certainty: "likely",
  remedies: [
    byHand`give each member a name of its own, and all of them the same initial-cluster with each name once`,
    onlyIf("all those URLs are this member's", byHand`put them all in its initial-advertise-peer-urls instead`),
    start,
  ],
  restoreIsUseless: true,
});

export const peerUrlMismatch: Ending = {
  id: "peer-url-mismatch",
  texts: ["resolved urls", "but missing from --initial-advertise-peer-urls", "no match found for existing member"],
  cause: "a peer URL differs between `initial-advertise-peer-urls`, `initial-cluster` and the member list",
  remedy: "use one address in all of them",
  leadsTo: ["data-missing"],
  explain: (ended) => {
    const { member, event, start } = ended;
    const { own = "", inCluster = "", isOwn = "" } = event?.fields ?? {};
    if (isNameShared(ended, inCluster)) return sharedName(ended);
    if (own !== "" || isOwn !== "")
      return {
        clause: "its peer URL is not the one in its initial-cluster",
        what:
          own === ""
            ? `${member.name} advertises a peer URL that its initial-cluster does not have`
            : `${member.name} advertises ${own}, and its initial-cluster has ${inCluster}`,
        remedies: [
          {
            kind: "change-settings",
            members: [member.name],
            change: "use the same URL in --initial-advertise-peer-urls and --initial-cluster",
          },
          start,
        ],
        restoreIsUseless: true,
      };
    const setting = listedSetting(ended);
    return {
      clause: "its initial-cluster has other peer URLs than the member list",
      what: `the initial-cluster of ${member.name} has other peer URLs than the member list`,
      quote: "error validating peerURLs",
      signs: listedSigns(ended),
      remedies: [
        setting === undefined || ended.evidence.access.kind === "cluster-file"
          ? byHand`use the listed URLs, or correct the list with etcdctl member update`
          : setting,
        start,
      ],
      restoreIsUseless: true,
    };
  },
};
