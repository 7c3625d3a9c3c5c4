import { readFile } from "node:fs/promises";
import { demandCurrentFile } from "../../cluster-file/replacements.ts";
import { demandNotKept } from "../../platforms/of-cluster.ts";
import { upgradeTarget, withVersion } from "../run/survey/upgrade-path.ts";
import { obstaclesToUpgrade } from "./check/own-upgrade.ts";
import type { Context } from "../connect/context.ts";
import { changeAndCheck, type Change } from "../run/change.ts";
import { planningOf, type Allowances, type ChangeOptions } from "../run/options.ts";
import type { ChangeResult } from "../run/result.ts";

export interface UpgradeOptions extends ChangeOptions, Allowances {
  /** An exact version, or a line such as "3.6" for its newest acceptable patch. */
  readonly to: string;
}

/** Change the version of etcd by a safe path, and write it into the cluster file. */
export async function upgrade(context: Context, options: UpgradeOptions): Promise<ChangeResult> {
  demandNotKept(await context.readSpec(), "versions");
  return context.inWorld({ check: true, newPasswords: options.newPassword }, async (spec, world) => {
    demandCurrentFile(spec);
    const version = await upgradeTarget(options.to, spec, world);
    const change: Change = {
      spec: { ...spec, etcd: { ...spec.etcd, version } },
      world,
      planning: { ...planningOf(spec, options), versionGiven: true },
      async closer(survey) {
        demandCurrentFile(survey.spec);
        return { ...survey, versionSource: "asked for" };
      },
      obstaclesTo: (survey, plan) => obstaclesToUpgrade(survey, plan, world),
      rewrite: withVersion(await readFile(spec.file, "utf8"), version),
      question: `Change cluster "${spec.name}" to etcd ${version}, and write that into its file?`,
    };
    return changeAndCheck(context, change, options);
  });
}
