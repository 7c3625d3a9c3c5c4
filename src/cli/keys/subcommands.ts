/** The subcommands of `quorate keys` that only read. */
import { Option, type Command } from "commander";
import { declareConnection } from "../connection/flags.ts";
import { declareMoment } from "../moment-options.ts";
import { declareVault } from "../vault-options.ts";
import { collect, examples, loading, notes, rarely, type Subcommand, type Verb } from "../verb.ts";
import { declareObjects, declareShowSecrets } from "./object-options.ts";
import { declareHashCheck, declareSnapshot } from "./snapshot-options.ts";

const fromAnywhere = "a backup (its name, number or label, or latest) or a file; default: the running cluster";

function declareSource(command: Command, from: string): void {
  declareSnapshot(command.option("--from <backup>", from), { onlyLooks: true });
  declareVault(command);
  declareConnection(command);
  rarely(command, "--snapshot", "--skip-hash-check", "--check-hash");
}

const onLiveKeys =
  (load: () => Promise<Pick<Verb, "run">>): Verb["run"] =>
  async (session, args, options) => {
    const { liveByDefault } = await import("./from-option.ts");
    return (await load()).run(session, args, { ...liveByDefault(options, session.terminal.cwd) });
  };

export const ls: Subcommand = {
  summary: "list keys",
  declare(command) {
    declareSource(command.argument("[prefix]", "only the keys that begin with this"), fromAnywhere);
    declareObjects(declareMoment(command.option("--prefix <prefix>", "the same as the argument")));
    examples(command, [
      ["quorate keys ls /app/", "in the running cluster"],
      ["quorate keys ls --from latest", "in the latest backup"],
      ["quorate keys ls --from a.db", "in a snapshot file"],
      ["quorate keys ls --namespace shop", "Kubernetes' objects"],
    ]);
  },
  run: onLiveKeys(() => import("./ls.ts")),
};

export const get: Subcommand = {
  summary: "print the value of one key",
  declare(command) {
    const output = new Option("-o, --output <format>", "decode an object of Kubernetes").choices(["yaml", "json"]);
    declareSource(command.argument("<key>", "as `keys ls` prints it"), fromAnywhere);
    declareShowSecrets(declareMoment(command).addOption(output));
    command.option("--show-managed-fields", "keep the object's metadata.managedFields");
    notes(command, "Exit codes: 0 done, 3 with --output: the value is not decoded, or only in part.");
    examples(command, [
      ["quorate keys get /a --revision 500", "an earlier value"],
      ["quorate keys get /a --from 12", "from backup number 12"],
      ["quorate keys get /registry/pods/shop/web -o yaml", "for kubectl"],
    ]);
  },
  run: onLiveKeys(() => import("./cat.ts")),
};

export const history: Subcommand = {
  summary: "show when one key was changed or deleted",
  declare(command) {
    declareSource(
      command.argument("<key>", "as `keys ls` prints it"),
      "read only a file, or the archive from this backup on; default: the archive and the running cluster",
    );
    declareShowSecrets(command);
    examples(command, [
      ["quorate keys history /app/a", "up to the present"],
      ["quorate keys history /a --from a.db", "what is not compacted in this file"],
    ]);
  },
  run: onLiveKeys(() => import("./history.ts")),
};

export const diff: Subcommand = {
  summary: "compare two backups, or one with the cluster",
  declare(command) {
    command
      .argument("[from]", "BACKUP, FILE, @REVISION or @TIME; default: latest")
      .argument("[to]", "one of these, or live (default)")
      .option("--prefix <prefix>", "only the keys that begin with this");
    command.option("--snapshot <file>", "a file or data directory as the first side; repeatable", collect);
    declareShowSecrets(declareObjects(command).option("--all-kinds", "Kubernetes' objects, also leases and events"));
    declareHashCheck(command, { onlyLooks: true });
    declareVault(command);
    declareConnection(command);
    examples(command, [
      ["quorate keys diff 12 live", "what has changed since backup 12"],
      ["quorate keys diff @500 @600", "between two revisions, or times"],
      ["quorate keys diff a.db b.db", "between two files"],
      ["quorate keys diff --namespace shop", "the fields of Kubernetes' objects"],
    ]);
    notes(command, "Exit codes: 0 no key differs, 2 keys differ.");
  },
  run: loading(() => import("./diff.ts")),
};
