/** Users with passwords on a cluster that several machines share. etcdctl judges each login. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { parse } from "yaml";
import type { Colleague, Colleagues } from "../records/colleagues.ts";

export interface Login {
  readonly username: string;
  readonly password: string;
}

/** A cluster file with one member, and a backup location that every machine reaches. */
export const fileWithoutAuth = (team: Colleagues): Promise<string> =>
  team.file(1, `backup: { to: [${team.founder.folder}/vault] }`);

/** Gives every machine the same cluster file. Each user gets a generated password, and may use `/service/*`. */
export async function shareUsers(team: Colleagues, ...users: readonly string[]): Promise<void> {
  const lines = users.map((user) => `    ${user}: { roles: [service], password: generated }\n`);
  const auth = `auth:\n  enabled: true\n  accept-weak-roles: true\n  roles:\n    service: ["readwrite /service/*"]\n  users:\n${lines.join("")}`;
  team.share((await fileWithoutAuth(team)) + auth);
}

export async function startWithUsers(team: Colleagues, ...users: readonly string[]): Promise<void> {
  await shareUsers(team, ...users);
  await team.founder.ends(0, "up", "--yes");
}

export const passwordOf = ({ records }: Colleague, user: string): string =>
  readFileSync(join(records, "passwords", user), "utf8").trim();

/** The login in an export for Patroni. */
export function exportedLogin({ folder }: Colleague, directory: string): Login {
  const text = readFileSync(join(folder, directory, "patroni-etcd.yml"), "utf8");
  return (parse(text) as { etcd3: Login }).etcd3;
}

export async function admits(team: Colleagues, user: string, password: string, key = "/service/a"): Promise<boolean> {
  const ended = await team.etcdctl([`--user=${user}:${password}`, "put", key, "1"]);
  if (ended.code !== 0) expect(ended.stderr).toContain("authentication failed");
  return ended.code === 0;
}

export async function authRevisionOf(team: Colleagues): Promise<number> {
  const { stdout } = await team.etcdctl(["auth", "status", "-w", "json"]);
  return (JSON.parse(stdout) as { authRevision: number }).authRevision;
}
