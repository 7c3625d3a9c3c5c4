/** Observes, makes the next move, and repeats. */
import { randomUUID } from "node:crypto";
import { ifEtcdFails } from "../../adapters/etcd/cluster.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { again, byHand, joined, quorate } from "../../base/errors/advice.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import { LeaseLock } from "../../engine/apply/lease-lock.ts";
import { holderOf } from "../../engine/apply/lock.ts";
import { healthDeadline } from "../../engine/observe/health.ts";
import type { UpkeepWorld } from "../../world/upkeep-world.ts";
import { compareData, readEarlier, type Earlier } from "./compare-data.ts";
import { nextMove, type Move } from "./next-move.ts";
import { observeSet, type SetObservation, type SetSite } from "./observe-set.ts";
import { textOf, type MigrationRecord } from "./record.ts";
import type { MigrationStep } from "./report.ts";

export interface MigrationRun {
  readonly goal: MigrationRecord;
  /** That from which the goal was planned. */
  readonly planned: SetObservation;
  /** For the lock. */
  readonly command: string;
  readonly signal: AbortSignal | undefined;
  readonly onStep: (step: MigrationStep) => void;
  /** Called now and then during a long wait. */
  readonly onWait: (why: string) => void;
}

/** Milliseconds without progress. A pod may have to attach its volume, and the chart's probe waits a minute. */
const patienceMs = 600_000;
const pollMs = 1_000;
const reportMs = 30_000;
/** More in a row mean that something undoes them. */
const mostMovesPerMember = 20;

/** @throws QuorateError E_MIGRATE, E_LOCKED, E_CHANGED, E_INTERRUPTED, E_CONTAINER, E_CONTAINER_DENIED */
export async function runMigration(site: SetSite, upkeep: UpkeepWorld, run: MigrationRun): Promise<void> {
  const release = await upkeep.lockRecords(holderOf(run.command, randomUUID(), upkeep.clock.now(), site.connection));
  const lease = new LeaseLock({ spec: site.connection, world: upkeep }, true);
  try {
    await new Mover(site, run, lease).toEnd();
  } finally {
    // A lease that cannot be revoked ends by itself.
    await lease.release().catch(() => undefined);
    await release();
  }
}

class Mover {
  #isCompared = false;
  #earlier: Earlier | undefined;
  private readonly site: SetSite;
  private readonly run: MigrationRun;
  private readonly lease: LeaseLock;

  constructor(site: SetSite, run: MigrationRun, lease: LeaseLock) {
    this.site = site;
    this.run = run;
    this.lease = lease;
  }

  async toEnd(): Promise<void> {
    const { clock } = this.site.world;
    let seen = await observeSet(this.site);
    if (seen.set.metadata.generation !== this.run.planned.set.metadata.generation)
      throw new QuorateError("E_CHANGED", "the StatefulSet was changed after the plan was made; nothing was changed");
    let movedAt = clock.elapsed();
    let reportedAt = movedAt;
    for (let moves = 0; ; seen = await observeSet(this.site)) {
      const move = nextMove(this.run.goal, seen, this.#isCompared);
      if (move.kind === "done") return;
      if (this.run.signal?.aborted === true) throw new QuorateError("E_INTERRUPTED", "the migration is unfinished");
      const why = await this.#make(move, seen);
      if (why === undefined) {
        movedAt = clock.elapsed();
        moves += 1;
        if (moves > mostMovesPerMember * seen.members.length) throw this.#stopped("something undoes its changes");
        continue;
      }
      if (clock.elapsed() - movedAt > patienceMs) throw this.#stopped(why);
      if (clock.elapsed() - Math.max(movedAt, reportedAt) > reportMs) {
        reportedAt = clock.elapsed();
        this.run.onWait(why);
      }
      await clock.sleep(pollMs, this.run.signal);
    }
  }

  /** @returns why it has to wait; undefined when the move was made */
  async #make(move: Move, seen: SetObservation): Promise<string | undefined> {
    if (move.kind === "wait") return move.why;
    if (move.kind === "stop") throw this.#stopped(move.why);
    if (move.kind === "compare") return this.#compare(seen);
    // Without a quorum there is no lease, and an undo must work then.
    if (seen.members.some(({ serves }) => serves)) await this.lease.hold();
    const { editor } = this.site;
    const { goal, onStep } = this.run;
    if (move.kind === "transfer") return this.#transfer(move.pod, move.to, seen);
    if (move.kind === "replace") await this.#replace(move.pod, move.uid, seen);
    else if (move.kind === "define") {
      const isHeld = move.definition.updateStrategy.type === "OnDelete";
      // From now on, a pod that is evicted comes back with the new template, and could not join again.
      if (isHeld) await editor.blockHooks();
      await editor.define(seen.set, move.definition);
      const text = isHeld ? "changed the StatefulSet, with OnDelete" : "put the StatefulSet's updateStrategy back";
      onStep({ kind: "define", text });
    } else if (move.kind === "save") {
      await editor.saveRecord(textOf(goal));
      const what = goal.direction === "forward" ? "saved the old definition" : "noted the undo";
      onStep({ kind: "save", text: `${what} in the Secret ${editor.recordName}` });
    } else if (goal.direction === "forward") {
      await editor.saveRecord(textOf({ ...goal, isFinished: true }));
      onStep({ kind: "close", text: "noted the end of the migration" });
    } else {
      await editor.unblockHooks();
      await editor.removeRecord();
      onStep({ kind: "close", text: `removed the Secret ${editor.recordName}` });
    }
    return undefined;
  }

  async #compare(seen: SetObservation): Promise<string | undefined> {
    const { verdict, text } = await compareData(this.site, seen, this.#earlier);
    if (verdict === "open") return text;
    if (verdict === "differs") throw this.#stopped(text);
    this.#isCompared = true;
    this.run.onStep({ kind: "compare", text });
    return undefined;
  }

  async #transfer(pod: string, to: string, { members }: SetObservation): Promise<string | undefined> {
    const leader = this.site.world.cluster.member(members.find(({ name }) => name === pod)?.url ?? "");
    const id = members.find(({ name }) => name === to)?.status?.memberId ?? "";
    const isMoved = await leader.moveLeader(id, healthDeadline).then(() => true, ifEtcdFails(false));
    if (!isMoved) return `${pod} does not transfer leadership to ${to}`;
    this.run.onStep({ kind: "transfer", pod, text: `transferred leadership from ${pod} to ${to}` });
    return undefined;
  }

  async #replace(pod: string, uid: string, { members }: SetObservation): Promise<void> {
    const member = members.find(({ name }) => name === pod);
    await this.site.editor.blockHooks();
    this.#earlier = member && (await readEarlier(this.site, member));
    this.#isCompared = false;
    await this.site.editor.deletePod(pod, uid);
    this.run.onStep({ kind: "replace", pod, text: `deleted the pod ${pod}; waiting until its successor serves` });
  }

  #stopped(why: string): QuorateError {
    const { connection } = this.site;
    const undo =
      this.run.goal.direction === "forward"
        ? [joined(", or ", byHand`go back with ${quorate("migrate", "--undo")}`)]
        : [];
    return new QuorateError(
      "E_MIGRATE",
      `no further pod is replaced: ${why}`,
      adviceFor(connection, byHand`find the cause with ${quorate("doctor")}`, joined("; then ", again), ...undo),
    );
  }
}
