/**
 * A small model of what steps do to real etcd members. It shares no code with the effects of steps, which describe the
 * expected result. The model describes what can happen.
 */
import type { Facts, MemberFacts } from "../../src/engine/observe/facts.ts";
import { desiredOf } from "../../src/engine/plan/desired.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import type { Step } from "../../src/engine/steps/kinds.ts";
import { hasQuorum } from "./live.ts";

export interface ModelMember {
  readonly role: "voter" | "learner" | "none";
  /** Its process runs and is connected to the cluster. */
  readonly up: boolean;
  /** full: all acknowledged writes. stale: data that may lack the newest writes. none: no data. */
  readonly copy: "full" | "stale" | "none";
  /** It has had data under its member ID, so it must not start without data. */
  readonly started: boolean;
  readonly version: string;
  readonly leads: boolean;
  /** Its disk is not lost. */
  readonly hasDisk: boolean;
  /** Peer URLs: the one in the member list, and the one on which its process listens. */
  readonly listedPeerUrl: string;
  readonly listensAt: string;
}

export type Members = ReadonlyMap<string, ModelMember>;

export const quorate = (members: Members): boolean =>
  hasQuorum([...members.values()].map(({ role, up }) => ({ voter: role === "voter", live: up })));

/**
 * All states of the cluster that these facts allow. Without a member list, a former member that may have data can be a
 * voter or not.
 */
export function possibleStatesOf(facts: Facts, spec: Spec): Members[] {
  const isDoubtful = ({ listed, membership, data }: MemberFacts): boolean =>
    listed === "unknown" && membership !== "desired" && data !== "absent";
  const doubtful = Object.values(facts.members).some(isDoubtful);
  const states = [...copiesIn(facts, spec, false), ...(doubtful ? copiesIn(facts, spec, true) : [])];
  const wrong = Object.keys(facts.members).filter((name) => facts.members[name]?.corrupt === true);
  return wrong.length === 0 ? states : states.map((state) => withoutCopies(state, wrong));
}

/** A corrupt member has the same log as the others, but no copy of their database. This is like a lost disk. */
const withoutCopies = (state: Members, wrong: readonly string[]): Members =>
  new Map([...state].map(([name, model]) => [name, wrong.includes(name) ? { ...model, hasDisk: false } : model]));

/**
 * A majority of voters has the acknowledged writes: those that are caught up and, if they are too few, others whose
 * state is unknown or whose disk is lost. Each smallest choice of these others is one possible state.
 */
function copiesIn(facts: Facts, spec: Spec, formerVote: boolean): Members[] {
  const seen = new Map(
    Object.entries(facts.members).map(([name, member]) => [
      name,
      modelMemberOf(member, listenerOf(name, member, spec), formerVote),
    ]),
  );
  const voters = [...seen].filter(([, { role }]) => role === "voter");
  const full = voters.filter(([, { copy }]) => copy === "full").length;
  const missing = Math.floor(voters.length / 2) + 1 - full;
  if (missing <= 0) return [seen];
  const candidates = voters.filter(([, { copy }]) => copy !== "full").map(([name]) => name);
  return choose(candidates, missing).map((chosen) => {
    const state = new Map(seen);
    for (const name of chosen) {
      const model = state.get(name);
      if (model?.copy === "stale") state.set(name, { ...model, copy: "full" });
    }
    return state;
  });
}

function choose(names: readonly string[], count: number): string[][] {
  if (count === 0) return [[]];
  return names.flatMap((name, index) => choose(names.slice(index + 1), count - 1).map((rest) => [name, ...rest]));
}

/** It was started with the desired configuration, or with an earlier one, which had the URL of the member list. */
function listenerOf(name: string, { config, version, arch, listedPeerUrl }: MemberFacts, spec: Spec): string {
  const member = spec.members.find((one) => one.name === name);
  return member !== undefined && version !== "" && config === desiredOf(spec, member, version, arch).config
    ? member.peer.url
    : listedPeerUrl;
}

