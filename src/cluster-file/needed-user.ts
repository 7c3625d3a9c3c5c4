/** Whether the cluster file has a user that fits a client, and which lines it needs if not. */
import type { AuthSpec, PasswordSource } from "./auth-spec.ts";
import { parseGrant, prefixGrant, spans } from "./grant.ts";

export interface NeededUser {
  readonly name: string;
  /** The name for a new role. */
  readonly role: string;
  /** Of the keys that it reads and writes; undefined when it needs the role root. */
  readonly prefix: string | undefined;
  readonly needsPassword: boolean;
}

type Accounts = Pick<AuthSpec, "roles" | "users">;

/** The lines to write below `auth`, each after a line that names its place; empty when the user fits. */
export function missingLines(auth: Accounts, needed: NeededUser): string[] {
  const user = Object.hasOwn(auth.users, needed.name) ? auth.users[needed.name] : undefined;
  const held = user?.roles ?? [];
  const hasRights = allows(auth, held, needed.prefix);
  if (hasRights && (!needed.needsPassword || user?.password !== undefined)) return [];
  const role = hasRights ? undefined : roleFor(auth, needed);
  const roles = role === undefined ? held : [...held, role.name];
  const login = loginText(user?.password ?? (needed.needsPassword ? { kind: "generated" } : undefined));
  return [
    ...(role?.isNew === true ? ["under auth.roles:", `${role.name}: [readwrite ${needed.prefix}*]`] : []),
    user === undefined ? "under auth.users:" : "under auth.users, in place of this user:",
    `${yamlWord(needed.name)}: { roles: [${roles.map(yamlWord).join(", ")}], ${login} }`,
  ];
}

export function allows(
  { roles }: Pick<Accounts, "roles">,
  held: readonly string[],
  prefix: string | undefined,
): boolean {
  if (held.includes("root")) return true;
  if (prefix === undefined) return false;
  const wanted = prefixGrant(prefix);
  const grants = held.flatMap((role) => roles[role] ?? []).flatMap((text) => parseGrant(text) ?? []);
  const kinds = new Set(grants.filter((grant) => spans(grant, wanted)).map(({ kind }) => kind));
  return kinds.has("readwrite") || (kinds.has("read") && kinds.has("write"));
}

/** A role that exists is never widened, since other users may have it. */
function roleFor(auth: Accounts, { role, prefix }: NeededUser): { name: string; isNew: boolean } {
  if (prefix === undefined) return { name: "root", isNew: false };
  const exact = Object.entries(auth.roles).find(([, grants]) => grants.join("\n") === `readwrite ${prefix}*`);
  if (exact !== undefined) return { name: exact[0], isNew: false };
  let name = role;
  for (let index = 2; Object.hasOwn(auth.roles, name); index += 1) name = `${role}-${index}`;
  return { name, isNew: true };
}

function loginText(source: PasswordSource | undefined): string {
  if (source === undefined) return "certificate: true";
  if (source.kind === "prompt" || source.kind === "generated") return `password: ${source.kind}`;
  return `password: { ${source.kind}: ${yamlWord(source.kind === "env" ? source.name : source.path)} }`;
}

const yamlWord = (text: string): string => (/^[A-Za-z/][\w./-]*$/.test(text) ? text : JSON.stringify(text));
