/** The driver for hosts whose members run in the units that quorate writes from a cluster file. */
import { existsSync } from "node:fs";
import { KnownClients } from "../../disasters/clients.ts";
import type { ExecuteOptions, Timed } from "../../lab/execute.ts";
import { ourUnits } from "../../lab/fault-places.ts";
import type { LabHost } from "../../lab/host.ts";
import type { Lab } from "../../lab/lab.ts";
import { Operator, type OperatorOptions } from "../../lab/operator.ts";
import { harm } from "../harms.ts";
import type { Driver } from "../place.ts";

export class OwnUnits implements Driver {
  /** The operator's folder has the cluster file. */
  readonly words: readonly string[] = [];
  readonly lab: Lab;
  /** A test may put another operator here, such as one on a clean machine. */
  operator: Operator;
  /** What the cluster file says. */
  options: OperatorOptions;
  /** They write and watch once a test has started them. */
  clients: KnownClients = new KnownClients(() => this.operator);

  private constructor(lab: Lab, operator: Operator, options: OperatorOptions) {
    this.lab = lab;
    this.operator = operator;
    this.options = options;
  }

  /** Only writes the cluster file, for members that run already or that the test builds. */
  static async of(lab: Lab, options: OperatorOptions = {}): Promise<OwnUnits> {
    return new OwnUnits(lab, await Operator.of(lab, options), options);
  }

  /** Builds the cluster with `quorate up`. If that fails, the lab is destroyed. */
  static async up(lab: Lab, options: OperatorOptions = {}): Promise<OwnUnits> {
    await using undo = new AsyncDisposableStack();
    undo.defer(() => lab.destroy());
    const place = await OwnUnits.of(lab, options);
    await place.operator.exits(0, ["up", "--yes"]);
    undo.move();
    return place;
  }

  get members(): readonly string[] {
    return this.options.members ?? this.lab.hosts.map(({ name }) => name);
  }

  remove(): Promise<void> {
    this.clients.stop();
    return this.lab.destroy();
  }

  quorate(args: readonly string[], options?: ExecuteOptions): Promise<Timed> {
    return this.operator.quorate(args, options);
  }

  async etcdctl(member: string, args: readonly string[], input?: string): Promise<Timed> {
    const ETCDCTL_ENDPOINTS = `https://${this.lab.host(member).address}:2379`;
    return (await this.operator.exportedEtcdctl({ ETCDCTL_ENDPOINTS }))(args, input);
  }

  dataOf(member: string): string {
    return ourUnits.dataOf(this.lab.host(member));
  }

  /** The members are killed, and stay down. */
  whileDown(members: readonly string[], work: () => void): Promise<void> {
    return ourUnits.whileDown(
      members.map((member) => this.lab.host(member)),
      work,
    );
  }

  /** The units on each member's host. */
  objects(): Promise<readonly string[]> {
    const script = "ls /etc/systemd/system /run/systemd/system";
    return Promise.all(this.members.map((member) => this.lab.host(member).must(script)));
  }

  /** Writes the cluster file again, with these changes. */
  async rewrite(changes: OperatorOptions): Promise<void> {
    this.options = { ...this.options, ...changes };
    this.operator = await Operator.of(this.lab, { ...this.options, folder: this.operator.folder });
  }

  /** Kills etcd on these hosts, and deletes its data. */
  wipe(hosts: readonly LabHost[] = this.lab.hosts.filter(({ isUp }) => isUp)): Promise<void> {
    return harm(
      ourUnits,
      "emptied",
      hosts.filter((host) => existsSync(ourUnits.dataOf(host))),
    );
  }
}
