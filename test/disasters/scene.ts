/** The lab and the cluster that the disasters of one test file share. */
import { existsSync } from "node:fs";
import { expect } from "vitest";
import type { Ended } from "../lab/execute.ts";
import { ourUnits } from "../lab/fault-places.ts";
import type { Lab } from "../lab/lab.ts";
import { Operator, said, type OperatorOptions } from "../lab/operator.ts";
import { harm } from "../harness/harms.ts";
import { KnownClients } from "./clients.ts";

export class Scene {
  /** New for each disaster. */
  clients = new KnownClients(() => this.operator);
  readonly lab: Lab;
  /** A disaster may put another operator here, such as one on a clean machine. */
  operator: Operator;
  options: OperatorOptions;

  constructor(lab: Lab, operator: Operator, options: OperatorOptions) {
    this.lab = lab;
    this.operator = operator;
    this.options = options;
  }

  /** Run `quorate ARGS`, which must succeed. */
  async must(...args: readonly string[]): Promise<Ended> {
    const ended = await this.operator.quorate(args);
    expect(ended.code, `quorate ${args.join(" ")}: ${said(ended)}`).toBe(0);
    return ended;
  }

  /** Run `quorate ARGS`, which must fail with this error code. */
  async fails(code: string, ...args: readonly string[]): Promise<Ended> {
    const ended = await this.operator.quorate(args);
    expect(said(ended)).toContain(code);
    expect(ended.code, said(ended)).not.toBe(0);
    return ended;
  }

  /** Write the cluster file again, with these changes. */
  async rewrite(changes: OperatorOptions): Promise<void> {
    this.options = { ...this.options, ...changes };
    this.operator = await Operator.of(this.lab, { ...this.options, folder: this.operator.folder });
  }

  /** Kill etcd on these hosts, and delete its data. */
  async wipe(hosts = this.lab.hosts.filter(({ isUp }) => isUp)): Promise<void> {
    await harm(
      ourUnits,
      "emptied",
      hosts.filter((host) => existsSync(ourUnits.dataOf(host))),
    );
  }
}
