/** The users and roles of a database. Types only, so that planning may name them. */
import type { Role, User } from "../proto/auth.ts";

/** It has secrets, so it belongs in no plan and no event. */
export interface AuthData {
  /** etcd refuses tokens that are older than this. */
  readonly revision: bigint;
  readonly users: ReadonlyMap<string, User>;
  readonly roles: ReadonlyMap<string, Role>;
}
