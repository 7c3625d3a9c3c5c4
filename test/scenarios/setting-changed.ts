/** A running cluster of three, and a file with another setting, which requires a rolling restart. */
import { expect } from "vitest";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

export const changed = (): Spec => {
  const spec = sampleSpec();
  return { ...spec, etcd: { ...spec.etcd, settings: { ...spec.etcd.settings, "snapshot-count": "20000" } } };
};

export async function formed(): Promise<FakeWorld> {
  const world = new FakeWorld(sampleSpec());
  expect((await attempt(world)).report?.outcome).toBe("done");
  return world;
}
