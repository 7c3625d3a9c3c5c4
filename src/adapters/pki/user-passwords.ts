/**
 * Passwords of etcd's users, read from the sources that the cluster file names. For the password applied last, only a
 * salted digest is kept: it shows whether the source has changed, and does not reveal the password.
 */
import { join } from "node:path";
import { makeRecordsFolder } from "../../base/files/durable-file.js";
import { readRecordFile } from "../../base/files/record-file.js";
import { QuorateError } from "../../base/errors/errors.js";
import { whyUnreadable } from "../../base/files/bounded-file.js";
import { readSecretLine, type SecretLine } from "../../base/files/secret-file.js";
import type { PasswordSource } from "../../cluster-file/auth-spec.js";
import type { Spec } from "../../cluster-file/spec.js";
import type { PasswordDigest, Passwords } from "./passwords.js";
import { digestPassword, matchesDigest } from "./password-digest.js";
import { discardPassword, generatePassword, storedPassword, storePassword } from "./generated-passwords.js";
import { writeRecord } from "./files.js";
import { ownPerson } from "./person.js";
import { Secret } from "./secret.js";

/** "none": the user was created or updated without a password. */
type Applied = "none" | PasswordDigest;
type Applications = Readonly<Record<string, Applied>>;

interface UserRecords {
  readonly users: Applications;
  /** A name stays here when its user is removed, so that no restore brings the user back. */
  readonly created?: readonly string[];
}

export interface PasswordOptions {
  /** Prompts for a password, at most once for each user. */
  readonly ask?: ((user: string) => Promise<Secret>) | undefined;
  /** Users whose password is prompted for or generated again. quorate cannot detect that a typed one has changed. */
  readonly anew?: readonly string[] | undefined;
  readonly env?: Readonly<Record<string, string | undefined>>;
}

export function openPasswords(
  { auth, stateDir }: Spec,
  { ask, anew = [], env = process.env }: PasswordOptions,
): Passwords {
  const asked = new Map<string, Promise<Secret>>();
  const due = new Set(anew);
  let records: UserRecords | undefined;
  const recorded = (): UserRecords => (records ??= readUserRecords(stateDir));
  const applied = (): Applications => recorded().users;

  async function generate(user: string): Promise<Secret> {
    if (due.delete(user)) await discardPassword(stateDir, user);
    return generatePassword(stateDir, user);
  }

  /** Records that have neither the password nor its digest leave the user as it is, so that its clients keep working. */
  async function isGeneratedCurrent(user: string): Promise<boolean> {
    const record = applied()[user];
    const stored = await storedPassword(stateDir, user);
    if (due.has(user)) return false;
    // A person's records come without the passwords, and do not learn of those that others have generated since.
    if (stored === undefined && ownPerson({ stateDir }) !== undefined) return true;
    if (record === "none") return false;
    if (stored === undefined || record === undefined) return stored === undefined && record === undefined;
    return matchesDigest(stored.reveal(), record);
  }

  async function obtain(user: string, source: Exclude<PasswordSource, { kind: "generated" }>): Promise<Secret> {
    if (source.kind === "env") return fit(user, `$${source.name}`, env[source.name]);
    if (source.kind === "file") return fit(user, source.path, await firstLine(user, source.path));
    if (ask === undefined) throw unusable(user, "it must be typed, but this run cannot prompt for it");
    const answer = asked.get(user) ?? ask(user);
    asked.set(user, answer);
    return answer;
  }

  /** For a user that was added after a person's export. Only a password that can be read here is applied again. */
  const isSetElsewhere = async (
    user: string,
    source: Exclude<PasswordSource, { kind: "generated" }>,
  ): Promise<boolean> =>
    source.kind === "prompt" ? !due.has(user) : (await obtain(user, source).catch(() => undefined)) === undefined;

  const write = async (next: UserRecords): Promise<void> => {
    records = next;
    await makeRecordsFolder(stateDir);
    await writeRecord(stateDir, "users.json", next);
  };

  return {
    async of(user, mayGenerate = false) {
      const source = auth?.users[user]?.password;
      if (source?.kind === "generated") return mayGenerate ? generate(user) : storedPassword(stateDir, user);
      return source === undefined ? undefined : obtain(user, source);
    },
    async isCurrent(user) {
      const source = auth?.users[user]?.password;
      const record = applied()[user];
      if (source === undefined) return record === undefined || record === "none";
      if (source.kind === "generated") return isGeneratedCurrent(user);
      if (record === undefined && ownPerson({ stateDir }) !== undefined) return isSetElsewhere(user, source);
      if (record === undefined || record === "none") return false;
      if (source.kind === "prompt") return !due.has(user);
      const text = await obtain(user, source).catch(() => undefined);
      // Treat an unreadable password as unchanged. It is reported when it is needed.
      return text === undefined || matchesDigest(text.reveal(), record);
    },
    async problem(user) {
      const source = auth?.users[user]?.password;
      if (source === undefined || source.kind === "prompt" || source.kind === "generated") return undefined;
      return obtain(user, source).then(
        () => undefined,
        (error: unknown) => (error as Error).message,
      );
    },
    async kindApplied(user) {
      const record = applied()[user];
      return record === undefined ? "unknown" : record === "none" ? "none" : "password";
    },
    async record(user, password, isCreated = false) {
      const record: Applied = password === undefined ? "none" : await digestPassword(password.reveal());
      const created = isCreated && { created: [...new Set([...(recorded().created ?? []), user])] };
      await write({ ...recorded(), ...created, users: { ...applied(), [user]: record } });
      due.delete(user);
    },
    created: async () =>
      (recorded().created ?? []).map((user) => ({ user, isRemoved: !Object.hasOwn(applied(), user) })),
    async forget(user) {
      const { [user]: _gone, ...rest } = applied();
      await write({ ...recorded(), users: rest });
    },
  };
}

