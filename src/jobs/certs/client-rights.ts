/** The rights that `certs issue` is asked for, and those that its certificate then has. Pure. */
import { adviceWord, byHand, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { AuthSpec, LiveUsers } from "../../cluster-file/auth-spec.ts";
import { grantText, parseGrant } from "../../cluster-file/grant.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { additionFor, obstacleTo, type UserAddition, type WantedRights } from "../../cluster-file/user-addition.ts";
import { isAuthOn } from "../../engine/observe/full-access.ts";

export interface RightsRequest {
  /** What its user may do, as in `auth.roles`, such as "readwrite /app/*". They become a role of that user. */
  readonly grants?: readonly string[] | undefined;
  /** Roles of the cluster file that its user gets, or "root". */
  readonly roles?: readonly string[] | undefined;
}

export interface ClientRights {
  /** While it is not, the certificate has full access. */
  readonly isAuthOn: boolean;
  readonly roles: readonly string[];
  /** Of all these roles. The role root has none, and may do everything. */
  readonly grants: readonly string[];
}

/** @returns undefined when no rights are asked for @throws QuorateError E_USAGE, E_SPEC_AUTH */
export function additionAskedFor(
  { auth, members, file }: Spec,
  name: string,
  { grants = [], roles = [] }: RightsRequest,
  live: LiveUsers | undefined,
): UserAddition | undefined {
  if (grants.length + roles.length === 0) return undefined;
  if (auth === undefined)
    throw new QuorateError("E_SPEC_AUTH", "the cluster file has no `auth` for these rights; nothing was issued", {
      where: file,
      remedies: [
        byHand`write \`auth: { enabled: false }\` into it, give each client its user, and then enable authentication and run ${quorate("up")} (docs/clients.md)`,
      ],
    });
  if (!/^[^\s\p{Cc}]+$/u.test(name))
    throw usage("--common-name", "the name of a user has no spaces", "a name such as app", name);
  const unknown = roles.find((role) => !Object.hasOwn(auth.roles, role));
  if (unknown !== undefined)
    throw usage("--role", "the cluster file has no such role", Object.keys(auth.roles).join(", "), unknown);
  const wanted = { name, role: name, roles: [...new Set(roles)], grants: grantTexts(grants), hasPassword: false };
  demandNoFurtherRights(auth, wanted, file);
  const addition = additionFor(auth, wanted, live);
  const obstacle = obstacleTo({ auth, members }, addition, live);
  if (obstacle === undefined) return addition;
  throw new QuorateError("E_SPEC_AUTH", `${obstacle}; nothing was issued`, {
    where: file,
    next: "name another user with --common-name",
  });
}

/** etcd judges a certificate by its name, so it has every role that its user has already. */
function demandNoFurtherRights(auth: AuthSpec, { name, roles, grants }: WantedRights, file: string): void {
  if (roles.includes("root") || !Object.hasOwn(auth.users, name)) return;
  const isAskedFor = (role: string): boolean =>
    roles.includes(role) || (role !== "root" && (auth.roles[role] ?? []).every((grant) => grants.includes(grant)));
  const further = (auth.users[name]?.roles ?? []).filter((role) => !isAskedFor(role));
  if (further.length === 0) return;
  const message = `the user ${name} has rights that were not asked for, and the certificate would have them too; nothing was issued`;
  throw new QuorateError("E_SPEC_AUTH", message, {
    where: file,
    found: `${further.length === 1 ? "the role" : "the roles"} ${further.join(", ")}`,
    next: `name another user with --common-name; or, to keep these rights, add ${further.map((role) => `--role ${adviceWord(role)}`).join(" ")}`,
  });
}

function grantTexts(texts: readonly string[]): string[] {
  const byKeys = new Map<string, string>();
  for (const text of texts) {
    const grant = parseGrant(text);
    if (grant === undefined)
      throw usage(
        "--grant",
        "invalid grant",
        "read, write or readwrite, and /one/key, /prefix/*, from .. before, or *",
        text,
      );
    const keys = JSON.stringify([grant.key, grant.end]);
    if (byKeys.has(keys)) throw usage("--grant", "the same keys are named twice", "one grant, such as readwrite", text);
    byKeys.set(keys, grantText(grant));
  }
  return [...byKeys.values()];
}

const usage = (flag: string, message: string, expected: string, found: string): QuorateError =>
  new QuorateError("E_USAGE", `${flag}: ${message}; nothing was issued`, { expected, found: JSON.stringify(found) });

/** By the cluster file if it names the user, since `up` makes etcd follow it, and else by etcd. */
export function rightsOf(spec: Spec, name: string, live: LiveUsers | undefined): ClientRights {
  const { auth } = spec;
  const isInFile = auth !== undefined && Object.hasOwn(auth.users, name);
  const isInEtcd = live !== undefined && Object.hasOwn(live.users, name);
  const roles = (isInFile ? auth.users[name]?.roles : isInEtcd ? live.users[name] : undefined) ?? [];
  const grantsOf = (isInFile ? auth : live)?.roles ?? {};
  return { isAuthOn: isAuthOn(spec, live), roles, grants: [...new Set(roles.flatMap((role) => grantsOf[role] ?? []))] };
}
