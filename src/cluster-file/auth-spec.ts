/** etcd's users and roles, fully resolved. The user `root` and the role `root` are always present. */
export interface AuthSpec {
  /** false: every client certificate gets full access, and users and roles have no effect. */
  readonly enabled: boolean;
  /** Whether users and roles that the file does not name are removed. */
  readonly exclusive: boolean;
  /** Limited users and keys are made also on a version of etcd whose roles do not hold. */
  readonly acceptsWeakRoles?: true;
  /** Grants of each role, as the sorted texts that grant.ts defines. */
  readonly roles: Readonly<Record<string, readonly string[]>>;
  readonly users: Readonly<Record<string, UserSpec>>;
}

export interface UserSpec {
  /** Sorted. */
  readonly roles: readonly string[];
  /** undefined: the user has no password and logs in with a certificate whose common name is the name of the user. */
  readonly password: PasswordSource | undefined;
}

/** Where quorate finds a password; never the password itself. */
export type PasswordSource =
  | { readonly kind: "env"; readonly name: string }
  /** Absolute path on the operator's machine. The first line is the password. */
  | { readonly kind: "file"; readonly path: string }
  | { readonly kind: "prompt" }
  /** quorate makes it up, and keeps it in its records. */
  | { readonly kind: "generated" };

/** What etcd itself has. */
export interface LiveUsers {
  readonly enabled: boolean;
  /** Grants of each role; sorted. */
  readonly roles: Readonly<Record<string, readonly string[]>>;
  /** Roles of each user. */
  readonly users: Readonly<Record<string, readonly string[]>>;
}
