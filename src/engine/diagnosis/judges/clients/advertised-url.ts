import { namesText } from "../../../../base/errors/advice.ts";
import type { ListedEvidence } from "../../evidence/api-evidence.ts";
import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { listenersOf, mayHaveMappedPorts, unheardPart } from "../peers/listeners.ts";
import { placeOf } from "../peers/roster.ts";

const isLocal = (url: string | undefined): boolean =>
  /^(127\.[\d.]+|localhost|::1?|0\.0\.0\.0)$/.test(placeOf(url)?.host ?? "");

/** Clients such as Patroni replace their endpoints by these URLs. */
export const advertisedUrl: Judge = {
  id: "advertised-url",
  texts: ["127.0.0.1:2379: connect: connection refused", "advertise-client-urls"],
  cause:
    "members advertise loopback to clients on other hosts, all the same URL, or a port or scheme at which they do not listen",
  remedy: "set `advertise-client-urls` of each member to its own address",
  judge(evidence) {
    const started = (evidence.listed ?? []).filter(({ clientUrls }) => clientUrls.length > 0);
    const local = started.filter((entry) => entry.clientUrls.every(isLocal) && isReachedFromOutside(evidence, entry));
    const urls = new Set(started.flatMap(({ clientUrls }) => clientUrls));
    const concerned = local.length === 0 && started.length > 1 && urls.size === 1 ? started : local;
    const [first] = concerned;
    if (first === undefined) return unheardUrls(evidence);
    const members = concerned.map(({ name }) => name);
    return [
      {
        members,
        symptom:
          local.length > 0
            ? "clients on other hosts fail when they take their endpoints from the member list"
            : "clients that take their endpoints from the member list depend on one URL",
        impact: "note",
        certainty: "certain",
        what:
          local.length > 0
            ? `${namesText(members)} ${members.length === 1 ? "advertises" : "advertise"} no address that another host can use`
            : "all members advertise the same client URL",
        evidence: [`${first.name} advertises ${first.clientUrls.join(",")}`],
        remedies: [
          { kind: "change-settings", members, change: "set advertise-client-urls to the member's own address" },
          { kind: "restart", members },
        ],
      },
    ];
  },
};

/** An advertised address may be a balancer's, so only ports and schemes are compared. */
function unheardUrls(evidence: ClusterEvidence): Found[] {
  const unheard = evidence.members.flatMap((member) => {
    const { name, settings, api } = member;
    const listeners = listenersOf(member, "client");
    const url = settings?.["advertise-client-urls"]?.split(",").find((one) => {
      const part = unheardPart(one, listeners);
      return (part === "port" || part === "scheme") && !(api?.state === "serving" && api.url === one);
    });
    return url === undefined || mayHaveMappedPorts(evidence, name) ? [] : [{ name, url, listeners }];
  });
  if (unheard.length === 0) return [];
  const members = unheard.map(({ name }) => name);
  return [
    {
      members,
      symptom: "clients may fail when they take their endpoints from the member list",
      impact: "note",
      certainty: "possible",
      what: `${namesText(members)} ${members.length === 1 ? "advertises" : "advertise"} a client URL at which etcd does not listen`,
      test: "see whether a proxy answers at that URL",
      evidence: unheard.map(
        ({ name, url, listeners }) => `${name} advertises ${url}, and listens at ${listeners.join()}`,
      ),
      remedies: [
        {
          kind: "change-settings",
          members,
          change: "give advertise-client-urls the scheme and port of listen-client-urls",
        },
        { kind: "restart", members },
      ],
    },
  ];
}

function isReachedFromOutside({ members }: ClusterEvidence, { id, peerUrls }: ListedEvidence): boolean {
  const api = members.find((member) => member.id === id)?.api;
  const urls = [...peerUrls, ...(api?.state === "serving" ? [api.url] : [])];
  return urls.some((url) => placeOf(url) !== undefined && !isLocal(url));
}
