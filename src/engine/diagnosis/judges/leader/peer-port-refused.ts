import { byHand, namesText } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";
import type { Judge } from "../../finding.ts";
import { lastingLinks, linkLine, type FailedLink } from "../peers/failed-links.ts";
import { listenAsListed, listenersOf, mayHaveMappedPorts, unheardPart } from "../peers/listeners.ts";
import { runs } from "../peers/member-state.ts";
import { lackOfQuorum, outageOf, restartOf } from "../peers/outage.ts";
import { namesOf, placeOf, type Peer } from "../peers/roster.ts";
import { apart } from "./apart.ts";
import { showListener } from "../host-commands.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";

const check = (url?: string): Remedy =>
  byHand`make listen-peer-urls cover the peer URL in the member list, and let no firewall reject it: ${showListener(placeOf(url)?.port)} shows what listens`;

export const peerPortRefused: Judge = {
  id: "peer-port-refused",
  texts: ["prober detected unhealthy status", "connect: connection refused"],
  cause: "a member runs, and its peer URL refuses: it listens elsewhere, or a firewall rejects",
  remedy: "correct `listen-peer-urls`, or the firewall",
  judge(evidence) {
    const links = linksToClosedPorts(evidence);
    const [first] = links;
    if (first === undefined) {
      const open = apart(evidence);
      return open === undefined ? [] : [{ ...open, what: "peer ports refuse connections", remedies: [check()] }];
    }
    const members = namesOf(links.map(({ to }) => to));
    const misplaced = [...new Set(links.map(({ to }) => to))]
      .filter(listensElsewhere)
      .toSorted((a, b) => a.name.localeCompare(b.name));
    const [elsewhere] = misplaced;
    const listens = `${elsewhere?.name} listens at ${elsewhere?.seen.settings?.["listen-peer-urls"]}`;
    return [
      {
        ...outageOf(evidence, members, links),
        members,
        certainty: elsewhere === undefined ? "likely" : "certain",
        what: `etcd runs on ${namesText(members)}, but connections to the peer port ${first.reason === "refused" ? "are refused" : "fail"}`,
        evidence: [linkLine(first), ...(elsewhere === undefined ? [] : [`${listens}, not at ${elsewhere.url}`])],
        remedies:
          elsewhere === undefined
            ? [check(first.to.url)]
            : [...misplaced.map((peer) => listenAsListed(evidence, peer)), ...restartOf(evidence, namesOf(misplaced))],
        explains: [...lackOfQuorum, ...(first.reason === "refused" ? [] : [{ id: "peer-unreachable", members }])],
      },
    ];
  },
};

/** A firewall may drop what a closed port would refuse, so a listener at another port explains those dials too. */
function linksToClosedPorts(evidence: ClusterEvidence): FailedLink[] {
  const hasOtherPort = ({ to }: FailedLink): boolean =>
    unheardPart(to.url, listenersOf(to.seen, "peer")) === "port" && !mayHaveMappedPorts(evidence, to.name);
  const links = [...lastingLinks(evidence, "refused"), ...lastingLinks(evidence, "undelivered").filter(hasOtherPort)];
  return links.filter(({ to, event }) => runs(to.seen, event) === true);
}

const listensElsewhere = ({ url, seen }: Peer): boolean => unheardPart(url, listenersOf(seen, "peer")) !== undefined;
