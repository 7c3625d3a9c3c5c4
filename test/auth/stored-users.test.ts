import { copyFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Member } from "../../src/adapters/etcd/cluster.ts";
import { authBuckets } from "../../src/adapters/etcd/database/auth-data.ts";
import { patchBoltFile } from "../../src/adapters/etcd/database/bolt-patch.ts";
import { setAppliedIndex, writeEmptyDatabase } from "../../src/data/salvage/data-folder.ts";
import type { MemberFiles } from "../../src/data/salvage/member-files.ts";
import { usersOfServing } from "../../src/data/salvage/stored-users.ts";
import { testFolder } from "../pki/test-folder.ts";

test("the users of a large database are read from its disk, unless that lacks applied entries", async () => {
  const database = join(testFolder(), "db");
  await writeEmptyDatabase(database);
  const app = { name: Buffer.from("app"), password: Buffer.from("hash"), roles: [], options: undefined };
  const auth = { isEnabled: true, revision: 7n, users: new Map([["app", app]]), roles: new Map() };
  patchBoltFile(database, { replaced: authBuckets(auth) });
  setAppliedIndex(database, 50n);
  const files = { writeOutline: (_: string, to: string) => copyFile(database, to) } as unknown as MemberFiles;
  const memberAt = (raftAppliedIndex: bigint): Member =>
    ({
      status: async () => ({ dbSize: 1n << 30n, raftAppliedIndex }),
      snapshot() {
        throw new Error("a snapshot was asked for");
      },
    }) as unknown as Member;
  const { revision, users } = await usersOfServing(memberAt(50n), files);
  expect([revision, [...users.keys()]]).toEqual([7n, ["app"]]);
  await expect(usersOfServing(memberAt(51n), files)).rejects.toThrow("a snapshot was asked for");
});
