/**
 * Passwords of etcd's users, read from the sources that the cluster file names. For the password applied last, only a
 * salted digest is kept: it shows whether the source has changed, and does not reveal the password.
 */
import { QuorateError } from "../../base/errors/errors.ts";
import { whyUnreadable } from "../../base/files/bounded-file.ts";
import { readSecretLine, type SecretLine } from "../../base/files/secret-file.ts";
import type { PasswordSource } from "../../cluster-file/auth-spec.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { isNewSwitch } from "./auth-switch.ts";
import type { Hidden, Passwords } from "./passwords.ts";
import { digestPassword, matchesDigest } from "./password-digest.ts";
import { discardPassword, generatePassword, storedPassword, storePassword } from "./generated-passwords.ts";
import { ownPerson } from "./person.ts";
import { Secret } from "./secret.ts";
import { settledChanges, timeAfter, type UserChange, type UserChanges } from "./user-changes.ts";
import { readUserRecords, writeUserRecords, type Applied, type UserRecords } from "./user-records.ts";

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
  // Each use reads them anew, since they also take the changes of other machines.
  const recorded = (): UserRecords => readUserRecords({ stateDir, auth });
  const applied = (): UserRecords["users"] => recorded().users;

  /** Whether a password was set, or the user was removed, since this machine has applied one. */
  function isSetSince(user: string): boolean {
    const { users, changes } = recorded();
    const record = users[user];
    const change = changes.get(user);
    const setAt = change?.isRemoved === true ? change.at : change?.passwordAt;
    return (setAt ?? 0) > ((record === "none" ? undefined : record?.passwordAt) ?? 0);
  }

  async function isReplaced(user: string, password: Hidden): Promise<boolean> {
    const record = applied()[user];
    return typeof record === "object" && isSetSince(user) && matchesDigest(password.reveal(), record);
  }

  /** One that another machine has replaced counts as lacking, so that it is never applied or given out again. */
  async function generated(user: string): Promise<Secret | undefined> {
    const stored = await storedPassword(stateDir, user);
    return stored === undefined || (await isReplaced(user, stored)) ? undefined : stored;
  }

  async function generate(user: string): Promise<Secret> {
    if (due.delete(user) || (await generated(user)) === undefined) await discardPassword(stateDir, user);
    return generatePassword(stateDir, user);
  }

  /** Records that have neither the password nor its digest leave the user as it is, so that its clients keep working. */
  async function isGeneratedCurrent(user: string): Promise<boolean> {
    const record = applied()[user];
    const stored = await generated(user);
    if (due.has(user)) return false;
    if (stored === undefined && isSetSince(user)) return recorded().changes.get(user)?.isGenerated === true;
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

  const writeChanges = (changes: UserChanges): Promise<void> => writeUserRecords(stateDir, { ...recorded(), changes });

  /** @param next gets the last change without its hash, and the time of this one */
  function begin(user: string, next: (last: UserChange, at: number) => UserChange): Promise<void> {
    const { changes } = recorded();
    const last = changes.get(user);
    const at = timeAfter(last, Date.now());
    return writeChanges(new Map(changes).set(user, next({ ...last, at, isPending: true, hash: undefined }, at)));
  }

  async function forget(user: string): Promise<void> {
    const { [user]: _gone, ...users } = applied();
    await writeUserRecords(stateDir, { ...recorded(), users });
  }

  return {
    async of(user, mayGenerate = false) {
      const source = auth?.users[user]?.password;
      if (source?.kind === "generated") return mayGenerate ? generate(user) : generated(user);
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
    isReplaced,
    beginChange: (user, what) =>
      begin(user, (last, at) => {
        if (what === "removal") return last;
        const isGenerated = auth?.users[user]?.password?.kind === "generated" || undefined;
        const isCreated = what === "creation" || last.isCreated;
        return { at, isPending: true, revision: last.revision, isCreated, passwordAt: at, isGenerated };
      }),
    async record(user, password) {
      const digest = password && (await digestPassword(password.reveal()));
      const { users, changes, authentication } = recorded();
      const record: Applied = digest === undefined ? "none" : { ...digest, passwordAt: changes.get(user)?.passwordAt };
      await writeUserRecords(stateDir, { users: { ...users, [user]: record }, changes, authentication });
      due.delete(user);
    },
    async recordRemoval(user) {
      await begin(user, ({ at, revision, isCreated }) => ({
        at,
        isPending: true,
        revision,
        isCreated,
        isRemoved: true,
      }));
      await discardPassword(stateDir, user);
      await forget(user);
    },
    created: async () =>
      [...recorded().changes]
        .filter(([, { isCreated }]) => isCreated === true)
        .map(([user, { isRemoved = false }]) => ({ user, isRemoved })),
    forget,
    changes: async () => recorded().changes,
    settle: (seen) => writeChanges(settledChanges(recorded().changes, seen, Date.now())),
    lastSwitch: async () => recorded().authentication,
    async recordSwitch(seen) {
      const records = recorded();
      if (!isNewSwitch(records.authentication, seen)) return;
      const at = timeAfter(records.authentication, Date.now());
      await writeUserRecords(stateDir, { ...records, authentication: { at, ...seen } });
    },
    async unsettle(revivesRemoved) {
      for (const user of recorded().changes.keys())
        await begin(user, (last) => (revivesRemoved ? { ...last, isRemoved: undefined } : last));
    },
  };
}

/**
 * Copy generated passwords to imported records, except those that these know to be replaced.
 * @param fresh the directory of the imported records
 */
export async function keepCurrentPasswords(
  { stateDir, auth }: Pick<Spec, "stateDir" | "auth">,
  fresh: string,
): Promise<void> {
  const imported = readUserRecords({ stateDir: fresh, auth });
  const kept: [string, Applied][] = [];
  for (const [user, own] of Object.entries(readUserRecords({ stateDir, auth }).users)) {
    const stored = await storedPassword(stateDir, user);
    const record = imported.users[user] ?? own;
    if (stored === undefined || record === "none" || !(await matchesDigest(stored.reveal(), record))) continue;
    await storePassword(fresh, user, stored);
    kept.push([user, record]);
  }
  if (kept.length === 0) return;
  await writeUserRecords(fresh, { ...imported, users: { ...imported.users, ...Object.fromEntries(kept) } });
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