function modelMemberOf(member: MemberFacts, listensAt: string, formerVote: boolean): ModelMember {
  const { membership, listed, learner, process, peer, serving, caughtUp, data, reachable, version, leader } = member;
  const onList =
    listed === "started" ||
    listed === "unstarted" ||
    (listed === "unknown" && (formerVote || membership === "desired"));
  const had =
    listed === "started" ||
    (listed === "unknown" && (data === "ours" || member.marker === "yes" || reachable !== "yes"));
  const holds = data === "ours" || (data === "unknown" && listed !== "unstarted" && listed !== "absent");
  return {
    role: !onList ? "none" : learner ? "learner" : "voter",
    // A started member votes as soon as its peers can connect to it, but serves only with a quorum.
    up: serving === "yes" || (process === "up" && peer === "yes"),
    copy: !holds ? "none" : serving === "yes" && caughtUp === "yes" ? "full" : "stale",
    started: had,
    version,
    leads: leader,
    hasDisk: reachable === "yes" || serving === "yes",
    listedPeerUrl: member.listedPeerUrl,
    listensAt,
  };
}

export interface Moment {
  readonly members: Members;
  /** The step has not ended yet. */
  readonly midStep: boolean;
}

/**
 * @returns the moments of a step, of which the last is its end; and reasons why etcd would refuse it, or why it is
 * wrong
 */
export function perform(step: Step, before: Members, spec: Spec): { moments: Moment[]; objections: string[] } {
  const own = before.get(step.member);
  const objections: string[] = [];
  const object = (when: boolean, what: string): void => {
    if (when) objections.push(what);
  };
  const end = (members: Members): Moment => ({ members, midStep: false });
  if (own === undefined) return { moments: [end(before)], objections: [`unknown member ${step.member}`] };
  const change = (part: Partial<ModelMember>, to: Members = before): Members => {
    const now = to.get(step.member) ?? own;
    return new Map([...to, [step.member, { ...now, ...part }]]);
  };
  const url = spec.members.find(({ name }) => name === step.member)?.peer.url ?? own.listedPeerUrl;
  switch (step.kind) {
    case "start-member": {
      object(
        own.copy === "none" && own.started && own.role !== "none",
        "starts empty under an identity that has had data",
      );
      object(own.role === "none" && before.size > 0 && quorate(before), "starts although it is not in the member list");
      object(
        own.copy === "none" && own.role === "learner" && own.listedPeerUrl !== url,
        "a new member starts with another address than in the member list",
      );
      const started = { up: true, started: true, version: step.version, listensAt: url };
      const begun = change({ ...started, copy: own.copy === "none" ? "stale" : own.copy });
      return { moments: [end(quorate(begun) ? caughtUp(begun, step.member) : begun)], objections };
    }
    case "kill-member":
    case "restart-member": {
      const away = written(change({ up: false, leads: false, copy: own.copy }));
      const up = new Map([
        ...away,
        [step.member, { ...(away.get(step.member) ?? own), up: true, version: step.version, listensAt: url }],
      ]);
      return {
        moments: [{ members: away, midStep: true }, end(quorate(up) ? caughtUp(up, step.member) : up)],
        objections,
      };
    }
    case "update-member":
      object(own.role === "learner", "a learner would be promoted silently");
      object(!quorate(before), "no quorum to change a member");
      if (!own.up || own.listensAt === step.to)
        return { moments: [end(change({ listedPeerUrl: step.to }))], objections };
      // From now on, the other members connect to the new address, on which it does not listen yet.
      return {
        moments: [{ members: written(change({ up: false, leads: false, listedPeerUrl: step.to })), midStep: true }],
        objections,
      };
    case "add-member":
      object(!quorate(before), "no quorum to add a member");
      object(
        [...before.values()].some(({ role }) => role === "learner"),
        "a second learner",
      );
      return {
        moments: [end(change({ role: "learner", started: false, listedPeerUrl: step.peerUrl }, committed(before)))],
        objections,
      };
    // The guard of this step waits until a running member has caught up.
    case "promote-member":
      object(own.role !== "learner", "promotes a member that is not a learner");
      object(!own.up, "promotes a learner that has not caught up");
      object(!quorate(before), "no quorum to promote a member");
      return { moments: [end(caughtUp(change({ role: "voter" }, committed(before)), step.member))], objections };
    case "remove-member": {
      const after = change({ role: "none", up: false, leads: false }, committed(before));
      object(!quorate(before), "no quorum to remove a member");
      object(!quorate(after), "no quorum without the removed member");
      return { moments: [end(written(after))], objections };
    }
    case "move-leader": {
      const to = before.get(step.to);
      object(!own.leads, "transfers leadership from a member that is not the leader");
      object(to?.role !== "voter" || !to.up || to.copy !== "full", "transfers leadership to a member that cannot lead");
      if (to === undefined) return { moments: [end(before)], objections };
      return { moments: [end(new Map([...change({ leads: false }), [step.to, { ...to, leads: true }]]))], objections };
    }
    case "retire-member":
      object(own.role !== "none", "cleans up the host of a current member");
      return { moments: [end(change({ up: false, copy: "none", started: false }))], objections };
    case "move-aside":
      object(own.copy !== "none" && (own.role !== "none" || own.up), "moves the data of a current member");
      return { moments: [end(change({ copy: "none", hasDisk: true }))], objections };
    case "allow-downgrade": {
      const minors = [...before.values()].flatMap(({ role, up, version }) =>
        role !== "none" && up ? [minorOf(version)] : [],
      );
      object(Math.min(...minors) !== minorOf(step.line) + 1, "a downgrade that is not by one minor version");
      return { moments: [end(before)], objections };
    }
    case "compact":
      object(!quorate(before), "no quorum to compact");
      object(
        step.members.some((name) => !isFit(before.get(name))),
        "compacts through a member that lacks data",
      );
      return { moments: [end(before)], objections };
    case "disarm-alarm":
      object(!quorate(before), "no quorum to disarm an alarm");
      return { moments: [end(before)], objections };
    // The process keeps running and keeps its data, but does not answer meanwhile.
    case "defragment-member": {
      object(!isFit(own), "defragments a member that is not a caught-up voter");
      const paused = written(change({ up: false }));
      const back = new Map([...paused, [step.member, { ...(paused.get(step.member) ?? own), up: true }]]);
      return { moments: [{ members: paused, midStep: true }, end(caughtUp(back, step.member))], objections };
    }
    case "stop-spare-member":
      return { moments: [end(change({ up: false }))], objections };
    case "stop-member":
      object(own.role !== "none", "stops a member permanently");
      return { moments: [end(change({ up: false }))], objections };
    case "remove-files":
      return { moments: [end(change({ up: false }))], objections: ["stops a member permanently"] };
    default:
      return { moments: [end(before)], objections };
  }
}

