/** `quorate state import FILE`. */
import { resolve } from "node:path";
import { importRecords } from "../../jobs/state/import.ts";
import { readIdentityFile, readStateFile } from "../../adapters/records/state-file.ts";
import { quorateText } from "../../base/errors/instructions.ts";
import { invocationOf } from "../connection/access.ts";
import { wrap } from "../../render/wrap.ts";
import { secretsOf, type SecretOptions } from "../secrets.ts";
import { exit, type Session } from "../session.ts";

interface ImportOptions extends SecretOptions {
  readonly identity?: readonly string[];
  readonly replace?: boolean;
}

export async function run(session: Session, [file = ""]: readonly string[], options: ImportOptions): Promise<number> {
  const { cwd, env } = session.terminal;
  const content = readStateFile(resolve(cwd, file), file);
  const identities = (options.identity ?? []).map((path) => readIdentityFile(resolve(cwd, path), path));
  const key =
    identities.length > 0
      ? { identities }
      : { passphrase: await secretsOf(session, options).statePassphrase("unlock") };
  const done = await importRecords({
    content,
    where: file,
    key,
    clusterFile: resolve(cwd, session.file),
    cwd,
    env,
    now: Date.now(),
    replace: options.replace === true,
  });
  session.answer(done);
  const placed = `The records of ${done.cluster}, exported ${done.exportedAt} by ${done.exportedBy}, are in ${done.stateDir}.`;
  session.print(...wrap(placed, session.layout.width));
  if (done.wroteClusterFile) session.print(`Wrote ${session.file}.`);
  if (done.clusterFileDiffers) session.note(`! ${session.file} differs from the exported one; it was not changed`);
  if (done.person !== undefined) session.print(`This machine connects with the certificate of ${done.person}.`);
  if (done.movedTo !== undefined)
    session.print(`The earlier records are in ${done.movedTo}.`, "Their backups and journals stay in use.");
  if (!done.hasCaKey) session.note("! without the CA's key: certificates cannot be issued from this machine");
  for (const path of done.missing) session.note(`! ${session.file} names ${path}, which this machine does not have`);
  const plan = `${quorateText(invocationOf(session), "plan")} to compare with the hosts`;
  session.print(
    done.missing.length === 0 ? `Run ${plan}.` : `Copy what is missing, or correct its path. Then run ${plan}.`,
  );
  return exit.done;
}
