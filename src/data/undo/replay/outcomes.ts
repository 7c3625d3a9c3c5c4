/**
 * Follows a request through its branches (server/etcdserver/txn). etcd decides all comparisons, also the nested ones,
 * and checks the operations on that path, before it writes. One failed check refuses the whole request.
 */
import { isInRange } from "../history.ts";
import { both, either, no, not, unlikely, yes, type Chance } from "./chance.ts";
import { demandedRevision } from "./key-state.ts";
import type { Condition, Delete, Operation, Put, Read, Transaction } from "./operation.ts";

export interface Judge {
  holds(condition: Condition): Chance;
  accepts(operation: Put | Read): Chance;
}

/** An outcome is one path through a request, as far as it concerns one key. */
export interface Outcome {
  readonly write: Put | Delete | undefined;
  readonly isAccepted: Chance;
  /** Clients expect their comparisons to hold, so each failed one makes a path less likely. */
  readonly surprises: number;
  /** The path shows that the key's revision is `matched`, or that it is not `missed`. */
  readonly matched: bigint | undefined;
  readonly missed: bigint | undefined;
}

export interface Reach {
  /** Each write has the chance that it is on the path. */
  readonly writes: Map<Put | Delete, Chance>;
  isAccepted: Chance;
}

const holdsAll = ({ conditions }: Transaction, judge: Judge): Chance =>
  conditions.reduce<Chance>((chance, one) => both(chance, judge.holds(one)), yes);

export function reachOf(request: Operation, judge: Judge): Reach {
  const reach: Reach = { writes: new Map(), isAccepted: yes };
  function visit(operation: Operation, chance: Chance): void {
    if (chance === no) return;
    if (operation.kind === "transaction") {
      const holds = holdsAll(operation, judge);
      for (const one of operation.success) visit(one, both(chance, holds));
      for (const one of operation.failure) visit(one, both(chance, not(holds)));
      return;
    }
    if (operation.kind !== "read") reach.writes.set(operation, chance);
    if (operation.kind !== "delete")
      reach.isAccepted = both(reach.isAccepted, either(not(chance), judge.accepts(operation)));
  }
  visit(request, yes);
  return reach;
}

export function outcomesOf(request: Operation, key: string, judge: Judge): readonly Outcome[] {
  function follow(outcomes: readonly Outcome[], operation: Operation): readonly Outcome[] {
    if (operation.kind === "transaction") return branch(outcomes, operation);
    const accepts = operation.kind === "delete" ? yes : judge.accepts(operation);
    const write = operation.kind !== "read" && isInRange(key, operation.range) ? operation : undefined;
    if (write === undefined && accepts === yes) return outcomes;
    return outcomes.map((one) => ({ ...one, write: write ?? one.write, isAccepted: both(one.isAccepted, accepts) }));
  }
  function branch(outcomes: readonly Outcome[], transaction: Transaction): Outcome[] {
    const { conditions, success, failure } = transaction;
    const holds = holdsAll(transaction, judge);
    const own = conditions.find(({ range }) => range.start === key);
    const revision = own && demandedRevision(own.compare);
    const ifHolds = (one: Outcome): Outcome => ({
      ...one,
      matched: one.matched ?? revision,
      surprises: one.surprises + (holds === unlikely ? 2 : 0),
    });
    const ifFails = (one: Outcome): Outcome => ({
      ...one,
      missed: one.missed ?? (conditions.length === 1 ? revision : undefined),
      surprises: one.surprises + ((revision ?? 0n) > 0n ? 2 : 1),
    });
    return distinct([
      ...(holds === no ? [] : success.reduce(follow, outcomes.map(ifHolds))),
      ...(holds === yes ? [] : failure.reduce(follow, outcomes.map(ifFails))),
    ]);
  }
  return follow([{ write: undefined, isAccepted: yes, surprises: 0, matched: undefined, missed: undefined }], request);
}

/** Paths with the same result become one, so that nested transactions do not multiply them. */
function distinct(outcomes: readonly Outcome[]): Outcome[] {
  const kept: Outcome[] = [];
  for (const one of outcomes) {
    const at = kept.findIndex(({ write, isAccepted }) => write === one.write && isAccepted === one.isAccepted);
    const twin = kept[at];
    if (twin === undefined) kept.push(one);
    else
      kept[at] = {
        ...one,
        surprises: Math.min(one.surprises, twin.surprises),
        matched: one.matched === twin.matched ? one.matched : undefined,
        missed: one.missed === twin.missed ? one.missed : undefined,
      };
  }
  return kept;
}
