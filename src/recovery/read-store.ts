/** Reads the state of a member's database: from its API, or from a copy of its file. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { QuorateError } from "../errors/errors.js";
import { ifEtcdFails, type Member } from "../etcd/cluster.js";
import { withBoltFile } from "../etcd/database/bolt-file.js";
import { DamagedDatabase } from "../etcd/database/bolt-meta.js";
import { hashKvOf } from "../etcd/database/hash-kv.js";
import { storeState } from "../etcd/database/mvcc.js";
import { storedMember } from "../etcd/wal/member-changes.js";
import type { Host } from "../host/host.js";
import { filesIn, streamFile } from "../host/stream-file.js";
import { hashDeadline } from "../observe/hashes.js";
import type { ServingEndpoint } from "../observe/observation.js";
import type { Damage, OpenStore } from "./survivor.js";

export async function storeByApi(member: Member, { status, listing }: ServingEndpoint): Promise<OpenStore> {
  const { raftAppliedIndex: consistentIndex, raftIndex: commit, revision } = status;
  const hashAt: OpenStore["hashAt"] = (at) => member.hashKv(at, hashDeadline).catch(ifEtcdFails(undefined));
  const members = listing?.members ?? [];
  return { source: "api", consistentIndex, commit, revision, members, hash: await hashAt(revision), hashAt };
}

/**
 * @param copy path on this machine, which `hashAt` reads
 * @throws QuorateError E_HOST_*; E_SNAPSHOT when the copy cannot be written
 */
export async function storeOnDisk(host: Host, data: string, copy: string): Promise<OpenStore | Damage> {
  const folder = join(data, "member", "snap");
  if (((await filesIn(host, folder)).get("db") ?? 0) === 0)
    return { kind: "truncated-database", detail: "the file is missing or empty" };
  await writeFile(copy, streamFile(host, join(folder, "db")), { mode: 0o600 }).catch((error: Error) => {
    if (error instanceof QuorateError) throw error;
    const message = `the database of ${host.name} cannot be copied to this machine: ${error.message}`;
    throw new QuorateError("E_SNAPSHOT", message, { where: copy, next: "set TMPDIR to a folder with enough space" });
  });
  try {
    return storeIn(copy);
  } catch (error) {
    if (error instanceof SyntaxError) return { kind: "damaged-database", detail: "its member list cannot be parsed" };
    if (!(error instanceof RangeError)) throw error;
    const isCut = error instanceof DamagedDatabase && error.damage === "truncated";
    return { kind: isCut ? "truncated-database" : "damaged-database", detail: error.message };
  }
}

const storeIn = (path: string): OpenStore =>
  withBoltFile(path, (file) => {
    file.check();
    const { revision, compactRevision, consistentIndex } = storeState(file);
    const members = Array.from(file.entries("members"), ({ key, value }) => storedMember(key.toString(), value));
    if (!members.every(({ id }) => /^[\da-f]{1,16}$/.test(id))) throw new RangeError("a member ID is invalid");
    return {
      ...{ source: "disk", consistentIndex, commit: consistentIndex, revision, members },
      hash: { hash: hashKvOf(file), compactRevision },
      hashAt: async (at) =>
        at <= compactRevision
          ? undefined
          : { hash: withBoltFile(path, (again) => hashKvOf(again, at)), compactRevision },
    };
  });
