/** `quorate state export [FILE]`. */
import { resolve } from "node:path";
import { count } from "../../base/errors/count.ts";
import { quorateText } from "../../base/errors/instructions.ts";
import { checkExportOptions, exportState } from "../../jobs/state/export.ts";
import { obtainSecret, secretsOf, type SecretOptions } from "../secrets.ts";
import { exit, type Session } from "../session.ts";
import { contextOf } from "../world.ts";

interface ExportOptions extends SecretOptions {
  readonly recipient?: readonly string[];
  readonly withoutCaKey?: boolean;
  readonly for?: string;
  readonly withCaKey?: boolean;
  readonly caPassphraseFile?: string;
}

export async function run(session: Session, [file]: readonly string[], options: ExportOptions): Promise<number> {
  const context = contextOf(session, { sudoPasswordFile: options.sudoPasswordFile });
  const spec = await context.readSpec();
  checkExportOptions(spec, options);
  const recipients = options.recipient ?? [];
  const lock =
    recipients.length > 0
      ? { recipients }
      : { passphrase: await secretsOf(session, options).statePassphrase("protect") };
  const target = file ?? `${spec.name}-${options.for ?? "state"}.age`;
  const exported = await exportState(context, {
    lock,
    ...{ for: options.for, withCaKey: options.withCaKey, withoutCaKey: options.withoutCaKey },
    passphrase: async (purpose) =>
      purpose === "unlock"
        ? obtainSecret(session, options.caPassphraseFile, "Passphrase of the CA's key: ", "--ca-passphrase-file")
        : undefined,
    warn: (line) => session.note(`! ${line}`),
    now: Date.now(),
    ...(target !== "-" && { path: resolve(session.terminal.cwd, target) }),
  });
  if (target === "-") session.terminal.out.write(exported.text);
  else {
    const { entries, hasCaKey, outside, person } = exported;
    session.answer({ file: target, entries, hasCaKey, notIncluded: outside, person });
    const key = hasCaKey ? "with" : "without";
    session.print(`Wrote ${target}: ${count(entries, "file")} of ${spec.name}, ${key} the CA's key, encrypted.`);
    if (person !== undefined)
      session.print(
        `It has a certificate for ${person.name}, with all rights in etcd, until ${person.notAfter.slice(0, 10)}.`,
        `To take it back, run ${quorateText(spec, "certs", "revoke", person.name)}.`,
      );
  }
  session.note(...exported.outside.map((path) => `! ${path} is named by the cluster file and is not included`));
  return exit.done;
}
