/** `quorate drill`: inflict one fault on one member while clients use the cluster, and judge what they got. */
import { QuorateError } from "../../base/errors/errors.ts";
import { everyFault } from "../../cluster-file/drill.ts";
import { demandMembers } from "../../jobs/run/check-options.ts";
import { drillAll } from "../../jobs/drill/drill-all.ts";
import { drill, type DrillResult } from "../../jobs/drill/drill.ts";
import { drillsSummary } from "../../render/drill-text.ts";
import { fitted } from "../../render/wrap.ts";
import { declareWorkload } from "../connection/flags.ts";
import { forRepair } from "../connection/for-repair.ts";
import { declareHtml, DrillView, type DrillFiles } from "../drill-view.ts";
import { followChange } from "../follow-change.ts";
import { codeOf } from "../print-result.ts";
import { declareLoggedInput, declareSecrets, type SecretOptions } from "../secrets.ts";
import { exit, type Session } from "../session.ts";
import { declareName, demandName, type NameOptions } from "../typed-name.ts";
import { examples, notes, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";

interface DrillFlags extends SecretOptions, NameOptions, DrillFiles {
  readonly member?: string;
  readonly oneWay?: boolean;
  readonly all?: boolean;
}

const codes = { held: exit.done, violated: exit.trouble, inconclusive: exit.degraded } as const;

export const verb: Verb = {
  declare(command) {
    const usual = "default: the first three, in turn";
    command
      .addArgument(command.createArgument("[fault]", usual).choices(everyFault))
      .option("--all", "all but lose-host, until one does not pass")
      .option("--member <name>", "the follower that gets the fault")
      .option("--one-way", "isolate-*: only the member cannot dial its peers");
    declareHtml(command).option("--history <file>", "write every request and answer, one JSON line for each drill");
    declareSecrets(declareName(command));
    declareLoggedInput(command);
    declareWorkload(command);
    examples(command, [
      ["quorate drill freeze-leader --html report.html", "asks for the cluster's name"],
      ["quorate drill --all --kube shop", "all that these pods can do"],
      ["quorate drill --yes --name etcd-cluster", "the next fault, for scripts"],
    ]);
    notes(
      command,
      "Its clients write keys below quorate-drill/, and remove them at the end. lose-host is permanent: a spare takes the member's place.\nExit code: 0 passed, 1 violated or refused, 3 inconclusive or skipped.",
    );
  },

  run: async (session, [named], flags: DrillFlags) => runDrills(await forRepair(session), named, flags),
};

async function runDrills(session: Session, named: string | undefined, flags: DrillFlags): Promise<number> {
  if (flags.all === true && (named ?? flags.member ?? flags.oneWay) !== undefined)
    throw new QuorateError("E_USAGE", "--all chooses the faults and their members itself", {
      next: "to run all drills, leave out the fault's name, --member and --one-way; to run one drill, leave out --all",
    });
  const context = contextOf(session, flags);
  const spec = await context.readSpec();
  // A wrong member is reported before a missing name. One that a killed drill has replaced is no longer in the spec.
  const isReplaced = spec.replacements?.some(({ member }) => member === flags.member) === true;
  demandMembers(spec, flags.member === undefined || isReplaced ? [] : [flags.member], "--member");
  demandName(session, spec, flags);
  const view = await DrillView.open(session, spec.name, flags);
  const options = { ...flags, ...followChange(session, context, { ...flags, onEvent: (event) => view.show(event) }) };
  let isWhole = false;
  try {
    if (flags.all !== true) {
      isWhole = true;
      return codeOfDrill(await drill(context, { ...options, fault: everyFault.find((one) => one === named) }));
    }
    const { drills, leftOut, stoppedAt } = await drillAll(context, options);
    isWhole = stoppedAt === undefined;
    session.print("", ...fitted([drillsSummary(drills, leftOut, isWhole)], session.layout.width));
    if (stoppedAt !== undefined) return codeOfDrill(stoppedAt);
    return leftOut.length === 0 ? exit.done : exit.degraded;
  } finally {
    await view.writeFiles(isWhole);
  }
}

function codeOfDrill(result: DrillResult): number {
  if (result.drill === undefined) return codeOf(result);
  return result.outcome === "interrupted" ? exit.interrupted : codes[result.drill.verdict];
}
