/** A new member does not find its cluster, or k3s or Bitnami's scripts do not let it in. */
import { byHand } from "../../../../base/errors/advice.ts";
import { flagsOf } from "../../../../cluster-file/flags/lines.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import type { Reason } from "../../evidence/log/patterns/peer-failure.ts";
import type { Found, Judge } from "../../finding.ts";
import { platformOf } from "../../site-of.ts";
import { eventsOf, eventsOfLastRun, isFollowedBy, lastEvent } from "../log-events.ts";
import { correctDomain } from "../peers/cluster-domain.ts";
import { findingsOf, judgeOf, outageOf, startOf, type Ending } from "./ending.ts";
import { replaceData } from "./replace-data.ts";
import { lastingEnd } from "./runs.ts";

const obstacles: Partial<Record<Reason, string>> = {
  refused: "no etcd listens at their peer URLs",
  undelivered: "no packet gets through to their peer URLs",
  unresolved: "their names do not resolve",
  expired: "a certificate has expired",
  authority: "their certificates are of a CA that it does not trust",
  unnamed: "their certificates lack the addresses in their peer URLs",
  remote: "they refuse its certificate",
  plaintext: "one side speaks TLS, and the other does not",
  closed: "they close the connection, as for a certificate that lacks its address",
  proxy: "it dials them through an HTTP proxy",
};

export const nameUnresolved: Ending = {
  id: "name-unresolved",
  texts: ["no such host", "failed to resolve"],
  cause: "a host name in a member's URLs does not resolve at its start",
  remedy: "correct the DNS record or /etc/hosts; a headless Service needs publishNotReadyAddresses",
  explain: ({ member, event, start }) => {
    const host = event?.fields["host"];
    const which = host === undefined ? "a name in its URLs" : `the name ${host}`;
    return {
      clause: `${which} does not resolve`,
      what: `${member.name} cannot start, since ${which} does not resolve`,
      remedies: [
        ...correctDomain(host),
        byHand`make it resolve there; for a pod, give its headless Service publishNotReadyAddresses: true`,
        start,
      ],
      restoreIsUseless: true,
    };
  },
};

export const joinFailed: Ending = {
  id: "join-failed",
  texts: ["cannot fetch cluster info from peer urls", "incompatible with current running cluster"],
  cause: "a member without data is to join an existing cluster, and reaches no other member, or has another version",
  remedy: "make a member reachable; only for a cluster's very first start, set `initial-cluster-state` to `new`",
  explain: ({ evidence, member, event, start }) => {
    const { name } = member;
    if (event?.fields["version"] !== undefined)
      return {
        clause: "its version does not fit the cluster's, or no member tells that",
        what: `the version of ${name} does not fit the cluster's, or no member tells that`,
        certainty: "likely",
        remedies: [{ kind: "set-version", member: name }, start],
      };
    const dial = eventsOf(member, "join-dial-failed").findLast(({ run }) => run === event?.run);
    const [rejection] = evidence.members.flatMap((other) =>
      eventsOfLastRun(other, "rejected")
        .filter(({ fields }) => fields["reason"] === "unnamed" && other !== member)
        .map(({ fields }) => ({ by: other.name, source: fields["source"], error: fields["error"] })),
    );
    if (dial?.fields["reason"] === "closed" && rejection !== undefined)
      return {
        clause: `its certificate lacks the address from which it dials, ${rejection.source}`,
        what: `${name} cannot join: its certificate lacks the address from which it dials, ${rejection.source}`,
        signs: [`log of ${rejection.by}: ${rejection.error}`],
        remedies: [{ kind: "add-certificate-address", member: name, address: rejection.source }, start],
      };
    const obstacle = obstacles[dial?.fields["reason"] as Reason];
    const clause = `has no data, and reaches no member of the cluster that it is to join${obstacle ? `: ${obstacle}` : ""}`;
    return {
      clause: `it ${clause}`,
      what: `${name} ${clause}`,
      signs: dial === undefined ? [] : [`log of ${name}: ${dial.fields["error"]}`],
      remedies: [
        byHand`make sure that initial-cluster names another member, which runs and can be reached at its peer URL`,
        {
          kind: "set-flags",
          members: [name],
          flags: { "initial-cluster-state": "new" },
          if: "the cluster has never run, and no member has data",
        },
        start,
      ],
    };
  },
};

/** 3.6 has the service's old flag and its new ones, and 3.7 only the new. */
function discoveryFlagsOf(version: string | undefined): string[] {
  const known = version === undefined ? [] : flagsOf(version);
  const flags = ["discovery", "discovery-token", "discovery-endpoints"].filter((flag) => known.includes(flag));
  return flags.length > 0 ? flags : ["discovery"];
}

export const discoveryFailed: Ending = {
  id: "discovery-failed",
  texts: ["has previously registered with discovery service", "discovery: cluster is full", "error querying DNS SRV"],
  cause: "the discovery token was used before, or its service or the SRV records do not answer",
  remedy: "use a new token for a new cluster; add a member to an existing one without discovery",
  explain: ({ member: { name, version }, event, start }) => {
    const isDns = event?.fields["srv"] !== undefined;
    const fault = isDns ? "the SRV records do not name it" : "its token was used before, or the service fails";
    return {
      clause: `discovery has failed: ${fault}`,
      what: `the discovery of ${name} has failed: ${fault}`,
      certainty: "likely",
      remedies: isDns
        ? [byHand`correct the records _etcd-server._tcp or _etcd-server-ssl._tcp of the domain`, start]
        : [
            { ...byHand`give all members a new discovery token`, if: "the cluster has never run" },
            { kind: "remove-flags", members: [name], flags: discoveryFlagsOf(version), otherwise: true },
            { kind: "add-member", member: name },
          ],
    };
  },
};

