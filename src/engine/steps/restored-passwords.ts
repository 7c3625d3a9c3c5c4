import type { Spec } from "../../cluster-file/spec.ts";
import { asEtcdError, type Member } from "../../adapters/etcd/cluster.ts";
import type { Hidden } from "../../adapters/pki/passwords.ts";
import type { World } from "../../world/world.ts";

const deadlineMs = 30_000;
/** Each login costs the member one round of bcrypt, about 60 ms of one core. */
const loginsAtOnce = 8;

interface Login {
  readonly user: string;
  readonly password: Hidden;
  readonly works: boolean;
}

/**
 * A restore may bring back the passwords of the backup, so the records of which ones were applied are set right. One
 * that another machine has replaced keeps its record, or the next `up` would apply it again.
 */
export async function comparePasswords(spec: Spec, { passwords }: World, { auth }: Member): Promise<void> {
  if (spec.auth === undefined || !(await auth.isEnabled(deadlineMs))) return;
  const users = Object.entries(spec.auth.users).filter(([, { password }]) => password?.kind !== "prompt");
  const tryLogin = async (user: string): Promise<Login | undefined> => {
    const password = (await passwords.problem(user)) === undefined ? await passwords.of(user) : undefined;
    if (password === undefined) return undefined;
    const login = auth.change({ what: "authenticate", user, password: password.reveal() }, deadlineMs);
    return { user, password, works: (await login.catch(asEtcdError)) === undefined };
  };
  for (let from = 0; from < users.length; from += loginsAtOnce) {
    const logins = await Promise.all(users.slice(from, from + loginsAtOnce).map(([user]) => tryLogin(user)));
    for (const { user, password, works } of logins.filter((login) => login !== undefined)) {
      if (works) await passwords.record(user, password);
      else if (!(await passwords.isReplaced(user, password))) await passwords.forget(user);
    }
  }
}

/** Without their records, the passwords count as stale, and the next `up` sets them. A replaced one is never set again. */
export async function forgetUnset(spec: Spec, { passwords }: World, users: readonly string[]): Promise<void> {
  for (const user of users) {
    const isReadable =
      spec.auth?.users[user]?.password?.kind !== "prompt" && (await passwords.problem(user)) === undefined;
    const password = isReadable ? await passwords.of(user) : undefined;
    if (password === undefined || !(await passwords.isReplaced(user, password))) await passwords.forget(user);
  }
}
