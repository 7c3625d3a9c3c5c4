/** The account that a system unit runs as. Under sudo it is not that of this process. */
import { execFile } from "node:child_process";
import { statSync } from "node:fs";
import { promisify } from "node:util";
import { QuorateError } from "../../base/errors/errors.ts";
import { cacheRoot } from "../../base/files/cache-root.ts";

export interface Account {
  readonly uid: number;
  readonly gid: number;
  /** Its cache of etcd binaries. */
  readonly cache: string;
}

const run = (program: string, args: readonly string[], account?: Account): Promise<{ stdout: string }> =>
  promisify(execFile)(program, args, { uid: account?.uid, gid: account?.gid, timeout: 60_000 }).catch(
    (cause: Error) => {
      throw new QuorateError("E_SCHEDULE", cause.message.trim(), { cause });
    },
  );

/** @throws QuorateError E_SCHEDULE when the owner has no account */
export async function ownerOf(path: string, { QUORATE_CACHE }: NodeJS.ProcessEnv): Promise<Account> {
  const { uid } = statSync(path);
  const fields = (await run("getent", ["passwd", String(uid)])).stdout.split(":");
  return { uid, gid: Number(fields[3]), cache: cacheRoot({ QUORATE_CACHE, XDG_CACHE_HOME: `${fields[5]}/.cache` }) };
}

/** With the account's own rights, since root must not follow its links. @throws QuorateError E_SCHEDULE */
export const makeFolders = (account: Account, folders: readonly string[]): Promise<unknown> =>
  run("mkdir", ["-p", "-m", "0700", "--", ...folders], account);
