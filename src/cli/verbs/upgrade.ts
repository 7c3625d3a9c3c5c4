/** `quorate upgrade`: change the version of etcd by a safe path, and write it into the cluster file. */
import { readFile } from "node:fs/promises";
import { upgradeTarget, withVersion } from "../../use-cases/change/upgrade.js";
import { demandConsent } from "../ask.js";
import { planAndApply } from "../plan-and-apply.js";
import { declarePlanning, planningOf, type PlanningFlags } from "../planning-flags.js";
import { prove } from "../prove.js";
import { examples, type Verb } from "../verb.js";
import { inWorld } from "../world.js";

interface UpgradeOptions extends PlanningFlags {
  readonly to?: string;
  readonly yes?: boolean;
}

export const verb: Verb = {
  declare(command) {
    command
      .requiredOption("--to <version>", "exact version, or a line such as 3.6 for its newest acceptable patch")
      .option("-y, --yes", "do not ask");
    declarePlanning(command);
    examples(command, [
      ["quorate upgrade --to 3.6", "every hop on the path, one member at a time, the leader last"],
      ["quorate upgrade --to 3.5.33 --yes", "one exact patch, without asking"],
      ["quorate upgrade --to 3.5", "from 3.6: a downgrade, by etcd's own protocol"],
    ]);
  },

  run: (session, _args, options: UpgradeOptions) =>
    inWorld(session, { ...options, judge: true }, async (spec, world) => {
      const version = await upgradeTarget(options.to ?? "", spec, world);
      const file = withVersion(await readFile(spec.file, "utf8"), version);
      const { code } = await planAndApply(session, { ...spec, etcd: { ...spec.etcd, version } }, world, {
        ...{ goal: "running", planning: { ...planningOf(spec, options), versionGiven: true }, file },
        consent: ({ cluster }) => demandConsent(session, `Change cluster "${cluster}" to etcd ${version}?`, options),
      });
      return prove(session, spec, world, code);
    }),
};
