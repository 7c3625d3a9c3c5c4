/** The bucket `lease`. Its values have the ID in field 1 and the granted TTL in field 2 (server/lease/leasepb). */
import { BinaryReader, BinaryWriter } from "@bufbuild/protobuf/wire";
import type { BoltFile } from "./bolt-file.ts";
import { decoded, type Entry } from "./bolt-tree.ts";

/** The granted TTL in seconds by lease ID. @throws DamagedDatabase */
export function leasesIn(file: Pick<BoltFile, "entries">): Map<bigint, bigint> {
  const leases = new Map<bigint, bigint>();
  for (const entry of file.entries("lease"))
    decoded(entry, "a lease", (value) => {
      for (const reader = new BinaryReader(value); reader.pos < reader.len;) {
        // Every field is an integer.
        const [field] = reader.tag();
        const number = BigInt(reader.int64());
        if (field === 2) leases.set(entry.key.readBigInt64BE(), number);
      }
    });
  return leases;
}

/** The entry of a lease. @param ttl seconds */
export function leaseEntry(id: bigint, ttl: bigint): Pick<Entry, "key" | "value"> {
  const key = Buffer.alloc(8);
  key.writeBigInt64BE(id);
  return { key, value: Buffer.from(new BinaryWriter().uint32(8).int64(id).uint32(16).int64(ttl).finish()) };
}
