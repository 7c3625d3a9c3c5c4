/** The API of an etcd for a login, closed when the test ends. */
import { setTimeout as pause } from "node:timers/promises";
import { onTestFinished } from "vitest";
import { openCluster } from "../../src/adapters/etcd/grpc-cluster.ts";
import { Secret } from "../../src/adapters/pki/secret.ts";
import type { Connection } from "../../src/cluster-file/connection.ts";
import type { Login } from "../../src/cluster-file/login.ts";
import { health } from "../../src/jobs/connect/ask-health.ts";
import { clusterOptionsOf, openLoginFiles } from "../../src/world/login-files.ts";
import type { ConnectionWorld } from "../../src/world/world.ts";
import type { ClusterVerdict } from "../../src/engine/observe/verdict.ts";
import type { RealEtcd } from "../support/real-etcd.ts";

export interface LoggedIn {
  readonly connection: Connection;
  readonly world: ConnectionWorld;
}

export const userOf = (name: string, password = `${name}-secret`): Login => ({
  user: { name, password: new Secret(password) },
});

/** The members are named a, b, c. */
export function loggedIn(urls: readonly string[], login?: Login): LoggedIn {
  const members = urls.map((url, index) => ({ name: "abc".charAt(index), client: { url } }));
  const authority = openLoginFiles(login);
  const cluster = openCluster(clusterOptionsOf(login, authority));
  onTestFinished(() => cluster.close());
  const clock = { now: () => Date.now(), elapsed: () => performance.now(), sleep: (ms: number) => pause(ms) };
  return { connection: { name: "etcd", members, login }, world: { cluster, authority, clock } };
}

export const verdictOf = async (
  { connection, world }: LoggedIn,
  deadline?: number,
): Promise<ClusterVerdict | undefined> => (await health(connection, world, deadline)).verdict;

export async function must(etcd: RealEtcd, ...words: string[]): Promise<string> {
  const { code, stdout, stderr } = await etcd.etcdctl(...words);
  if (code !== 0) throw new Error(`etcdctl ${words.join(" ")}: ${stderr}`);
  return stdout;
}

/** Adds root, and the user guest without any role. */
export async function enableAuth(etcd: RealEtcd): Promise<void> {
  await must(etcd, "user", "add", "root:root-secret");
  await must(etcd, "user", "add", "guest:guest-secret");
  await must(etcd, "user", "grant-role", "root", "root");
  await must(etcd, "auth", "enable");
}

export async function bytesIn(parts: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const all: Uint8Array[] = [];
  for await (const part of parts) all.push(part);
  return Buffer.concat(all);
}