/**
 * Copy generated passwords to imported records, except those that these know to be replaced.
 * @param fresh the directory of the imported records
 */
export async function keepCurrentPasswords({ stateDir }: Pick<Spec, "stateDir">, fresh: string): Promise<void> {
  const imported = readUserRecords(fresh);
  const kept: [string, Applied][] = [];
  for (const [user, own] of Object.entries(readUserRecords(stateDir).users ?? {})) {
    const stored = await storedPassword(stateDir, user);
    const record = imported.users[user] ?? own;
    if (stored === undefined || record === "none" || !(await matchesDigest(stored.reveal(), record))) continue;
    await storePassword(fresh, user, stored);
    kept.push([user, record]);
  }
  if (kept.length === 0) return;
  await writeRecord(fresh, "users.json", { ...imported, users: { ...imported.users, ...Object.fromEntries(kept) } });
}

/** Format 1 has the users at the top. */
function readUserRecords(stateDir: string): UserRecords {
  const record = readRecordFile("users.json", join(stateDir, "users.json"));
  if (record === undefined) return { users: {} };
  return record.format === 1 ? { users: record.value as Applications } : (record.value as UserRecords);
}

const unusable = (user: string, why: string, where?: string): QuorateError =>
  new QuorateError(
    "E_AUTH_PASSWORD",
    `the password of the user ${user} cannot be used: ${where === undefined ? "" : `${where}: `}${why}`,
  );

function fit(user: string, where: string, text: string | undefined): Secret {
  if (text === undefined) throw unusable(user, "it is not set", where);
  if (text === "") throw unusable(user, "it is empty", where);
  return new Secret(text);
}

async function firstLine(user: string, path: string): Promise<string> {
  let line: SecretLine;
  try {
    line = readSecretLine(path);
  } catch (cause) {
    throw unusable(user, `the file cannot be read (${whyUnreadable(cause)})`, path);
  }
  // etcd would get other bytes than a client that reads the same file sends.
  if (!line.isExact) throw unusable(user, `the file ${line.flaw}; save it as UTF-8`, path);
  return line.text;
}
