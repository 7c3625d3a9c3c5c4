/** A sequence of events and quorate runs in a fake world, with a transcript that is compared with a golden file. */
import { expect } from "vitest";
import { attempt, factsNow, type Attempt, type AttemptOptions } from "../fake/attempt.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec, type SampleSpecOptions } from "../fake/sample-spec.ts";
import { attemptLines, factLines } from "../fake/transcript.ts";

export class Scenario {
  readonly world: FakeWorld;
  readonly #lines: string[] = [];

  constructor(options: SampleSpecOptions | Spec = {}) {
    this.world = new FakeWorld("token" in options ? options : sampleSpec(options));
  }

  /** Creates the cluster. */
  async formed(): Promise<void> {
    const { report } = await attempt(this.world);
    expect([report?.outcome, report?.failure]).toEqual(["done", undefined]);
    this.#lines.push(`# a cluster of ${this.world.machines.length} runs`);
  }

  /** Changes the world, and writes the description to the transcript. */
  event(text: string, change: () => void = () => undefined): void {
    change();
    this.#lines.push(`# ${text}`);
  }

  up(options: AttemptOptions & { readonly remark?: string } = {}): Promise<Attempt> {
    return this.#run("up", { ...options, goal: "running" });
  }

  stop(options: AttemptOptions = {}): Promise<Attempt> {
    return this.#run("stop", { ...options, goal: "stopped" });
  }

  destroy(options: AttemptOptions = {}): Promise<Attempt> {
    return this.#run("destroy", { ...options, goal: "absent" });
  }

  async #run(verb: string, options: AttemptOptions & { readonly remark?: string }): Promise<Attempt> {
    if (options.spec !== undefined) this.world.add(options.spec);
    const flags = [
      ...(options.moveAside ?? []).map((member) => ` --move-aside ${member}`),
      ...(options.replaceData ?? []).map((member) => ` --replace-data ${member}`),
      ...(options.remove ?? []).map((member) => ` --remove ${member}`),
      ...(options.downtime === true ? [" --accept-downtime"] : []),
      ...(options.steal === true ? [" --steal-lock"] : []),
    ];
    const done = await attempt(this.world, options);
    const remark = options.remark === undefined ? "" : `   # ${options.remark}`;
    this.#lines.push(`$ quorate ${verb}${flags.join("")}${remark}`, ...attemptLines(done));
    this.#lines.push("hosts", ...factLines(await factsNow(this.world, options)), "");
    return done;
  }

  /** Checks that no lock is held and no member started without its data, and compares the transcript. */
  async expectGolden(golden: string): Promise<void> {
    expect(this.world.machines.filter(({ lock }) => lock !== undefined).map(({ name }) => name)).toEqual([]);
    expect(this.world.etcd.amnesia).toEqual([]);
    await expect(`${this.#lines.join("\n")}\n`).toMatchFileSnapshot(`__golden__/${golden}.txt`);
  }
}
