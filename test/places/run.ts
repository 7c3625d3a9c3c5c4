/** What one run of quorate does with the place of a cluster's only member. */
import type { Host, HostAction, LockHolder, Reachable } from "../../src/adapters/host/host.ts";
import type { Connection } from "../../src/cluster-file/connection.ts";
import { loadSpec } from "../../src/cluster-file/load.ts";
import type { HostsRequest } from "../../src/cluster-file/machines.ts";
import type { Place } from "../../src/cluster-file/place.ts";
import type { MemberSpec, Spec } from "../../src/cluster-file/spec.ts";
import { placeOf } from "../../src/cluster-file/target.ts";
import type { WorkloadRequest } from "../../src/cluster-file/workload.ts";
import { startOf } from "../../src/engine/observe/member-start.ts";
import { questionFor } from "../../src/engine/observe/question.ts";
import { killMember, type KillMember } from "../../src/engine/steps/kill-member.ts";
import type { StepContext } from "../../src/engine/steps/step.ts";
import { findOnHosts } from "../../src/jobs/connect/machines/on-hosts.ts";
import { repairSpecOf } from "../../src/jobs/connect/machines/repair-spec.ts";
import { findWorkload } from "../../src/jobs/connect/workload/find-workload.ts";
import { openWorld } from "../../src/world/open.ts";
import type { World } from "../../src/world/world.ts";

export type Target =
  | { readonly file: string }
  | { readonly hosts: HostsRequest }
  | { readonly workload: WorkloadRequest };

export interface Found {
  readonly kind: Place["kind"];
  readonly name: string;
  readonly data: string;
  readonly settings: Readonly<Record<string, string>>;
}

const { env } = process;

function connectionTo(target: Target): Promise<Connection> {
  if ("file" in target) return loadSpec(target.file);
  return "hosts" in target ? findOnHosts(target.hosts, { env }) : findWorkload(target.workload, { env });
}

export class Run {
  readonly #spec: Spec;
  readonly #member: MemberSpec;
  readonly #world: World;
  readonly #host: Host;

  private constructor(spec: Spec, member: MemberSpec, world: World) {
    this.#spec = spec;
    this.#member = member;
    this.#world = world;
    this.#host = world.host(member.name);
  }

  static async open(target: Target): Promise<Run> {
    const spec = await repairSpecOf(await connectionTo(target), env);
    const [member, ...others] = spec.members;
    if (member === undefined || others.length > 0) throw new Error(`${spec.members.length} members were found`);
    return new Run(spec, member, await openWorld(spec));
  }

  async found(): Promise<Found> {
    const member = this.#member;
    const flags = Object.entries(startOf(member, await this.observe())?.flags ?? {});
    const settings = Object.fromEntries(flags.map(([flag, { value }]) => [flag, value]));
    return { kind: placeOf(this.#spec, member).kind, name: member.name, data: member.paths.data, settings };
  }

  async observe(): Promise<Reachable> {
    const observed = await this.#host.observe({ ...questionFor(this.#spec, this.#member, []), log: true });
    if (observed.reach === "unreachable") throw observed.error;
    return observed;
  }

  /** As in a plan, a control plane beside the member stops first. Other places ignore that action. */
  stop(): Promise<void> {
    return this.#host.act([{ do: "stop-control-plane" }, { do: "stop", unit: this.#member.unit, graceSeconds: 15 }]);
  }

  start(): Promise<void> {
    return this.#host.act([{ do: "start", unit: this.#member.unit }, { do: "start-control-plane" }]);
  }

  /** Runs the step of a drill, with its undo. */
  async kill(): Promise<void> {
    const { name: member, unit, client } = this.#member;
    const observed = await this.observe();
    const step: KillMember = { kind: "kill-member", member, unit, role: "leader", config: "", version: "" };
    const context: StepContext = {
      spec: this.#spec,
      world: this.#world,
      hostOf: () => observed,
      urlOf: () => client.url,
      progress: () => undefined,
      warn: () => undefined,
    };
    await killMember.run(step, context, undefined);
  }

  /** @param directory below the data directory. @returns the sizes by name */
  async list(directory: string): Promise<Record<string, number>> {
    const path = `${this.#member.paths.data}/${directory}`;
    const files = await this.#ask<ReadonlyMap<string, number>>((answer) => ({ do: "list-files", path, answer }));
    return Object.fromEntries(files);
  }

  /** @param file below the data directory. @returns the bytes in hexadecimal */
  async read(file: string, offset: number, length: number): Promise<string> {
    const path = `${this.#member.paths.data}/${file}`;
    const bytes = await this.#ask<Uint8Array>((answer) => ({ do: "read-part", path, offset, length, answer }));
    return Buffer.from(bytes).toString("hex");
  }

  lock(holder: LockHolder): Promise<LockHolder | undefined> {
    return this.#host.lock(holder);
  }

  unlock(): Promise<void> {
    return this.#host.unlock();
  }

  close(): Promise<void> {
    return this.#world.close();
  }

  async #ask<T>(actionOf: (answer: (value: T) => void) => HostAction): Promise<T> {
    const answers: T[] = [];
    await this.#host.act([actionOf((value) => void answers.push(value))]);
    if (answers[0] === undefined) throw new Error("the host gave no answer");
    return answers[0];
  }
}
