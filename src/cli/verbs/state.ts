/** `quorate state`: export this machine's records of a cluster as one encrypted file, import them, or rebuild them. */
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { QuorateError, type ErrorCode } from "../../base/errors/errors.js";
import { demandConsent } from "../ask.js";
import { declareSecrets, secretsOf, type SecretOptions } from "../secrets.js";
import { exit, type Session } from "../session.js";
import { examples, collect, type Verb } from "../verb.js";
import { inWorld, specOf } from "../world.js";

interface StateOptions extends SecretOptions {
  readonly yes?: boolean;
  readonly recipient?: readonly string[];
  readonly identity?: readonly string[];
  readonly withoutCaKey?: boolean;
  readonly replace?: boolean;
}

export const verb: Verb = {
  declare(command) {
    command
      .addArgument(
        command.createArgument("<what>", "export, import or rebuild").choices(["export", "import", "rebuild"]),
      )
      .argument("[file]", "the encrypted file; default for export: NAME-state.age, and - is standard output")
      .option("-y, --yes", "with rebuild: do not ask")
      .option("--passphrase-file <path>", "file with the passphrase (QUORATE_PASSPHRASE_FILE); else it is asked for")
      .option(
        "--recipient <age1...>",
        "with export: encrypt for this age recipient; may be given more than once",
        collect,
      )
      .option("--identity <path>", "with import: age identity file; may be given more than once", collect)
      .option("--without-ca-key", "with export: leave out the CA's private key, for instance for a CI secret")
      .option("--replace", "with import: move existing records aside; nothing is deleted");
    examples(command, [
      ["quorate state export", "ask for a passphrase, write NAME-state.age"],
      ["quorate state export --recipient age1… --without-ca-key -", "for a colleague or a CI secret"],
      ["quorate state import etcd-state.age", "on another machine, in an empty folder"],
      ["quorate state rebuild", "after a loss of the records: rebuild them from the hosts"],
      ["age --decrypt etcd-state.age", "read it without quorate"],
    ]);
    command.addHelpText(
      "after",
      "\nThe file holds the cluster file, the CA and certificates with their keys, the journals and the other records;\n" +
        "also the key that signs backups; not data of members, snapshots, backups, or files that are named elsewhere.",
    );
    declareSecrets(command);
  },

  run(session, [what, file], options: StateOptions) {
    if (what === "rebuild") return rebuildState(session, options);
    return what === "import" ? importState(session, file, options) : exportState(session, file, options);
  },
};

async function exportState(session: Session, file: string | undefined, options: StateOptions): Promise<number> {
  const { exportRecords } = await import("../../adapters/records/export.js");
  const spec = await specOf(session);
  const recipients = options.recipient ?? [];
  const lock =
    recipients.length > 0
      ? { recipients }
      : { passphrase: await secretsOf(session, options).statePassphrase("protect") };
  const target = file ?? `${spec.name}-state.age`;
  const exported = await exportRecords(spec, {
    ...{ lock, withoutCaKey: options.withoutCaKey === true, now: Date.now() },
    ...(target !== "-" && { path: resolve(session.terminal.cwd, target) }),
  });
  if (target === "-") session.terminal.out.write(exported.text);
  else {
    const { entries, hasCaKey, outside } = exported;
    session.answer({ file: target, entries, hasCaKey, notIncluded: outside });
    const key = hasCaKey ? "with" : "without";
    session.print(`Wrote ${target}: ${entries} files of ${spec.name}, ${key} the CA's key, encrypted.`);
  }
  session.note(...exported.outside.map((path) => `! ${path} is named by the cluster file and is not included`));
  return exit.done;
}

async function importState(session: Session, file: string | undefined, options: StateOptions): Promise<number> {
  if (file === undefined)
    throw new QuorateError("E_USAGE", "no state file was named", { expected: "`quorate state import FILE`" });
  const { cwd, env } = session.terminal;
  const { importRecords } = await import("../../adapters/records/import.js");
  const content = await readNamed(cwd, file, "E_STATE_FILE", file);
  const identities = await Promise.all(
    (options.identity ?? []).map(async (path) => `${await readNamed(cwd, path, "E_USAGE", `--identity ${path}`)}`),
  );
  const key =
    identities.length > 0
      ? { identities }
      : { passphrase: await secretsOf(session, options).statePassphrase("unlock") };
  const done = await importRecords({
    ...{ content, where: file, key, clusterFile: resolve(cwd, session.file), cwd, env, now: Date.now() },
    replace: options.replace === true,
  });
  session.answer(done);
  session.print(
    `The records of ${done.cluster}, exported ${done.exportedAt} by ${done.exportedBy}, are in ${done.stateDir}.`,
  );
  if (done.wroteClusterFile) session.print(`Wrote ${session.file}.`);
  if (done.clusterFileDiffers) session.note(`! ${session.file} differs from the exported one; it was not changed`);
  if (done.movedTo !== undefined) session.print(`The earlier records are in ${done.movedTo}.`);
  if (!done.hasCaKey) session.note("! without the CA's key: certificates cannot be issued from this machine");
  session.print("Run `quorate plan` to compare with the hosts.");
  return exit.done;
}

async function rebuildState(session: Session, options: StateOptions): Promise<number> {
  const [{ rebuildRecords }, { whileLocked }] = await Promise.all([
    import("../../use-cases/set-up/rebuild-records.js"),
    import("../../use-cases/change/locking.js"),
  ]);
  return inWorld(session, options, async (spec, world) => {
    if (spec.tls !== undefined && options.yes !== true) {
      session.print(...keyNotice);
      await demandConsent(session, `Rebuild the records of ${spec.name} from its hosts?`);
    }
    const rebuilt = await whileLocked(spec, world, session.command, () => rebuildRecords(spec, world));
    session.answer(rebuilt);
    session.print(
      `Rebuilt the records of ${spec.name} from ${rebuilt.read.join(", ")}: cluster ${rebuilt.clusterId}, ${rebuilt.runs.length} runs.`,
    );
    session.note(...rebuilt.unread.map(({ member, why }) => `! ${member} could not be read: ${why}`));
    if (rebuilt.clientOf !== undefined) session.note(...caNotice(rebuilt.clientOf));
    session.print("Run `quorate plan` to compare with the hosts.");
    return rebuilt.unread.length === 0 ? exit.done : exit.degraded;
  });
}

const keyNotice = [
  "The certificate and key of one member are copied from its host to this machine, to be used as quorate's client",
  "certificate until the CA is replaced. Nothing on the hosts is changed.",
  "",
];

const caNotice = (member: string): string[] => [
  `! The CA's key is lost, so nothing can be signed. quorate connects with the certificate of ${member}.`,
  "! Replace the CA with `quorate certs rotate-ca`. Where etcd's authentication is on, this certificate is no user that",
  "! etcd knows: create one of its common name with the role root first, with a password that you have.",
];

const readNamed = (cwd: string, path: string, code: ErrorCode, what: string): Promise<Buffer> =>
  readFile(resolve(cwd, path)).catch((cause: NodeJS.ErrnoException) => {
    throw new QuorateError(code, `${what} cannot be read (${cause.code ?? "unknown"})`, { where: path, cause });
  });
