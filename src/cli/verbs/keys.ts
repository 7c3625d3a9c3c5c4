/** `quorate keys`: read the keys of the cluster, a backup or a file, and put keys back. */
import type { Command } from "commander";
import { declareConnection } from "../connection/flags.ts";
import { declareSnapshot } from "../keys/snapshot-options.ts";
import { diff, get, history, ls } from "../keys/subcommands.ts";
import {
  declareExact,
  declareKeyChoice,
  declareOverwrite,
  declareToPrefix,
  declareWriting,
} from "../keys/write-options.ts";
import { declareMoment } from "../moment-options.ts";
import { declareSecrets } from "../secrets.ts";
import { declareVault } from "../vault-options.ts";
import {
  collect,
  declareChange,
  examples,
  loading,
  notes,
  rarely,
  underHeading,
  type Subcommand,
  type VerbGroup,
} from "../verb.ts";

function declarePuttingBack(command: Command): void {
  command.argument("[key...]", "exactly these keys, in place of --prefix");
  declareSnapshot(declareExact(command));
  underHeading(command, "Consent", () =>
    declareOverwrite(declareChange(command))
      .option("--dry-run", "only show the keys that would be written")
      .option("--name <cluster>", "name of the cluster, as a safeguard"),
  );
  declareVault(command);
  declareSecrets(command, { ca: "use" });
  declareConnection(command);
  rarely(command, "--snapshot", "--skip-hash-check", "--steal-lock", "--name");
}

const restore: Subcommand = {
  summary: "put keys of a backup into the running cluster",
  declare(command) {
    command.option(
      "--from <backup>",
      "a backup (its name, number or label) or a file; default: the latest restore-tested backup",
    );
    declarePuttingBack(declareMoment(declareToPrefix(declareKeyChoice(command))));
    examples(command, [
      ["quorate keys restore /app/a", "exactly this key"],
      ["quorate keys restore --prefix /app/ --from a.db", "from a file"],
      ["quorate keys restore --prefix /app/ --revision 500", "as they were then"],
    ]);
  },
  run: loading(async () => ({ run: (await import("../restore/put-back.ts")).restore })),
};

const undelete: Subcommand = {
  summary: "bring deleted keys back; it needs no backup",
  declare(command) {
    command
      .option("--prefix <prefix>", "only the keys that begin with this")
      .option("--deletion <id>", "undo this one of several deletions; repeatable", collect)
      .option("--from <backup>", "also look for the values in this backup or file");
    declarePuttingBack(declareWriting(command));
    examples(command, [["quorate keys undelete --prefix /app/", "the values from before the deletion"]]);
    notes(command, "For Kubernetes, use `quorate restore --namespace NAME --before-deletion`.");
  },
  run: loading(async () => ({ run: (await import("../restore/put-back.ts")).undelete })),
};

export const verb: VerbGroup = {
  declare(command) {
    examples(command, [
      ["quorate keys ls /app/", "in the running cluster"],
      ["quorate keys get /app/a --from latest", "in the latest backup"],
      ["quorate keys undelete --prefix /app/", "undo a deletion"],
    ]);
    notes(command, "To write or delete a key, use etcdctl: see `quorate export etcdctl`.");
  },
  subcommands: { ls, get, history, diff, restore, undelete },
};