const isFit = (model: ModelMember | undefined): boolean => model?.role === "voter" && model.up && model.copy === "full";

const minors = new Map<string, number>();

export function minorOf(version: string): number {
  const minor = minors.get(version) ?? Number(version.split(".")[1] ?? "0");
  minors.set(version, minor);
  return minor;
}

/** The step waits until the member has the data of the others. */
function caughtUp(members: Members, name: string): Members {
  const model = members.get(name);
  return model === undefined ? members : new Map([...members, [name, { ...model, copy: "full" }]]);
}

/** While a quorum serves, clients write. Members that are down lack these writes. */
function written(members: Members): Members {
  if (!quorate(members)) return members;
  const kept = [...committed(members)].map(
    ([name, model]) =>
      [name, !model.up && model.copy === "full" ? { ...model, copy: "stale" as const } : model] as const,
  );
  return new Map(kept);
}

/** etcd commits an entry once a majority has it and all earlier ones, so lagging voters catch up if they are needed. */
function committed(members: Members): Members {
  const voters = [...members].filter(([, { role }]) => role === "voter");
  let missing = Math.floor(voters.length / 2) + 1 - voters.filter(([, { up, copy }]) => up && copy === "full").length;
  const after = new Map(members);
  for (const [name, model] of voters) {
    if (missing <= 0 || !model.up || model.copy === "full") continue;
    after.set(name, { ...model, copy: "full" });
    missing -= 1;
  }
  return after;
}
