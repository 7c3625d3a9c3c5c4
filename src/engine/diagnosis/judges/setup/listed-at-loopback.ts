/** `etcdutl snapshot restore` lists its member at localhost unless it is told otherwise. That shows when another joins. */
import { onlyIf, otherwise } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import { isLoopback } from "../../../../cluster-file/address.ts";
import { initialMembers } from "../../../../cluster-file/flags/initial-cluster.ts";
import { quorumOf } from "../../../observe/quorum.ts";
import { hasRepairs } from "../../evidence/access.ts";
import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { lastingEnd } from "../ending/runs.ts";
import { hasLeader, runs } from "../peers/member-state.ts";
import { lackOfQuorum } from "../peers/outage.ts";
import { placeOf, rosterOf, type Peer } from "../peers/roster.ts";

interface Entry {
  readonly name: string;
  readonly url: string | undefined;
}

const isLocal = (url: string | undefined): boolean => isLoopback(placeOf(url)?.host ?? "");
const isRemote = (url: string | undefined): boolean => placeOf(url) !== undefined && !isLocal(url);

const consequences = `peer-url-mismatch join-failed listed-url-differs voter-never-started learner-absent data-missing
  peer-port-refused peer-down quorum-lost process-exited`.split(/\s+/);

export const listedAtLoopback: Judge = {
  id: "listed-at-loopback",
  texts: ["error validating peerURLs", "http://localhost:2380/members"],
  cause:
    "a member is listed at localhost, as after a restore without `--initial-advertise-peer-urls`, so other hosts cannot dial it",
  remedy: "`etcdctl member update`; without a quorum, recover from that member",
  judge(evidence) {
    const entries = evidence.access.kind === "cluster-file" ? [] : entriesIn(evidence);
    const [local, another] = entries.filter(({ url }) => isLocal(url));
    const remote = entries.find(({ url }) => isRemote(url));
    if (local === undefined || local.name === "" || another !== undefined || remote === undefined) return [];
    return [findingOf(evidence, local, remote)];
  },
};

/** Where no member was asked, the one that could not join has the list in its last line. */
function entriesIn(evidence: ClusterEvidence): Entry[] {
  if (evidence.listed !== undefined) return rosterOf(evidence);
  const listed = evidence.members.map((member) => lastingEnd(member)?.fields["listed"]).find(Boolean);
  return initialMembers(listed).map(({ name, peerUrls: [url] }) => ({ name, url }));
}

/** A leader stays in office for two election timeouts after it has lost its quorum, but commits nothing. */
function lacksVoters(evidence: ClusterEvidence): boolean {
  const voters = rosterOf(evidence).filter(({ isLearner }) => !isLearner);
  const hasJoined = ({ id }: Peer): boolean => evidence.listed?.find((entry) => entry.id === id)?.name !== "";
  const mayVote = voters.filter((voter) => hasJoined(voter) && runs(voter.seen) !== false);
  return evidence.listed !== undefined && mayVote.length < quorumOf(voters.length);
}

function findingOf(evidence: ClusterEvidence, { name, url }: Entry, remote: Entry): Found {
  const own = evidence.members.find((member) => member.name === name);
  const peerUrls = own?.settings?.["initial-advertise-peer-urls"]?.split(",").filter(isRemote) ?? [];
  const isLed = lacksVoters(evidence) ? false : own && hasLeader(own);
  const update: Remedy = { kind: "set-peer-urls", member: name, ...(peerUrls.length > 0 && { peerUrls }) };
  // quorate's recovery lists the member at the URL in its settings, and lets the others join.
  const anew: Remedy[] = hasRepairs(evidence.access)
    ? [{ kind: "recover" }]
    : [{ kind: "recover", survivor: name }, onlyIf("it is still listed at that URL", { ...update, isAlone: true })];
  const ifUnknown = [onlyIf("the cluster has a leader", update), ...anew.map(otherwise)];
  return {
    members: [name],
    symptom: `${isLed === false ? "there is no leader: " : ""}other hosts cannot dial ${name}`,
    impact: isLed === false ? "down" : "member",
    certainty: "likely",
    what: `the member list has ${name} at ${url}, which on every other host is that host itself`,
    evidence: [
      `the member list also has ${remote.url}`,
      ...peerUrls.map((advertised) => `${name} advertises ${advertised}, which etcd reads only at its first start`),
    ],
    remedies: isLed === undefined ? ifUnknown : isLed ? [update] : anew,
    prevent: "give a restore --name, --initial-cluster and --initial-advertise-peer-urls",
    explains: [...lackOfQuorum, ...consequences.map((id) => ({ id }))],
  };
}
