/** One token file per user. Only digests of tokens are kept in memory, so looking one up reveals nothing by its time. */
import { randomBytes } from "node:crypto";
import { mkdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { readStart } from "../../base/files/bounded-file.ts";
import { sha256Of } from "../../base/files/digest.ts";
import { replaceFile } from "../../base/files/durable-file.ts";
import { ifThere } from "../../base/files/if-there.ts";
import type { User } from "./protocol.ts";

/** In bytes; more than the header of a request can carry. */
const largestFile = 65_536;

/** 256 random bits. */
export const newToken = (): string => randomBytes(32).toString("base64url");

/**
 * Read the token of each user, and make those that are missing.
 * @returns the users by the SHA-256 of their tokens @throws QuorateError E_TOKEN
 */
export async function loadTokens(folder: string, users: readonly User[]): Promise<ReadonlyMap<string, User>> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const byDigest = new Map<string, User>();
  for (const user of users) {
    const file = join(folder, user.name);
    const refuse = (why: string): never => {
      throw new QuorateError("E_TOKEN", `the token of ${user.name} ${why}`, { where: file });
    };
    const found = await ifThere(stat(file));
    if (found === undefined) await replaceFile(file, `${newToken()}\n`);
    else if ((found.mode & 0o077) !== 0) refuse("is open to other users of this machine; its mode must be 0600");
    const bytes = readStart(file, largestFile + 1);
    if (bytes.length > largestFile) refuse("is larger than 64 KiB");
    const token = bytes.toString().trim();
    if (!/^[!-~]{32,}$/.test(token)) refuse("must be one word of at least 32 ASCII characters");
    const other = byDigest.get(sha256Of(token));
    if (other !== undefined) refuse(`is also the token of ${other.name}`);
    byDigest.set(sha256Of(token), user);
  }
  return byDigest;
}
