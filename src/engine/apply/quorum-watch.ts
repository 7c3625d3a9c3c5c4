/** Reports a quorum that is lost during a wait, and ends the wait when the quorum does not return in time. */
import { again, byHand, onlyIf, quorate, withFile, withoutFile } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Facts, MemberFacts } from "../observe/facts.ts";
import { isLive, isVoter, quorumOf, runningQuorum } from "../observe/quorum.ts";
import type { Plan } from "../plan/plan.ts";
import type { RunWorld } from "../../world/upkeep-world.ts";
import type { Emit } from "./events.ts";
import type { Watcher } from "./watcher.ts";

/** Milliseconds between two checks, and for which voters must be missing: a supervisor may restart them. */
const pause = 1_000;
const timeout = 15_000;

/**
 * Whether the cluster has a quorum before and after the plan. If so, losing the quorum in between ends the run. Voters
 * that are not seen may keep it, so it is not watched then.
 */
export const keepsQuorum = ({ before, after }: Plan): boolean =>
  [before, after].map(runningQuorum).every(({ spare, unseen }) => spare >= 0 && unseen === undefined);

export interface RunContext {
  readonly world: RunWorld;
  readonly watcher: Watcher;
  readonly emit: Emit;
}

export interface Waiting extends RunContext {
  /** Whether the cluster has a quorum before and after the plan. If so, losing it ends a wait. */
  readonly keepsQuorum: boolean;
  /** Replaces the step's own timeout. */
  readonly limitMs?: number;
}

interface Missing {
  readonly names: readonly string[];
  /** The remaining voters are a quorum. */
  readonly isEnough: boolean;
}

function servingQuorum({ members }: Facts): boolean {
  const voters = Object.values(members).filter(isVoter);
  return voters.filter(({ serving }) => serving === "yes").length >= quorumOf(voters.length);
}

function whyGone(name: string, member: MemberFacts | undefined): string {
  if (member?.reachable === "unknown") return `${name} does not answer`;
  return member?.reachable === "yes" ? `${name} does not run` : `the host of ${name} cannot be reached`;
}

/** Reports that a lost quorum is back, if the last observation shows that. */
export function reportRestoredQuorum({ watcher, emit }: RunContext): void {
  if (!watcher.quorumLost || !servingQuorum(watcher.facts())) return;
  watcher.quorumLost = false;
  emit({ type: "quorum-restored" });
}

export class QuorumWatch {
  readonly #member: string;
  readonly #context: Waiting;
  #lookedAt: number;
  #lostSince: number | undefined;

  /** @param member the member that is waited for; it always counts, since its own failure is reported separately */
  constructor(member: string, context: Waiting) {
    this.#member = member;
    this.#context = context;
    this.#lookedAt = context.world.clock.elapsed();
  }

  /** @throws QuorateError E_NO_QUORUM when the quorum has been lost for `timeout` milliseconds; E_LIST_CHANGED */
  async look(): Promise<void> {
    const { world, watcher, keepsQuorum: isKept } = this.#context;
    watcher.list?.demandUnchanged();
    const now = world.clock.elapsed();
    if (!isKept || now - this.#lookedAt < pause) return;
    this.#lookedAt = now;
    await watcher.observeCluster();
    const silent = this.#others(({ serving }) => serving !== "yes");
    this.#report(silent);
    // Hosts are observed only when too few voters serve, since every unreachable host causes a wait.
    if (!silent.isEnough) await Promise.all(silent.names.map((name) => watcher.look(name, "host")));
    const gone = this.#others((member) => !isLive(member));
    if (gone.isEnough) {
      this.#lostSince = undefined;
      return;
    }
    this.#lostSince ??= now;
    if (now - this.#lostSince < timeout) return;
    const { members } = watcher.facts();
    const reasons = gone.names.map((name) => whyGone(name, members[name]));
    const message = `the cluster has lost its quorum during this step: ${reasons.join(", ")}`;
    throw new QuorateError("E_NO_QUORUM", message, {
      where: this.#member,
      remedies: [
        withFile(byHand`bring these members back (${quorate("up")} starts those that are stopped)`),
        withoutFile(byHand`see ${quorate("status")}, bring enough members back`),
        again,
        withFile(onlyIf("they are lost", byHand`run ${quorate("recover")}`)),
      ],
    });
  }

  /** Reports once for all waits that run in parallel, and before hosts are observed, which can take long. */
  #report({ names, isEnough }: Missing): void {
    const { watcher, emit } = this.#context;
    if (!isEnough && !watcher.quorumLost) {
      watcher.quorumLost = true;
      emit({ type: "quorum-lost", members: names, waitsMilliseconds: timeout });
    } else reportRestoredQuorum(this.#context);
  }

  /** The other voters that are missing, and whether the remaining voters are a quorum. */
  #others(isMissing: (member: MemberFacts) => boolean): Missing {
    const voters = Object.entries(this.#context.watcher.facts().members).filter(([, member]) => isVoter(member));
    const missing = voters.filter(([name, member]) => name !== this.#member && isMissing(member));
    return {
      names: missing.map(([name]) => name),
      isEnough: voters.length - missing.length >= quorumOf(voters.length),
    };
  }
}
