/** The diagnosis of a cluster that has a leader: at most single members need a repair. */
import { quorateText } from "../../base/errors/instructions.js";
import { connectionFlags, hasClusterFile } from "../../cluster-file/connection.js";
import type { MemberSpec, Spec } from "../../cluster-file/spec.js";
import { clusterTargetOf, hasPlace, wasFound } from "../../cluster-file/target.js";
import { platformKeeps } from "../../platforms/of-cluster.js";
import { describeDamage, isUsable, type Damage } from "../copies/copy.js";
import { judgeCopies } from "../copies/judge-copies.js";
import { factsAbout } from "../observe/facts.js";
import { reachableHost } from "../observe/observation.js";
import { isVoter, quorumOf } from "../observe/quorum.js";
import { stoppedMembers, unclear, type Diagnosis } from "./diagnosis.js";
import { isRunning, type Situation } from "./situation.js";
import type { Survivor } from "./survivor.js";

export function withQuorum(situation: Situation, survivors: readonly Survivor[], split: boolean): Diagnosis {
  const { spec, facts, observation } = situation;
  const all = Object.entries(facts.members);
  const voters = all.filter(([, member]) => isVoter(member));
  const silent = voters.filter(([, { serving }]) => serving !== "yes").map(([name]) => name);
  const found = "The cluster has a quorum.";
  if (voters.length - silent.length < quorumOf(voters.length)) {
    const message = `a member has a leader, so the cluster works, although ${silent.join(", ")} cannot be reached from here`;
    return unclear(found, { code: "E_QUORUM_ALIVE", member: undefined, message, passing: true });
  }
  if (split)
    return unclear(found, {
      code: "E_HASH_SPLIT",
      member: undefined,
      message: "the members' data differs, and no majority agrees",
    });
  const surplus = all.filter(
    ([, { membership, listed, learner, serving }]) =>
      membership !== "desired" && listed !== "absent" && (learner || membership === "former") && serving !== "yes",
  );
  if (surplus.length > 0) {
    const what = surplus.map(
      ([name, { learner }]) =>
        `${name} is ${learner ? "a stuck learner" : "a lost member"} that the cluster file does not name.`,
    );
    const members = surplus.filter(([, { membership }]) => membership === "unexpected").map(([name]) => name);
    return {
      case: "member-list",
      summary: `${found} ${what.join(" ")} The file is applied, as by \`quorate up\`.`,
      members,
    };
  }
  const [misled] =
    voters.length === 1 && platformKeeps(spec, "nodes") ? spec.members.filter(isListedElsewhere(situation)) : [];
  if (misled !== undefined) {
    const summary = `${found} ${misled.name} is listed at another peer URL. The file is applied, as by \`quorate up\`.`;
    return { case: "member-list", summary, members: [] };
  }
  const reachable = spec.members.filter((member) => factsAbout(facts, member).reachable === "yes");
  // Only kubeadm can give a node a manifest.
  const repairable = reachable.filter(({ name }) => reachableHost(observation, name)?.node?.manifest !== "absent");
  // etcd allows one learner at a time, so that one comes first.
  const ordered = survivors
    .filter(({ name }) => repairable.some((member) => member.name === name))
    .sort((a, b) => Number(factsAbout(facts, b).learner) - Number(factsAbout(facts, a).learner));
  const rebuilding = (one: Survivor, damage: Damage): Diagnosis => {
    const summary = `${found} ${describeDamage(one.name, damage)}. It gets its data from the others, as by \`quorate rebuild\`.`;
    const setAside = judgeCopies(survivors).replacing(one);
    return { case: "damaged-member", summary, members: [one.name], setAside: setAside === undefined ? [] : [setAside] };
  };
  for (const one of ordered) {
    const damage = troubleOf(situation, one);
    if (damage !== undefined) return rebuilding(one, damage);
  }
  const stopped = ordered.filter((one) => isUsable(one) && !isRunning(situation, one.name)).map(({ name }) => name);
  if (stopped.length > 0) return stoppedMembers(situation, stopped);
  const suspect = ordered.find((one) => factsAbout(facts, one).corrupt === true);
  if (suspect !== undefined)
    return rebuilding(suspect, { kind: "suspected", detail: "a CORRUPT alarm names it, so all writes are rejected" });
  const isMissed = (member: MemberSpec): boolean => hasPlace(spec, member) || silent.includes(member.name);
  const away = spec.members.filter((member) => !reachable.includes(member) && isMissed(member)).map(({ name }) => name);
  const recover = quorateText(connectionFlags(spec), "recover");
  const advice = `Bring back the host of ${away.join(", ")}, or ${toDoWithout(spec)}, and run ${recover} again.`;
  const rest = `No damage was found${repairable.length < reachable.length ? " on the nodes that have a manifest" : ""}.`;
  const sentences = [found, away.length > 0 ? advice : rest, ...unlessAlone(spec)];
  return { case: "healthy", summary: sentences.join(" "), members: [] };
}

/** A member whose settings name no peers, and which has lost its data, looks the same from its own host. */
function unlessAlone(spec: Spec): string[] {
  const [only, another] = spec.members;
  if (only === undefined || another !== undefined || clusterTargetOf(spec).kind !== "machines") return [];
  return [`${only.name} lists no other member; if it had any, name all hosts with --ssh.`];
}

/** As after `etcdutl snapshot restore` with its defaults. */
const isListedElsewhere =
  ({ facts }: Situation) =>
  (member: MemberSpec): boolean => {
    const { serving, data, listedPeerUrl } = factsAbout(facts, member);
    return serving === "yes" && data === "ours" && listedPeerUrl !== "" && listedPeerUrl !== member.peer.url;
  };

function troubleOf({ spec, facts }: Situation, one: Survivor): Damage | undefined {
  const { listed, learner, serving, caughtUp } = factsAbout(facts, one);
  if (listed === "absent") return { kind: "removed", detail: "the member list does not have it" };
  if (!learner && listed === "unstarted" && serving !== "yes" && wasFound(spec))
    return { kind: "never-started", detail: "it counts for the quorum all the same" };
  if (!learner) return one.damage;
  const detail =
    serving !== "yes" ? "it does not serve" : caughtUp === "yes" ? "it was never promoted" : "it has not caught up";
  return { kind: "stuck-learner", detail };
}

/** What takes a member out of the cluster whose host is gone. */
function toDoWithout(spec: Spec): string {
  if (!hasClusterFile(spec)) return "remove its member with `etcdctl member remove`";
  return platformKeeps(spec, "nodes")
    ? `remove its member with ${quorateText(connectionFlags(spec), "up", "--remove", "MEMBER")}`
    : "replace it in the cluster file";
}
