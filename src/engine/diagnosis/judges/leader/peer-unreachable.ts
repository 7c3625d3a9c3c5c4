/** Dials that do not arrive at a peer that runs. */
import { byHand, namesText } from "../../../../base/errors/advice.ts";
import type { Judge } from "../../finding.ts";
import { installedOf } from "../of-observed.ts";
import { lastingLinks, linkLine, oddOneOut, type FailedLink } from "../peers/failed-links.ts";
import { runs } from "../peers/member-state.ts";
import { lackOfQuorum, outageOf } from "../peers/outage.ts";
import { namesOf, placeOf } from "../peers/roster.ts";
import { apart } from "./apart.ts";
import { dialPeer } from "../host-commands.ts";

export const peerUnreachable: Judge = {
  id: "peer-unreachable",
  texts: ["prober detected unhealthy status", "i/o timeout", "no route to host"],
  cause: "a member runs, and dials to its peer port time out or find no route: packets are dropped",
  remedy: "open the peer port between all members, in both directions",
  restoreIsUseless: true,
  judge(evidence) {
    const links = lastingLinks(evidence, "undelivered").filter(
      ({ to, event }) => runs(to.seen, event) === true || installedOf(to.seen)?.listensForPeers === true,
    );
    const [first] = links;
    if (first === undefined) {
      const open = apart(evidence);
      const remedies = [
        byHand`check the firewalls and routes between the members, until ${dialPeer(undefined)} connects`,
      ];
      return open === undefined ? [] : [{ ...open, what: "packets between the members are dropped", remedies }];
    }
    const odd = oddOneOut(links);
    const members = odd === undefined ? namesOf(links.flatMap(({ from, to }) => [from, to])) : [odd.name];
    const ports = [...new Set(links.flatMap(({ to }) => placeOf(to.url ?? to.seen.service?.peerUrl)?.port ?? []))];
    const port = ports.length === 0 ? "the peer port" : `TCP port ${namesText(ports)}`;
    return [
      {
        ...outageOf(evidence, members, links),
        members,
        // One dial that times out can be a busy host.
        certainty: links.length > 1 ? "certain" : "likely",
        what: `no connection gets through ${waysText(links)}, although etcd runs there`,
        evidence: links.slice(0, 2).map(linkLine),
        remedies: [
          byHand`check the firewalls and routes of ${odd === undefined ? "these hosts" : `the host of ${odd.name}`} for ${port}`,
          byHand`test it on the host of ${first.from.name} with ${dialPeer(first.to.url ?? first.to.seen.service?.peerUrl)}`,
        ],
        explains: [...lackOfQuorum, { id: "peer-unreachable" }],
      },
    ];
  },
};

function waysText(links: readonly FailedLink[]): string {
  const isMutual = ({ from, to }: FailedLink): boolean => links.some((back) => back.from === to && back.to === from);
  const ways = links.flatMap((link) => {
    const { from, to } = link;
    if (!isMutual(link)) return [`from ${from.name} to ${to.name}`];
    return from.name < to.name ? [`between ${from.name} and ${to.name}`] : [];
  });
  return ways.sort().join(", or ");
}
