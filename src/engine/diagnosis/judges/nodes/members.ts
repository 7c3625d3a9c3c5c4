/** Members that do not fit their nodes. */
import { byHand, command, namesText, onlyIf, quorate, withBlank } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";
import type { Judge } from "../../finding.ts";
import { advisedRepair } from "../../members/advised-repair.ts";
import { hasBegunEmpty } from "../../members/state-in-evidence.ts";
import { listedNameOf, triageOf } from "../../members/wreck-in-evidence.ts";
import {
  absence,
  areNodesKept,
  givenMembers,
  isLed,
  isSilent,
  judgeBySight,
  namesIn,
  type Sighting,
} from "../of-observed.ts";
import { isReset, nodesIn, ofNode, removalOf } from "./nodes.ts";

const emptiness = [...absence, "data-missing", "process-failed", "member-removed", "damaged-log", "lost-entries"];

const foundedAnew = judgeBySight({
  ...ofNode,
  id: "founded-anew",
  texts: ["cluster ID mismatch"],
  cause: "a member was started without its data, and serves an empty cluster of its own",
  remedy: "`quorate recover`",
  leadsTo: [...emptiness, "cluster-id-mismatch", "data-inconsistent", "started-empty"],
  sight(evidence) {
    // A cluster that serves with all its members has a finding of its own.
    if (evidence.members.every(isLed)) return [];
    const founders = givenMembers(evidence).filter(
      (member) => member.compared?.hasOwnCluster === true || (isLed(member) && hasBegunEmpty(evidence, member)),
    );
    const named = founders.map((member) => ({ ...member, name: listedNameOf(evidence, member) }));
    return named.map(({ name, api }) => ({
      members: [name],
      symptom: `clients of ${namesText(namesIn(named))} get an empty cluster in place of the real one`,
      what: `${name} has lost its data, and has bootstrapped an empty cluster`,
      evidence: [`${name}: ${api?.state === "serving" ? `it serves revision ${api.revision}` : api?.why}`],
      remedies: advisedRepair(evidence),
    }));
  },
});

function resetNodes(evidence: ClusterEvidence, haveLeft: boolean): Sighting[] {
  const reset = nodesIn(evidence).filter((one) => isReset(one) && isSilent(one));
  const stillListed = evidence.listed === undefined ? "" : ", and etcd still lists its member";
  return reset
    .filter(({ compared }) => (compared?.isUnlisted === true) === haveLeft)
    .map((one) => ({
      members: [one.name],
      what: haveLeft
        ? `${one.name} is no member any more, and its node was reset`
        : `the node of ${one.name} was reset${stillListed}`,
      evidence: [`node ${one.name}: there is no ${one.unit}, and nothing in ${one.data?.path}`],
      remedies: triageOf(evidence).kind === "restore" ? advisedRepair(evidence) : [removalOf(evidence, one)],
    }));
}

/** The cluster file does not name them, so nothing is known of their nodes. */
function unknownNodes(evidence: ClusterEvidence): Sighting[] {
  const unknown = evidence.members.filter((member) => member.isUnexpected === true && isSilent(member));
  if (unknown.length === 0 || !evidence.members.some(isLed) || !areNodesKept(evidence)) return [];
  return unknown.map((member) => ({
    members: [member.name],
    what: `etcd lists ${member.name}, which does not answer, and is not in the cluster file`,
    evidence: [],
    remedies: [onlyIf("its node is not just joining, and will not return", removalOf(evidence, member))],
  }));
}

/** `kubeadm join` fails while etcd lists a member that does not answer. */
const staleMember = judgeBySight({
  ...ofNode,
  id: "stale-member",
  texts: ["etcd cluster is not healthy"],
  cause: "etcd lists a member whose node was reset, or is gone",
  remedy: "`quorate up --remove NAME`, then `kubeadm join`",
  leadsTo: [...emptiness, "voter-never-started"],
  sight: (evidence) => [...resetNodes(evidence, false), ...unknownNodes(evidence)],
});

const nodeLeft = judgeBySight({
  ...ofNode,
  id: "node-left",
  cause: "`kubeadm reset` has removed a member that the cluster file still names",
  remedy: "`kubeadm join`, or correct the cluster file",
  leadsTo: emptiness,
  sight: (evidence) => resetNodes(evidence, true),
});

/** The member serves, but a node that joins would dial it there. */
const wrongPeerUrl = judgeBySight({
  ...ofNode,
  id: "wrong-peer-url",
  cause: "the only member is listed at another peer URL, as after `etcdutl snapshot restore` with its defaults",
  remedy: "`quorate up`, or `etcdctl member update`",
  leadsTo: ["peer-url-mismatch"],
  restoreIsUseless: true,
  sight(evidence) {
    const [only, another] = evidence.listed ?? [];
    if (only === undefined || another !== undefined) return [];
    return nodesIn(evidence).flatMap(({ name, service, compared }) => {
      const url = service?.peerUrl;
      if (url === undefined || compared?.isUnlisted === true || only.peerUrls.includes(url)) return [];
      // It lacks the flags of a login.
      const update = withBlank(command("etcdctl", "member", "update", only.id, "--peer-urls", url));
      return {
        members: [name],
        what: `etcd lists ${name} at ${only.peerUrls.join(", ")}, where no node that joins can reach it`,
        evidence: [],
        remedies: [byHand`run ${quorate("up")}, or ${update}`],
      };
    });
  },
});

export const nodeMemberJudges: readonly Judge[] = [foundedAnew, staleMember, nodeLeft, wrongPeerUrl];
