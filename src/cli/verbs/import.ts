/** `quorate import WHAT`: write what `quorate export` wrote into the running cluster. */
import { declareConnection } from "../connection/flags.ts";
import { declareExact, declareKeyChoice, declareToPrefix } from "../keys/write-options.ts";
import { declareSecrets } from "../secrets.ts";
import { declareChange, examples, loading, type Subcommand, type VerbGroup } from "../verb.ts";

const keys: Subcommand = {
  summary: "write the JSON lines of `quorate export keys`",
  declare(command) {
    command
      .argument("[file]", "standard input by default")
      .option("--dry-run", "print the differences and the plan, and change nothing")
      .addOption(
        command.createOption("--partial", "accept a file from which lines were removed").conflicts("deleteExtra"),
      );
    declareSecrets(declareChange(declareExact(declareToPrefix(declareKeyChoice(command)))));
    declareConnection(command);
    examples(command, [
      ["quorate import keys keys.jsonl", "show each difference, and ask"],
      ["quorate import keys --yes < keys.jsonl", "from standard input"],
    ]);
  },
  run: loading(() => import("../keys/import.ts")),
};

export const verb: VerbGroup = {
  declare(command) {
    examples(command, [["quorate import keys --help", "the options of a subcommand"]]);
  },
  subcommands: { keys },
};
