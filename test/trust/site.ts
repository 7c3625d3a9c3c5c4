/** A cluster of real etcd processes on this machine, created and changed through quorate's modules. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { applyPlan } from "../../src/jobs/run/apply-plan.ts";
import type { Report } from "../../src/engine/apply/apply.ts";
import type { OpenOptions } from "../../src/world/open-options.ts";
import { openWorld } from "../../src/world/open.ts";
import type { Goal, Plan } from "../../src/engine/plan/plan.ts";
import { readSpecFile } from "../../src/cluster-file/load.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { planAgain } from "../../src/jobs/run/plan-again.ts";
import { planOf, survey, type PlanOptions } from "../../src/jobs/run/survey/survey.ts";
import type { World } from "../../src/world/world.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";

export class TrustSite {
  readonly folder = mkdtempSync(join(tmpdir(), "quorate-trust-"));
  readonly file = join(this.folder, "cluster.yaml");
  readonly #ports: readonly number[];
  readonly #version: string;

  private constructor(version: string, ports: readonly number[]) {
    this.#version = version;
    this.#ports = ports;
  }

  /** @param tls value of the field `tls` in the cluster file, as YAML on one line */
  static async of(version: string, tls = "{ validity: { leaf: 365d } }"): Promise<TrustSite> {
    const site = new TrustSite(version, await freePorts(6));
    site.write(tls);
    return site;
  }

  /** @param settings value of `etcd.settings`, in the same form */
  write(tls: string, settings = "{}"): void {
    const members = [0, 1, 2].map(
      (index) =>
        `  m${index}: { client: { port: ${this.#ports[index]} }, peer: { port: ${this.#ports[index + 3]} } }\n`,
    );
    const release = `release: { sources: [given], from: ${etcdFolder(this.#version)} }\n`;
    // A new cluster on a supplied CA must say so. These tests are about certificates, under any name.
    const auth = tls.includes("ca: {") && !/clients:\sany/.test(tls) ? "auth: { enabled: false }\n" : "";
    const text = `name: trust\nhosts: local\netcd: { version: ${this.#version}, settings: ${settings} }\ntls: ${tls}\n${auth}members:\n${members.join("")}${release}`;
    writeFileSync(this.file, text);
  }

  async spec(): Promise<Spec> {
    return (await readSpecFile(this.file, { cwd: this.folder, env: process.env })).spec;
  }

  async in<T>(
    work: (spec: Spec, world: World) => Promise<T>,
    options: OpenOptions = {},
    change = (world: World): World => world,
  ): Promise<T> {
    const spec = await this.spec();
    const world = change(await openWorld(spec, options));
    try {
      return await work(spec, world);
    } finally {
      await world.close();
    }
  }

  plan(options: PlanOptions = {}): Promise<Plan> {
    return this.in(async (spec, world) => planOf(await survey(spec, world), options));
  }

  /** Plans and applies. @throws Error with the failure of a step */
  async up(
    options: PlanOptions & { goal?: Goal } = {},
    open: OpenOptions = {},
    change?: (world: World) => World,
  ): Promise<Plan> {
    return planAgain(() => this.#upOnce(options, open, change));
  }

  #upOnce(options: PlanOptions & { goal?: Goal }, open: OpenOptions, change?: (world: World) => World): Promise<Plan> {
    return this.in(
      async (spec, world) => {
        const surveyed = await survey(spec, world);
        const plan = planOf(surveyed, options);
        if (plan.stages.length > 0) {
          const report: Report = await applyPlan({
            spec,
            world,
            survey: surveyed,
            plan,
            ...options,
            command: "a test",
          });
          if (report.failure !== undefined) throw new Error(JSON.stringify(report.failure));
        }
        return plan;
      },
      open,
      change,
    );
  }

  /** Process IDs by member, read from /proc. */
  async pids(): Promise<Record<string, number>> {
    const { members } = await this.spec();
    const found: Record<string, number> = {};
    for (const pid of readdirSync("/proc").filter((name) => /^\d+$/.test(name))) {
      const words = commandOf(pid);
      const member = members.find(({ paths }) => words.includes(`--data-dir=${paths.data}`));
      if (member !== undefined) found[member.name] = Number(pid);
    }
    return found;
  }

  async remove(): Promise<void> {
    await this.up({ goal: "stopped" });
    rmSync(this.folder, { recursive: true, force: true });
  }
}

function commandOf(pid: string): readonly string[] {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, "utf8").split("\0");
  } catch {
    return []; // the process has just ended
  }
}
