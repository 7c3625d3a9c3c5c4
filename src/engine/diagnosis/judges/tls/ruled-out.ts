/** Handshakes that the members' own settings rule out. No log shows that while the old connections last. */
import { byHand, namesText, quorate, withFile, withoutFile } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import { canDial, obstacleText, type Dial, type Obstacle } from "../../../../base/tls/can-dial.ts";
import { clientSide, hasTlsAt, memberSide, type Port, type Side } from "../../../../base/tls/side.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { lackOfQuorum, outageOf } from "../peers/outage.ts";
import { namesOf } from "../peers/roster.ts";
import { aboutRefusals, refusals } from "./refusals.ts";

/** Other judges name dates, issuers and addresses, and settings with which etcd does not start. */
const corrections: Partial<Record<Obstacle["kind"], string>> = {
  "allowed-name": "issue that certificate again with the allowed name, which needs no restart",
  usage: "issue that certificate again with the usages serverAuth and clientAuth, which needs no restart",
  "key-type": "use a certificate whose key fits cipher-suites, which needs no restart",
  suite: "give all members the same cipher-suites, and restart those that change",
  version: "give all members the same tls-min-version and tls-max-version, and restart those that change",
};

export const handshakeRuledOut: Judge = {
  id: "handshake-ruled-out",
  texts: ["client certificate authentication failed", "no cipher suite supported by both client and server"],
  cause: "a certificate lacks an allowed name or a usage, or keys, cipher suites and TLS versions do not fit together",
  remedy: "replace the certificate, or correct the setting; restart nothing before that",
  judge(evidence) {
    const failing = dialsIn(evidence).flatMap((dial) => {
      const obstacle = canDial(dial, evidence.at).obstacles.find(({ kind }) => kind in corrections);
      return obstacle === undefined ? [] : { dial, obstacle };
    });
    const [first] = failing;
    if (first === undefined) return namesRefusedInLogs(evidence);
    const alike = failing.filter(({ obstacle }) => obstacle.kind === first.obstacle.kind);
    const atFault = alike.map(({ dial, obstacle }) => dial[obstacle.certificateOf ?? "listener"].name);
    const members = [...new Set(atFault)].sort();
    const outage = outageOf(evidence, members, []);
    return [
      {
        ...outage,
        ...(outage.impact === "risk" && { symptom: "the members serve, but new connections fail" }),
        members,
        certainty: "certain",
        what: obstacleText(first.dial, first.obstacle),
        evidence: [
          `by their certificates and settings, ${first.dial.dialler.name} cannot dial ${first.dial.listener.name}`,
        ],
        remedies: remediesFor(first.obstacle.kind),
        explains: [...lackOfQuorum, { id: "certificate-refused" }],
      },
    ];
  },
};

const remediesFor = (kind: Obstacle["kind"]): Remedy[] => [
  withFile(byHand`restart nothing, and run ${quorate("plan")}, which shows the way out`),
  withoutFile(byHand`${corrections[kind] ?? ""}`),
];

/** Where the certificates were not seen, the log of the member that dials still names this one reason. */
function namesRefusedInLogs(evidence: ClusterEvidence): Found[] {
  const links = refusals(evidence, "allowed-name");
  if (links.length === 0) return [];
  const members = namesOf(links.map(({ to }) => to));
  return [
    {
      ...aboutRefusals(evidence, members, links),
      certainty: "certain",
      what: `the peer certificate of ${namesText(members)} lacks the name in peer-cert-allowed-cn or peer-cert-allowed-hostname`,
      remedies: remediesFor("allowed-name"),
    },
  ];
}

function dialsIn({ members }: ClusterEvidence): Dial[] {
  const secured = (port: Port): MemberEvidence[] => members.filter(({ settings }) => hasTlsAt(port, settings ?? {}));
  const peers = secured("peer");
  const betweenPeers = peers.flatMap((to) =>
    peers
      .filter((from) => from !== to)
      .map((from): Dial => ({ dialler: diallerOf(from), listener: sideOf(to, "peer"), host: undefined })),
  );
  // A member that has answered quorate has shown that a client can connect.
  const ofClients = secured("client")
    .filter(({ api }) => api?.state === "silent")
    .map((to): Dial => ({ dialler: clientSide("a client", {}), listener: sideOf(to, "client"), host: undefined }));
  return [...betweenPeers, ...ofClients];
}

export function sideOf({ name, settings = {}, served }: MemberEvidence, port: Port): Side {
  const { commonName, names = [], usages, keyType } = served?.[port] ?? {};
  const certificate = commonName === undefined ? undefined : { commonName, names, usages, keyType };
  return memberSide(name, port, settings, { certificate });
}

/** A member may dial with another certificate than the one that it presents. */
function diallerOf(member: MemberEvidence): Side {
  const side = sideOf(member, "peer");
  const isSame = member.hasAllSettings === true && !member.settings?.["peer-client-cert-file"];
  return isSame ? side : { ...side, certificate: undefined };
}
