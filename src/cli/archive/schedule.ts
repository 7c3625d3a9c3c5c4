/** `quorate archive schedule`. */
import { scheduledFile } from "../backup/scheduled-file.ts";
import { runJobVerb, type JobOptions } from "../install-job.ts";
import type { Session } from "../session.ts";
import { keyArguments, type VaultOptions } from "../vault-options.ts";

interface Options extends JobOptions, VaultOptions {
  /** Seconds. */
  readonly every?: number;
  readonly interval?: number;
}

export async function run(session: Session, _args: readonly string[], options: Options): Promise<number> {
  const { connection, file, records } = await scheduledFile(session, options);
  const { name } = connection;
  const { every, interval } = options;
  const mode = [
    ...(every === undefined ? [] : ["--once"]),
    ...(interval === undefined ? [] : ["--interval", `${interval}`]),
  ];
  const args = ["archive", ...mode, "--file", file, ...keyArguments(session, options)];
  const description = `Archive of the etcd cluster ${name}`;
  return runJobVerb(
    session,
    { name: `quorate-archive-${name}`, description, file, records, args, everyMs: every && every * 1000 },
    options,
  );
}