const refusals: Readonly<Record<string, readonly [fault: string, remedy: string]>> = {
  "different token": [
    "has another token than the one with which the cluster's data is encrypted",
    "give it the token in server/token of the data directory of the first server",
  ],
  "duplicate node": [
    "joins under the name of a member that is still listed",
    "delete the old node of that name with kubectl, or give this one another name",
  ],
  "newer than": [
    "has certificates or keys on its disk that are newer than those in etcd",
    "move the files that the line names aside",
  ],
  "cluster-reset flag": [
    "has reset the cluster, and must now run without --cluster-reset",
    "remove --cluster-reset from its settings",
  ],
  "not a member": [
    "has another address or name than etcd's member list has for it",
    "give the node its old address back (node-ip); if it is the only server, run it once with --cluster-reset instead",
  ],
};

/** --cluster-reset on one of several servers would split the cluster. */
function movedNode(event: LogEvent | undefined): readonly [fault: string, remedy: string] | undefined {
  const { listed, own, servers } = event?.fields ?? {};
  if (listed === undefined || own === undefined) return undefined;
  const instead =
    servers === "1"
      ? "or run it once with --cluster-reset"
      : "or, while the others have a quorum, delete the node with kubectl, move its directory server/db aside, and let it join again";
  return [
    `now has the address ${own}, and etcd's member list has ${listed} for it`,
    `give the node the address ${listed} back (node-ip), ${instead}`,
  ];
}

export const k3sRefuses: Ending = {
  id: "k3s-refuses",
  texts: ["this server is a not a member of the etcd cluster", "encrypted with different token", "duplicate node name"],
  cause: "k3s or RKE2 does not go on: the node's address, name or token is not the one that the cluster knows",
  remedy: "give the node its old address, name or token",
  explain: ({ member, event, start }) => {
    const [fault, remedy] = movedNode(event) ??
      refusals[event?.fields["why"] ?? ""] ?? ["is refused", "correct what the line names"];
    return {
      clause: `it ${fault}`,
      what: `${member.name} ${fault}`,
      certainty: "likely",
      remedies: [byHand`${remedy}`, start],
    };
  },
};

export const leaseLost: Ending = {
  id: "lease-lost",
  texts: ["leaderelection lost"],
  cause: "k3s or RKE2 exits when etcd does not renew a lease in time",
  remedy: "find out why etcd was slow, or had no leader",
  isSymptom: true,
  explain: ({ member, start }) => ({
    clause: "it has exited, since etcd did not renew a lease in time",
    what: `${member.name} has exited, since etcd did not renew a lease in time: a slow disk or CPU, or no quorum`,
    certainty: "possible",
    test: "look at the minute before it: slow fdatasync shows a disk, and failed dials a lost quorum",
    remedies: [byHand`give etcd a fast disk of its own, and make sure that most servers run`, start],
    restoreIsUseless: true,
  }),
};

export const bitnamiNotListed: Ending = {
  id: "bitnami-not-listed",
  texts: ["bad member ID arg", "member_id: No such file or directory", "Error: etcdserver: member not found"],
  cause: "Bitnami's scripts find old data, and no member of the cluster for it: a stop has removed the member",
  remedy: "set its data aside, and add it again",
  explain: ({ evidence, member }) => ({
    clause: "Bitnami's scripts do not find it in the cluster",
    what: `${member.name} has old data, but Bitnami's scripts find no member ID for it: it was removed when its pod stopped, or no other member answers`,
    certainty: "likely",
    remedies: replaceData(evidence, member),
  }),
};

export const bitnamiUnanswered: Ending = {
  id: "bitnami-unanswered",
  texts: ["Error: context deadline exceeded"],
  cause:
    "Bitnami's scripts run etcdctl before etcd, and give up without an answer. Outside of Kubernetes, they ask the member itself",
  remedy: "outside of Kubernetes, remove `member_id` from its data directory; otherwise make the other members serve",
  explain({ evidence, member, start }) {
    const isInChart = platformOf(evidence).id === "bitnami-chart";
    const asked = isInChart ? "the other members" : "the cluster; with a file member_id, they ask this member itself";
    const mend = isInChart
      ? byHand`make the other members serve, and make sure that this member reaches them`
      : byHand`remove the file member_id from the data directory of ${member.name}; if there is none, make the other members serve`;
    return {
      clause: "Bitnami's scripts give up before they start etcd",
      what: `Bitnami's scripts give up before they start ${member.name}, since they get no answer from ${asked}`,
      certainty: "likely",
      remedies: [mend, start],
    };
  },
};

/** The members of a new cluster ask each other in vain too, and then go on. k3s starts again without a fatal line. */
export const joinFailedJudge: Judge = {
  ...judgeOf(joinFailed),
  judge: (evidence) =>
    evidence.members.flatMap((member): Found[] => {
      const ended = findingsOf(joinFailed, evidence, member);
      const dial = lastEvent(member, "join-dial-failed");
      if (ended.length > 0 || dial === undefined || member.api !== undefined || lastingEnd(member) !== undefined)
        return ended;
      if (
        isFollowedBy(member, dial, "began-empty", "voters", "campaign", "election", "publish-failed", "ready", "fatal")
      )
        return [];
      const {
        clause: _,
        signs = [],
        ...reason
      } = joinFailed.explain({ evidence, member, event: dial, start: startOf(member) });
      return [{ ...outageOf(evidence, member), ...reason, certainty: "likely", evidence: signs }];
    }),
};
