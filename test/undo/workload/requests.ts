/** Seeded requests for etcd. Every value is sent once, so a value names its request. */
import type { Dice } from "../../cases/dice.ts";
import type { Txn } from "../../../src/adapters/etcd/keys/api.ts";
import type { Compare, RequestOp } from "../../../src/adapters/etcd/proto/rpc.ts";
import { compare, op } from "../../etcd-client/client.ts";

export class Requests {
  /** The revision that the watch has reached. */
  revision: bigint = 1n;
  /** Leases that were granted lately. Some of them have ended. */
  leases: bigint[] = [1n];
  readonly #dice: Dice;
  #values: number = 0;

  constructor(dice: Dice) {
    this.#dice = dice;
  }

  value(): string {
    this.#values += 1;
    return `<${this.#values}>`;
  }

  key(): string {
    return `/app/${this.#dice.oneOf("a", "a", "b")}/${this.#dice.below(10)}`;
  }

  lease(): bigint {
    return this.#dice.oneIn(5) ? this.#dice.oneOf(...this.leases) : 0n;
  }

  write(key: string = this.key()): RequestOp {
    const dice = this.#dice;
    const prevKv = dice.oneIn(8);
    if (dice.oneIn(40)) return op.deleteRange(key, { rangeEnd: this.key(), prevKv });
    if (dice.oneIn(8)) return op.deleteRange(key, { prevKv });
    if (dice.oneIn(20)) return op.put(key, "", { ignoreValue: true, lease: this.lease() });
    if (dice.oneIn(20)) return op.put(key, this.value(), { ignoreLease: true });
    return op.put(key, this.value(), { lease: this.lease(), prevKv });
  }

  transaction(depth: number = 0): Txn {
    const dice = this.#dice;
    const key = this.key();
    const branch = (): RequestOp[] => {
      const operations = [this.write(dice.oneIn(3) ? this.key() : key)];
      if (depth < 2 && dice.oneIn(4)) operations.push(op.txn(this.transaction(depth + 1)));
      if (dice.oneIn(150)) operations.push(op.range(key, { revision: this.#pastRevision() }));
      return operations;
    };
    if (depth === 0 && dice.oneIn(15)) return { success: [op.txn(this.transaction(1))] };
    return {
      compare: dice.oneIn(5) ? [this.#condition(key), this.#condition(this.key())] : [this.#condition(key)],
      success: branch(),
      failure: dice.oneIn(3) ? branch() : [],
    };
  }

  #pastRevision(): bigint {
    return BigInt(Math.max(1, Number(this.revision) - this.#dice.below(80)));
  }

  #condition(key: string): Compare {
    const dice = this.#dice;
    const condition = dice.oneOf(
      compare.version(key, dice.oneOf("=", ">", "<"), BigInt(dice.below(3))),
      compare.createRevision(key, dice.oneOf("=", "!="), 0n),
      compare.modRevision(key, dice.oneOf("<", ">", "="), this.#pastRevision()),
      compare.value(key, dice.oneOf("=", "!=", ">"), `<${this.#values - dice.below(40)}>`),
      compare.lease(key, "=", this.lease()),
    );
    return dice.oneIn(20) ? { ...condition, rangeEnd: Buffer.from(this.key()) } : condition;
  }
}

/** @returns the operations of both branches, with those of nested transactions */
export function operationsIn({ request }: RequestOp): NonNullable<RequestOp["request"]>[] {
  if (request?.$case !== "requestTxn") return request === undefined ? [] : [request];
  return [request, ...[...request.value.success, ...request.value.failure].flatMap(operationsIn)];
}
