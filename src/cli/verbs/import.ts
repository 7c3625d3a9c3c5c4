/** `quorate import keys FILE`: write the keys of `quorate export keys` into the running cluster. */
import { createReadStream } from "node:fs";
import { resolve } from "node:path";
import { createInterface } from "node:readline";
import { QuorateError } from "../../base/errors/errors.js";
import { withExportedKeys } from "../../data/keys/read-export.js";
import { declareKeyChoice, writeKeys, type WriteOptions } from "../keys/write.js";
import { declareSecrets } from "../secrets.js";
import { declareChange, examples, type Verb } from "../verb.js";

export const verb: Verb = {
  declare(command) {
    command
      .addArgument(command.createArgument("<what>", "keys: JSON lines of `quorate export keys`").choices(["keys"]))
      .argument("[file]", "standard input by default")
      .option("--dry-run", "print the differences and the plan, and change nothing")
      .addOption(
        command.createOption("--partial", "accept a file from which lines were removed").conflicts("deleteExtra"),
      );
    declareSecrets(declareChange(declareKeyChoice(command)));
    examples(command, [
      ["quorate import keys keys.jsonl", "show each difference, and ask"],
      ["quorate import keys --yes < keys.jsonl", "from standard input"],
    ]);
  },

  async run(session, [, file = "-"], options: WriteOptions & { readonly partial?: boolean }) {
    const { terminal } = session;
    if (file === "-" && terminal.interactive)
      throw new QuorateError("E_USAGE", "name a file, or send it to standard input");
    // readline drops lines that arrive before the loop over it begins, so the input is opened only then.
    async function* lines(): AsyncGenerator<string> {
      yield* createInterface({ input: file === "-" ? terminal.in : createReadStream(resolve(terminal.cwd, file)) });
    }
    const source = file === "-" ? "standard input" : file;
    return withExportedKeys(lines(), { source, partial: options.partial }, (keys) => writeKeys(session, keys, options));
  },
};
