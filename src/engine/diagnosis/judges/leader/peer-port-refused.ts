import { byHand, namesText } from "../../../../base/errors/advice.js";
import { isIpHost } from "../../../../cluster-file/any-address.js";
import type { Judge } from "../../finding.js";
import { lastingLinks, linkLine } from "../peers/failed-links.js";
import { runs } from "../peers/member-state.js";
import { lackOfQuorum, outageOf } from "../peers/outage.js";
import { namesOf, placeOf, type Peer } from "../peers/roster.js";
import { apart } from "./apart.js";
import { showListener } from "../host-commands.js";
import type { Remedy } from "../../../../base/errors/remedy.js";

const check = (url?: string): Remedy =>
  byHand`make listen-peer-urls cover the peer URL in the member list, and let no firewall reject it: ${showListener(placeOf(url)?.port)} shows what listens`;

export const peerPortRefused: Judge = {
  id: "peer-port-refused",
  texts: ["prober detected unhealthy status", "connect: connection refused"],
  cause: "a member runs, and its peer URL refuses: it listens elsewhere, or a firewall rejects",
  remedy: "correct `listen-peer-urls`, or the firewall",
  judge(evidence) {
    const links = lastingLinks(evidence, "refused").filter(({ to, event }) => runs(to.seen, event) === true);
    const [first] = links;
    if (first === undefined) {
      const open = apart(evidence);
      return open === undefined ? [] : [{ ...open, what: "peer ports refuse connections", remedies: [check()] }];
    }
    const members = namesOf(links.map(({ to }) => to));
    const elsewhere = links.map(({ to }) => to).find(listensElsewhere);
    const listens = `${elsewhere?.name} listens at ${elsewhere?.seen.settings?.["listen-peer-urls"]}`;
    return [
      {
        ...outageOf(evidence, members, links),
        members,
        certainty: elsewhere === undefined ? "likely" : "certain",
        what: `etcd runs on ${namesText(members)}, but connections to the peer port are refused`,
        evidence: [linkLine(first), ...(elsewhere === undefined ? [] : [`${listens}, not at ${elsewhere.url}`])],
        remedies:
          elsewhere === undefined
            ? [check(first.to.url)]
            : [
                { kind: "change-settings", members, change: "set listen-peer-urls to the peer URL in the member list" },
                { kind: "restart", members },
              ],
        explains: lackOfQuorum,
      },
    ];
  },
};

/** A name may resolve to any address, so only ports and IP addresses are compared. */
function listensElsewhere({ url, seen }: Peer): boolean {
  const dialled = placeOf(url);
  const listeners = seen.settings?.["listen-peer-urls"]?.split(",").map(placeOf);
  if (dialled === undefined || listeners === undefined) return false;
  const isAddress = isIpHost(dialled.host);
  const covers = (host: string): boolean =>
    !isAddress || ["0.0.0.0", "::", dialled.host].includes(host === "localhost" ? "127.0.0.1" : host);
  return !listeners.some((place) => place === undefined || (place.port === dialled.port && covers(place.host)));
}
