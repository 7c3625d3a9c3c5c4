/** `quorate drill`: inflict one fault on one member while clients use the cluster, and judge what they got. */
import { faults } from "../../cluster-file/drill.js";
import type { DrillReport } from "../../adapters/records/drill-report.js";
import { drillLines } from "../../render/drill-text.js";
import { applyDrill } from "../../use-cases/drill/drill.js";
import { drillPlanning } from "../../use-cases/drill/plan-drill.js";
import { planAndApply } from "../plan-and-apply.js";
import { declareSecrets, type SecretOptions } from "../secrets.js";
import { exit } from "../session.js";
import { declareName, demandName, demandTypedName, type NameOptions } from "../typed-name.js";
import { demandMembers, examples, notes, type Verb } from "../verb.js";
import { inWorld, specOf } from "../world.js";

interface DrillOptions extends SecretOptions, NameOptions {
  readonly member?: string;
}

const codes = { held: exit.done, violated: exit.trouble, inconclusive: exit.degraded } as const;

export const verb: Verb = {
  declare(command) {
    command
      .addArgument(command.createArgument("[fault]", "default: the one after that of the last drill").choices(faults))
      .option("--member <name>", "the follower to kill");
    declareSecrets(declareName(command));
    examples(command, [
      ["quorate drill kill-leader", "asks for the cluster's name"],
      ["quorate drill --yes --name etcd-cluster", "the next fault, for scripts"],
    ]);
    notes(
      command,
      "Its clients write keys below quorate-drill/, and remove them at the end.\nExit code: 0 held, 1 violated or refused, 3 inconclusive.",
    );
  },

  async run(session, [named], options: DrillOptions) {
    const spec = await specOf(session);
    const { member } = options;
    demandMembers(spec, member === undefined ? [] : [member], "--member");
    demandName(session, spec, options);
    return inWorld(session, { ...options, spec }, async (_, world) => {
      let drill: DrillReport | undefined;
      const { code } = await planAndApply(session, spec, world, {
        goal: "drilled",
        planning: await drillPlanning(spec, world, { fault: faults.find((fault) => fault === named), member }),
        consent: () => demandTypedName(session, spec, options, `This is a real fault in ${spec.name}.`),
        async apply(request) {
          const report = await applyDrill(request);
          drill = report.drill;
          return report;
        },
      });
      if (drill === undefined) return code;
      session.event({ type: "drill", ...drill });
      session.print("", ...drillLines(drill, session.layout.width));
      return code === exit.interrupted ? code : codes[drill.verdict];
    });
  },
};
