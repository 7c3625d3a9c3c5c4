import type { Spec } from "../cluster-file/spec.js";
import { asEtcdError, type Member } from "../etcd/cluster.js";
import type { World } from "../world/world.js";

const deadlineMs = 30_000;

/** A restore brings back the passwords of the backup, so the records of which ones were applied are set right. */
export async function comparePasswords(spec: Spec, { passwords }: World, { auth }: Member): Promise<void> {
  if (spec.auth === undefined || !(await auth.isEnabled(deadlineMs))) return;
  for (const [user, { password: source }] of Object.entries(spec.auth.users)) {
    const isReadable = source?.kind !== "prompt" && (await passwords.problem(user)) === undefined;
    const password = isReadable ? await passwords.of(user) : undefined;
    if (password === undefined) continue;
    const login = auth.change({ what: "authenticate", user, password: password.reveal() }, deadlineMs);
    await ((await login.catch(asEtcdError)) === undefined ? passwords.record(user, password) : passwords.forget(user));
  }
}
