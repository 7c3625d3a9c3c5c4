import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { withBoltFile } from "../../../src/adapters/etcd/database/bolt-file.ts";
import { hashKvOf } from "../../../src/adapters/etcd/database/hash-kv.ts";
import { openCluster } from "../../../src/adapters/etcd/grpc-cluster.ts";
import { op } from "../../etcd-client/client.ts";
import { everyVersion } from "../../support/etcd-binaries.ts";
import { seed } from "../../support/matrix.ts";
import { realEtcd } from "../../support/real-etcd.ts";

const keys = fc.subarray(["a", "b", "c"], { minLength: 1 });
const toEnd = op.deleteRange("a", { rangeEnd: "\0" });

/** etcd accepts a put of a key that the same transaction deletes only after an open-ended deletion. */
const action = fc.oneof(
  keys.map((some) => ({ ops: some.map((key) => op.put(key, "put")), rewrites: false })),
  keys.map((some) => ({ ops: some.map((key) => op.deleteRange(key)), rewrites: false })),
  keys.map((some) => ({ ops: [toEnd, ...some.map((key) => op.put(key, "again"))], rewrites: true })),
  fc.constant("compact" as const),
);

test.each(everyVersion)(
  "the hash of a file is that of etcd %s, after each transaction and compaction",
  async (version) => {
    const etcd = await realEtcd({ version, tls: false });
    const cluster = openCluster({ tls: async () => undefined });
    try {
      const member = cluster.member(etcd.members[0]?.clientUrl ?? "");
      const { kv } = await member.keys();
      const path = join(etcd.folder, "snapshot");
      let compacted = 1n;
      let safe = 1n;
      let newest = 1n;
      for (const [step, one] of (await fc.sample(action, { seed, numRuns: 60 })).entries()) {
        // A compaction at a rewrite destroys its keys, and etcd crashes.
        if (one === "compact" && safe > compacted) await kv.compact((compacted = safe), { physical: true });
        if (one !== "compact") {
          const revision = (await kv.txn({ success: one.ops })).header?.revision ?? 0n;
          if (revision > newest && !one.rewrites) safe = revision;
          newest = revision;
        }
        await writeFile(path, member.snapshot());
        for (const revision of [undefined, newest - 1n].filter((at) => at === undefined || at > compacted)) {
          const { hash } = await member.hashKv(revision ?? 0n, 60_000);
          const ours = withBoltFile(path, (file) => hashKvOf(file, revision, version));
          expect(ours, `step ${step}, revision ${revision ?? newest}, compacted at ${compacted}`).toBe(hash);
        }
      }
      expect(compacted).toBeGreaterThan(10n);
    } finally {
      await cluster.close();
      await etcd.remove();
    }
  },
);
