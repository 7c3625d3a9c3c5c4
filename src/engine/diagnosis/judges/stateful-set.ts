/** A member's pod does not exist, and its StatefulSet says why. A pod that is missing has no name in the DNS either. */
import { byHand, command, namesText, onlyIf } from "../../../base/errors/advice.ts";
import { contextOf } from "../../../platforms/statefulset/pods.ts";
import type { ClusterEvidence, StatefulSetEvidence } from "../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../finding.ts";
import { advisedRepair } from "../members/advised-repair.ts";
import { siteOf } from "../site-of.ts";
import { isServing } from "./ending/runs.ts";
import { namesIn } from "./of-observed.ts";
import { lackOfQuorum, outageOf } from "./peers/outage.ts";
import { namesOf, placeOf, rosterOf, type Peer } from "./peers/roster.ts";

const absence = ["peer-name-unresolved", "quorum-lost", "peer-down", "peer-unreachable", "peer-port-refused"];

const withoutPods = (
  evidence: ClusterEvidence,
  members: string[],
): Omit<Found, "certainty" | "what" | "evidence" | "remedies"> => ({
  ...outageOf(evidence, members, []),
  members,
  explains: [...lackOfQuorum, ...absence.map((id) => ({ id, members }))],
});

/** @returns undefined when its peer URL is not that of a pod of this StatefulSet */
function ordinalOf({ url }: Peer, { name }: StatefulSetEvidence): number | undefined {
  const [, set, ordinal] = /^([a-z\d-]+)-(\d{1,4})(?:\.|$)/.exec(placeOf(url)?.host ?? "") ?? [];
  return set === name ? Number(ordinal) : undefined;
}

const scaledDown: Judge = {
  id: "scaled-down",
  texts: ["no such host", "etcdserver: no leader"],
  cause: "the StatefulSet has fewer replicas than etcd has members; scaling it down removes no member",
  remedy: "scale it up again; remove a member from etcd before its pod",
  judge(evidence) {
    const set = evidence.statefulSet;
    if (set === undefined) return [];
    const { name, namespace, replicas, firstOrdinal } = set;
    const neededFor = (peer: Peer): number => (ordinalOf(peer, set) ?? -Infinity) - firstOrdinal + 1;
    const beyond = rosterOf(evidence).filter((peer) => neededFor(peer) > replicas && !isServing(peer.seen));
    if (beyond.length === 0) return [];
    const members = namesOf(beyond);
    const scale = ["scale", `statefulset/${name}`, `--replicas=${Math.max(...beyond.map(neededFor))}`];
    const kubectl = command("kubectl", ...contextOf(siteOf(evidence)), "-n", namespace, ...scale);
    return [
      {
        ...withoutPods(evidence, members),
        // A log may lack the removal of a member.
        certainty: evidence.listed === undefined ? "likely" : "certain",
        what: `the StatefulSet ${name} is scaled to ${replicas}, and etcd still counts ${namesText(members)}`,
        evidence: [`${namespace}/${name} has replicas: ${replicas}`],
        remedies: [
          byHand`run ${kubectl}`,
          onlyIf(
            "fewer members are wanted",
            byHand`wait until all members serve; then remove each unwanted member from etcd before you remove its pod`,
          ),
        ],
      },
    ];
  },
};

const podHeldBack: Judge = {
  id: "pod-held-back",
  texts: ["no such host"],
  cause: "with OrderedReady, the StatefulSet creates no pod while one before it is not ready",
  remedy: "`quorate recover` creates the missing pods, as the StatefulSet would",
  judge(evidence) {
    const held = evidence.members.filter(
      ({ host }) => host?.state === "reached" && host.supervisor?.isHeldBack === true,
    );
    if (held.length === 0) return [];
    const members = namesIn(held);
    return [
      {
        ...withoutPods(evidence, members),
        certainty: "certain",
        what: `the StatefulSet creates no pod for ${namesText(members)} until the pods before are ready`,
        evidence: ["its podManagementPolicy is OrderedReady"],
        remedies: advisedRepair(evidence),
      },
    ];
  },
};

const podRefused: Judge = {
  id: "pod-refused",
  texts: ["FailedCreate", "exceeded quota"],
  cause: "Kubernetes does not let the StatefulSet create a pod, as for a ResourceQuota or a security policy",
  remedy: "correct what its event names",
  judge(evidence) {
    const { name, refusal } = evidence.statefulSet ?? {};
    const members = namesIn(evidence.members.filter((one) => one.host?.state === "unreachable" && !isServing(one)));
    if (refusal === undefined || members.length === 0) return [];
    const isQuota = refusal.includes("quota");
    return [
      {
        ...withoutPods(evidence, members),
        certainty: "likely",
        what: `${isQuota ? "a ResourceQuota" : "Kubernetes"} refuses the ${members.length === 1 ? "pod" : "pods"} of ${namesText(members)}`,
        evidence: [`event of the StatefulSet ${name}: ${refusal.slice(0, 400)}`],
        remedies: [
          isQuota
            ? byHand`raise that quota, or fit the pod's resources to it; the StatefulSet then tries again`
            : byHand`correct what that event names; the StatefulSet then tries again`,
        ],
      },
    ];
  },
};

export const statefulSetJudges: readonly Judge[] = [scaledDown, podHeldBack, podRefused];
