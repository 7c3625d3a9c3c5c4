/** The passwords that quorate makes up. Each is one line in `passwords/USER` of the records. */
import { randomBytes } from "node:crypto";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { makeRecordsFolder } from "../../base/files/durable-file.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { makeFolder, writeOnce } from "./files.ts";
import { Secret } from "./secret.ts";

const passwordBytes = 24;

const folderOf = (stateDir: string): string => join(stateDir, "passwords");

/** A user's name may have slashes, or be "..". */
const pathOf = (stateDir: string, user: string): string =>
  join(folderOf(stateDir), encodeURIComponent(user).replace(/^\./, "%2E"));

export async function storedPassword(stateDir: string, user: string): Promise<Secret | undefined> {
  const text = await ifThere(readFile(pathOf(stateDir, user), "utf8"));
  return text === undefined ? undefined : new Secret(text.trim());
}

/** @returns the stored password if there is one, so that two runs at once agree */
export const generatePassword = (stateDir: string, user: string): Promise<Secret> =>
  storePassword(stateDir, user, new Secret(randomBytes(passwordBytes).toString("hex")));

/** @returns the stored password, which is the earlier one if there was one */
export async function storePassword(stateDir: string, user: string, password: Secret): Promise<Secret> {
  await makeRecordsFolder(stateDir);
  await makeFolder(folderOf(stateDir));
  const text = await writeOnce(pathOf(stateDir, user), `${password.reveal()}\n`);
  return new Secret(text.trim());
}

export const discardPassword = (stateDir: string, user: string): Promise<void> =>
  rm(pathOf(stateDir, user), { force: true });
