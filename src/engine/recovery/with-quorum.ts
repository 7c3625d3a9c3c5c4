/** The diagnosis of a cluster that has a leader: at most single members need a repair. */
import { invariant } from "../../base/errors/errors.ts";
import { quorateText } from "../../base/errors/instructions.ts";
import { hasClusterFile } from "../../cluster-file/connection.ts";
import { isSuccessorOf } from "../../cluster-file/replaced-member.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { clusterTargetOf, hasPlace, wasFound } from "../../cluster-file/target.ts";
import { adviceFor, platformKeeps } from "../../platforms/of-cluster.ts";
import { describeDamage } from "../copies/copy.ts";
import { judgeCopies } from "../copies/judge-copies.ts";
import { factsAbout } from "../observe/facts.ts";
import { hungDisksIn } from "../observe/hung-disk.ts";
import { isVoter, quorumOf } from "../observe/quorum.ts";
import { triage, type Triage } from "../triage/triage.ts";
import { stoppedMembers, unclear, type Diagnosis } from "./diagnosis.ts";
import type { Situation } from "./situation.ts";
import { isRepairable, troubleOf, wreckWithQuorum } from "./surveyed-wreck.ts";
import type { Survivor } from "./survivor.ts";

const found = "The cluster has a quorum.";

export function withQuorum(situation: Situation, survivors: readonly Survivor[], split: boolean): Diagnosis {
  const voters = Object.entries(situation.facts.members).filter(([, member]) => isVoter(member));
  const silent = voters.filter(([, { serving }]) => serving !== "yes").map(([name]) => name);
  if (voters.length - silent.length < quorumOf(voters.length)) {
    const message = `a member has a leader, so the cluster works, although ${silent.join(", ")} cannot be reached from here`;
    const objection = { code: "E_QUORUM_ALIVE", member: undefined, message } as const;
    if (hungDisksIn(situation.spec, situation.observation).length > 0)
      return unclear("Too few voters serve.", objection);
    return unclear(found, { ...objection, passing: true });
  }
  if (split)
    return unclear(found, {
      code: "E_HASH_SPLIT",
      member: undefined,
      message: "the members' data differs, and no majority agrees",
    });
  const wreck = wreckWithQuorum(situation, survivors);
  return { ...caseOf(triage(wreck), situation, survivors), wreck };
}

function caseOf(choice: Triage, situation: Situation, survivors: readonly Survivor[]): Diagnosis {
  const { spec, facts } = situation;
  if (choice.kind === "remove") return removing(situation, choice.members);
  if (choice.kind === "restore")
    return unclear("The members have bootstrapped an empty cluster.", {
      code: "E_NO_SURVIVOR",
      member: undefined,
      message: "no member has a key, and the last backup has",
      ...adviceFor(spec, { kind: "restore" }),
    });
  const isAlone = Object.values(facts.members).filter(isVoter).length === 1;
  const misled = isAlone && platformKeeps(spec, "nodes") ? spec.members.find(isListedElsewhere(situation)) : undefined;
  if (misled !== undefined) {
    const summary = `${found} ${misled.name} is listed at another peer URL. The file is applied, as by \`quorate up\`.`;
    return { case: "member-list", summary, members: [] };
  }
  if (choice.kind === "rebuild") return rebuilding(situation, survivors, choice.members);
  if (choice.kind === "start") return stoppedMembers(situation, choice.members);
  const isSuccessorFound = (name: string): boolean => spec.members.some((one) => isSuccessorOf(one.name, name));
  const succeeded = choice.kind === "ask" && wasFound(spec) ? choice.members.filter(isSuccessorFound) : [];
  if (succeeded.length === 0) return undamaged(situation);
  return unclear(found, {
    code: "E_MAY_SERVE",
    member: undefined,
    message: `the cluster still lists ${succeeded.join(", ")}, so no successor can join`,
    ...adviceFor(spec, { kind: "recover", gone: succeeded }),
  });
}

function removing({ spec, facts }: Situation, names: readonly string[]): Diagnosis {
  const isLearner = (name: string): boolean => factsAbout(facts, { name }).learner;
  const withMembership = (wanted: string): string[] =>
    names.filter((name) => factsAbout(facts, { name }).membership === wanted);
  // A repair of members that were found has no file to apply.
  const [unstarted] = withMembership("desired");
  if (unstarted !== undefined)
    return unclear(found, {
      code: "E_LEARNER_WAITS",
      member: unstarted,
      message: `the learner ${unstarted} has never started, and keeps other members from joining`,
      ...adviceFor(spec, { kind: "remove-member", member: unstarted }),
    });
  const what = names.map(
    (name) =>
      `${name} is ${isLearner(name) ? "a stuck learner" : "a lost member"} that the cluster file does not name.`,
  );
  const summary = `${found} ${what.join(" ")} The file is applied, as by \`quorate up\`.`;
  return { case: "member-list", summary, members: withMembership("unexpected") };
}

/** The others are further cases. */
function rebuilding(situation: Situation, survivors: readonly Survivor[], [name]: readonly string[]): Diagnosis {
  const one = survivors.find((survivor) => survivor.name === name);
  const damage = one && troubleOf(situation, one, survivors);
  invariant(one !== undefined && damage !== undefined, "only a member with a trouble is rebuilt");
  const summary = `${found} ${describeDamage(one.name, damage)}. It gets its data from the others, as by \`quorate rebuild\`.`;
  const setAside = judgeCopies(survivors).replacing(one);
  return { case: "damaged-member", summary, members: [one.name], setAside: setAside === undefined ? [] : [setAside] };
}

function undamaged(situation: Situation): Diagnosis {
  const { spec, facts } = situation;
  const reachable = spec.members.filter((member) => factsAbout(facts, member).reachable === "yes");
  const isMissed = (member: MemberSpec): boolean =>
    hasPlace(spec, member) || (isVoter(factsAbout(facts, member)) && factsAbout(facts, member).serving !== "yes");
  const away = spec.members.filter((member) => !reachable.includes(member) && isMissed(member)).map(({ name }) => name);
  const areAllRead = reachable.every(({ name }) => isRepairable(situation, name));
  const rest = `No damage was found${areAllRead ? "" : " on the nodes that have a manifest"}.`;
  const sentences = [found, away.length > 0 ? toDoAbout(situation, away) : rest, ...unlessAlone(spec)];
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

/** @param away the members whose hosts are not reached */
function toDoAbout({ spec, facts }: Situation, away: readonly string[]): string {
  const run = (...words: readonly string[]): string => quorateText(spec, ...words);
  const host = `the host of ${away.join(", ")}`;
  if (!hasClusterFile(spec)) {
    const naming = clusterTargetOf(spec).kind === "machines" ? ", and name every host with --ssh" : "";
    const gone = away.flatMap((name) => (facts.members[name]?.listed === "absent" ? [] : ["--gone", name]));
    if (gone.length === 0) return `To add ${away.join(", ")} again, provide a host, and run ${run("recover")}.`;
    return `Bring back ${host}${naming}. If it is gone for good, run ${run("recover", ...gone)}.`;
  }
  const without = platformKeeps(spec, "nodes")
    ? `remove its member with ${run("up", "--remove", "MEMBER")}`
    : "replace it in the cluster file";
  return `Bring back ${host}, or ${without}, and run ${run("recover")} again.`;
}
