/** How a client logs in: as a user of the cluster file, by its certificate or with that user's password. */
import { asEtcdError } from "../../../adapters/etcd/cluster.ts";
import { etcdErrorName } from "../../../adapters/etcd/keys/error-names.ts";
import type { Hidden } from "../../../adapters/pki/passwords.ts";
import { byHand, quorate } from "../../../base/errors/advice.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import type { World } from "../../../world/world.ts";
import type { ClientSettings } from "../../../cluster-file/clients/client-kind.ts";
import { missingLines, type NeededUser } from "../../../cluster-file/needed-user.ts";

/** Without `cluster`, no password is tried. */
export type LoginWorld = Pick<World, "passwords"> & Partial<Pick<World, "cluster">>;

export interface LoginCheck {
  /** The user's lines that the cluster file lacks while authentication is not enabled. */
  readonly authLines: readonly string[];
  readonly login: ClientSettings["login"];
}

export interface ClientUser {
  readonly needed: NeededUser;
  /** The caller has named the user. */
  readonly isNamed: boolean;
  /** etcd does not have it, so no client can have its password. */
  readonly isNew: boolean;
}

/** @throws QuorateError E_SPEC_AUTH, with the lines that the cluster file needs; E_AUTH_PASSWORD */
export async function checkLogin(
  spec: Spec,
  world: LoginWorld,
  { needed, isNamed, isNew }: ClientUser,
): Promise<LoginCheck> {
  const { auth, file } = spec;
  const { passwords } = world;
  const mustLogIn = auth?.enabled === true || (isNamed && needed.needsPassword);
  if (auth === undefined && !mustLogIn) return { authLines: [], login: undefined };
  const authLines = missingLines(auth ?? { roles: {}, users: {} }, needed);
  if (authLines.length > 0 && mustLogIn) throw unfitUser(file, needed, authLines);
  if (authLines.length > 0 || !needed.needsPassword) return { authLines, login: undefined };
  const password = await passwords.of(needed.name, isNew);
  if (password === undefined) throw lostPassword(needed.name);
  if (!isNew && (await isRefused(spec, world, needed.name, password)))
    throw await refusedPassword(spec, world, needed.name);
  return { authLines, login: { user: needed.name, password: password.reveal() } };
}

const deadlineMs = 5_000;

/** etcd decides. Where no member can tell, the records do. */
async function isRefused(
  { members }: Spec,
  { cluster, passwords }: LoginWorld,
  user: string,
  password: Hidden,
): Promise<boolean> {
  const login = { what: "authenticate", user, password: password.reveal() } as const;
  for (const { client } of members) {
    const answer = await cluster
      ?.member(client.url)
      .auth.change(login, deadlineMs)
      .then(() => "accepted" as const, asEtcdError);
    if (answer === undefined) break;
    if (answer === "accepted") return false;
    // etcd has no status of its own for a user that was created without a password.
    if (answer.message.includes("authentication failed")) return true;
    if (etcdErrorName(answer) === "AuthNotEnabled") break;
  }
  return passwords.isReplaced(user, password);
}

async function refusedPassword({ auth }: Spec, { passwords }: LoginWorld, name: string): Promise<QuorateError> {
  const kind = auth?.users[name]?.password?.kind;
  const shutsOut = "which shuts out the user's present clients, and export again";
  const applying = byHand`run ${quorate("up")}, ${shutsOut}`;
  const replacing =
    kind === "generated" || kind === "prompt"
      ? byHand`export on the machine that has the present password; or run ${quorate("up", "--new-password", name)}, ${shutsOut}`
      : byHand`put the present password into the file or the variable that the cluster file names, and export again; or put a new one there, run ${quorate("up")}, ${shutsOut}`;
  return new QuorateError("E_AUTH_PASSWORD", `etcd has another password for ${name}; nothing was written`, {
    remedies: [kind === "prompt" || (await passwords.isCurrent(name)) ? replacing : applying],
  });
}

const lostPassword = (name: string): QuorateError =>
  new QuorateError("E_AUTH_PASSWORD", `these records lack the present password of ${name}; nothing was written`, {
    remedies: [
      byHand`export on the machine that has generated it, or import its records; or run ${quorate("up", "--new-password", name)}, which shuts out the user's present clients, and export again`,
    ],
  });

function unfitUser(file: string, { name, prefix, needsPassword }: NeededUser, lines: readonly string[]): QuorateError {
  const rights = prefix === undefined ? "the role root" : `the right to read and write ${prefix}*`;
  const message = `the cluster file has no user ${name} with ${rights}${needsPassword ? " and a password" : ""}`;
  return new QuorateError("E_SPEC_AUTH", `${message}; nothing was written`, {
    where: file,
    expected: lines.join("\n"),
    remedies: [
      byHand`write these lines, run ${quorate("up")}, and export again; or name another user with --etcd-user`,
    ],
  });
}
