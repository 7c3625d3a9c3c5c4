import { expect, test } from "vitest";
import { lackOfRoom } from "../../src/jobs/run/preflight/room-to-stage.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const mebibyte = 2 ** 20;

test.each([
  [100, 100 + 256 + 128, true],
  [100, 100 + 256 + 127, false],
  [900, 900 + 900 + 127, false],
  [2000, 2000 + 48 + 128, true],
  [100, undefined, false],
])("a database of %i MiB is staged with %s MiB free: %s", (size, free, isStaged) => {
  const spec = sampleSpec();
  const member = spec.members[0]!;
  const disks = free === undefined ? {} : { [member.paths.data]: { freeBytes: free * mebibyte } };
  const status = { dbSize: BigInt(size * mebibyte), dbSizeQuota: 0n };
  const observation = {
    hosts: { [member.name]: { reach: "reachable", disks } },
    etcd: { [member.name]: { state: "serving", status } },
  };
  expect(lackOfRoom({ spec, observation } as never, member, size * mebibyte) === undefined).toBe(isStaged);
});
