/** The subcommands of `quorate backup` that read a backup. */
import { Option, type Command } from "commander";
import { declareConnection } from "../connection/flags.js";
import { declareMoment } from "../moment-options.js";
import { backupsOrKeys } from "../parser/hints.js";
import { declareVault } from "../vault-options.js";
import { collect, examples, loading, notes, type Subcommand } from "../verb.js";
import { declareObjects, declareShowSecrets } from "./object-options.js";
import { declareHashCheck, declareSnapshot } from "./snapshot-options.js";

function declareSource(command: Command): void {
  command.option("--from <backup>", "a name, number or label, proven, live (the running cluster), or latest (default)");
  declareSnapshot(command, { onlyLooks: true });
  declareVault(declareMoment(command));
  declareConnection(command);
}

export const verify: Subcommand = {
  summary: "prove a backup in a throw-away etcd",
  declare(command) {
    declareSnapshot(command.argument("[backup]", "a name, number or label, proven, or latest (default)"));
    declareVault(command);
    declareConnection(command);
    examples(command, [
      ["quorate backup verify 12", "prove backup number 12 again"],
      ["quorate backup verify --snapshot a.db", "prove a file"],
    ]);
  },
  run: loading(() => import("../backup/verify.js")),
};

export const ls: Subcommand = {
  summary: "list the keys of a backup",
  declare(command) {
    declareSource(declareObjects(command.argument("[prefix]", "only the keys that begin with this")));
    examples(command, [
      ["quorate backup ls /registry", "keys of the latest backup"],
      ["quorate backup ls --revision 500", "from the archive"],
      ["quorate backup ls --snapshot a.db", "from a file"],
      ["quorate backup ls --namespace shop", "Kubernetes' objects"],
    ]);
    notes(command, `${backupsOrKeys}.`);
  },
  run: loading(() => import("./ls.js")),
};

export const cat: Subcommand = {
  summary: "print the value of one key in a backup",
  declare(command) {
    const output = new Option("-o, --output <format>", "decode an object of Kubernetes").choices(["yaml", "json"]);
    declareShowSecrets(command.argument("<key>", "as `backup ls` prints it").addOption(output));
    declareSource(command.option("--show-managed-fields", "keep the object's metadata.managedFields"));
    examples(command, [
      ["quorate backup cat /a --from 12", "from backup number 12"],
      ["quorate backup cat /a --snapshot a.db", "from a file"],
      ["quorate backup cat /registry/pods/shop/web -o yaml", "for kubectl"],
    ]);
    notes(command, "Exit codes: 0 done, 3 with --output: the value is not decoded, or only in part.");
  },
  run: loading(() => import("./cat.js")),
};

export const diff: Subcommand = {
  summary: "compare two backups, or one with the cluster",
  declare(command) {
    command
      .argument("[from]", "BACKUP, FILE, @REVISION or @TIME; default: latest")
      .argument("[to]", "the same, or live (default)")
      .option("--prefix <prefix>", "only the keys that begin with this");
    command.option("--snapshot <file>", "a file or data directory as the first side; repeatable", collect);
    declareShowSecrets(declareObjects(command).option("--all-kinds", "Kubernetes' objects, also leases and events"));
    declareHashCheck(command, { onlyLooks: true });
    declareVault(command);
    declareConnection(command);
    examples(command, [
      ["quorate backup diff 12 live", "what has changed since backup 12"],
      ["quorate backup diff @500 @600", "between two revisions, or times"],
      ["quorate backup diff a.db b.db", "between two files"],
      ["quorate backup diff --namespace shop", "the fields of Kubernetes' objects"],
    ]);
    notes(command, "Exit codes: 0 no key differs, 2 keys differ.");
  },
  run: loading(() => import("./diff.js")),
};

export const history: Subcommand = {
  summary: "show when one key was changed or deleted",
  declare(command) {
    command
      .argument("<key>", "as `backup ls` prints it")
      .option("--from <backup>", "begin with this backup; default: the oldest with an archive, or else the latest");
    declareSnapshot(declareShowSecrets(command), { onlyLooks: true });
    declareVault(command);
    declareConnection(command);
    examples(command, [
      ["quorate backup history /registry/namespaces/shop", "from the archive"],
      ["quorate backup history /a --snapshot a.db", "what is not compacted"],
    ]);
  },
  run: loading(() => import("./history.js")),
};
