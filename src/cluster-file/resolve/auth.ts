import type { AuthSpec, PasswordSource, UserSpec } from "../auth-spec.ts";
import { grantText, parseGrant } from "../grant.ts";
import type { ClusterFile } from "../shape/schema.ts";
import { operatorPath, type FileContext } from "../file-context.ts";

type Written = NonNullable<ClusterFile["auth"]>;
type WrittenUser = NonNullable<Written["users"]>[string];

/** Name of etcd's user and role with full access. */
export const root = "root";

export function resolveAuth(written: Written, context: FileContext): AuthSpec {
  const users = Object.entries(written.users ?? {}).map(
    ([name, user]) => [name, resolveUser(name, user, context)] as const,
  );
  const roles = Object.entries(written.roles ?? {}).map(
    ([name, grants]) => [name, sorted(grants.map(canonical))] as const,
  );
  return {
    enabled: written.enabled !== "false",
    exclusive: written.exclusive === "true",
    ...(written["accept-weak-roles"] === "true" && { acceptsWeakRoles: true }),
    roles: { ...Object.fromEntries(roles), [root]: [] },
    users: { [root]: { roles: [root], password: undefined }, ...Object.fromEntries(users) },
  };
}

function resolveUser(name: string, { roles = [], password }: WrittenUser, context: FileContext): UserSpec {
  return {
    roles: sorted(name === root ? [root, ...roles] : roles),
    password: password === undefined ? undefined : sourceOf(password, context),
  };
}

function sourceOf(written: NonNullable<WrittenUser["password"]>, context: FileContext): PasswordSource {
  if (written === "prompt" || written === "generated") return { kind: written };
  return "env" in written
    ? { kind: "env", name: written.env }
    : { kind: "file", path: operatorPath(context, written.file) };
}

/** An invalid grant stays unchanged, so that the rules report it. */
function canonical(text: string): string {
  const grant = parseGrant(text);
  return grant === undefined ? text : grantText(grant);
}

const sorted = (names: readonly string[]): string[] => [...new Set(names)].sort();
