/** A cluster of real etcd processes on this machine, created and changed through quorate's modules. */
import { applyPlan } from "../../src/jobs/run/apply-plan.ts";
import type { Report } from "../../src/engine/apply/apply.ts";
import type { OpenOptions } from "../../src/world/open-options.ts";
import type { Goal, Plan } from "../../src/engine/plan/plan.ts";
import { planAgain } from "../../src/jobs/run/plan-again.ts";
import { planOf, survey, type PlanOptions } from "../../src/jobs/run/survey/survey.ts";
import type { World } from "../../src/world/world.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

export class TrustSite extends LocalCluster {
  /** @param tls value of the field `tls` in the cluster file, as YAML on one line */
  static async of(version: string, tls = "{ validity: { leaf: 365d } }"): Promise<TrustSite> {
    const site = new TrustSite(version, { name: "trust", members: ["m0", "m1", "m2"], hasAuth: false });
    await site.prepare();
    site.write(tls);
    return site;
  }

  /** @param settings value of `etcd.settings`, in the same form */
  write(tls: string, settings = "{}"): void {
    // A new cluster on a supplied CA must say so. These tests are about certificates, under any name.
    const auth = tls.includes("ca: {") && !/clients:\sany/.test(tls) ? "auth: { enabled: false }" : "";
    this.writeFile(`etcd: { version: ${this.version}, settings: ${settings} }`, `tls: ${tls}`, auth);
  }

  plan(options: PlanOptions = {}): Promise<Plan> {
    return this.inWorld(async (spec, world) => planOf(await survey(spec, world), options));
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
    return this.inWorld(async (spec, opened) => {
      const world = change?.(opened) ?? opened;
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
    }, open);
  }

  /** The process IDs of the members that run. */
  pids(): Record<string, number> {
    return Object.fromEntries(
      this.names.map((name) => [name, this.pidOf(name)]).filter(([, pid]) => pid !== undefined),
    );
  }
}
