/** etcdctl as the judge of whether a client can connect. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import type { Files } from "./handshakes.ts";

export const etcdctl: string = join(etcdFolder("3.5.30"), "etcdctl");

export const flagsFor = (urls: readonly string[], { ca, cert, key }: Files): string[] => [
  `--endpoints=${urls.join(",")}`,
  `--cacert=${ca}`,
  `--cert=${cert}`,
  `--key=${key}`,
];

/** The members that answer a new connection with these files. */
export async function reachedWith({ members }: Spec, files: Files): Promise<string[]> {
  const answers = await Promise.allSettled(
    members.map(({ client }) => promisify(execFile)(etcdctl, [...flagsFor([client.url], files), "get", "key"])),
  );
  return members.filter((_member, index) => answers[index]?.status === "fulfilled").map(({ name }) => name);
}
