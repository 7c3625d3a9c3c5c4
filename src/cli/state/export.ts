/** `quorate state export [FILE]`. */
import { resolve } from "node:path";
import { count } from "../../base/errors/count.js";
import { exportRecords } from "../../jobs/state/export.js";
import { secretsOf, type SecretOptions } from "../secrets.js";
import { exit, type Session } from "../session.js";
import { specOf } from "../world.js";

interface ExportOptions extends SecretOptions {
  readonly recipient?: readonly string[];
  readonly withoutCaKey?: boolean;
}

export async function run(session: Session, [file]: readonly string[], options: ExportOptions): Promise<number> {
  const spec = await specOf(session);
  const recipients = options.recipient ?? [];
  const lock =
    recipients.length > 0
      ? { recipients }
      : { passphrase: await secretsOf(session, options).statePassphrase("protect") };
  const target = file ?? `${spec.name}-state.age`;
  const exported = await exportRecords(spec, {
    lock,
    withoutCaKey: options.withoutCaKey === true,
    now: Date.now(),
    ...(target !== "-" && { path: resolve(session.terminal.cwd, target) }),
  });
  if (target === "-") session.terminal.out.write(exported.text);
  else {
    const { entries, hasCaKey, outside } = exported;
    session.answer({ file: target, entries, hasCaKey, notIncluded: outside });
    const key = hasCaKey ? "with" : "without";
    session.print(`Wrote ${target}: ${count(entries, "file")} of ${spec.name}, ${key} the CA's key, encrypted.`);
  }
  session.note(...exported.outside.map((path) => `! ${path} is named by the cluster file and is not included`));
  return exit.done;
}
