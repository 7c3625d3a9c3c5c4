/** Checks of a job's options against the cluster file. Their messages name the flags of the command line. */
import { byHand, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Spec } from "../../cluster-file/spec.ts";

/** @param where the option that names them, such as "--member" @throws QuorateError E_USAGE for an unknown member */
export function demandMembers({ members }: Spec, named: readonly string[], where?: string): void {
  const names = members.map(({ name }) => name);
  const unknown = named.find((name) => !names.includes(name));
  if (unknown === undefined) return;
  const message = `${where === undefined ? "" : `${where} `}${unknown}: no such member in the cluster file`;
  throw new QuorateError("E_USAGE", message, {
    expected: names.join(", "),
    found: unknown,
  });
}

/** @throws QuorateError E_USAGE for a user whose password is neither prompted for nor generated */
export function demandPrompts({ auth }: Spec, users: readonly string[]): void {
  const asked = Object.entries(auth?.users ?? {}).flatMap(([name, { password }]) =>
    password?.kind === "prompt" || password?.kind === "generated" ? [name] : [],
  );
  const other = users.find((user) => !asked.includes(user));
  if (other === undefined) return;
  throw new QuorateError("E_USAGE", `--new-password ${other}: the password of this user is not asked for`, {
    expected: asked.length === 0 ? "a user with `password: prompt` or `generated` in the file" : asked.join(", "),
    found: other,
    remedies: [byHand`change the file or the variable that the password is read from, and run ${quorate("up")}`],
  });
}

/** @param file the path of the cluster file, for the message @throws QuorateError E_USAGE */
export function demandTls(spec: Spec, file: string): void {
  if (spec.tls === undefined)
    throw new QuorateError("E_USAGE", `${spec.name} has no TLS, so it has no certificates`, { where: file });
}
