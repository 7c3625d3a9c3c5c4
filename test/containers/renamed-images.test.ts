import { expect, test } from "vitest";
import type { ContainerState } from "../../src/adapters/host/places/container/container.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { renamedImages } from "../../src/jobs/run/side-effects.ts";

async function stateOf(member: string): Promise<Pick<ContainerState, "renamedImage">> {
  if (member === "c") throw new QuorateError("E_CONTAINER", "there is no pod c");
  return member === "a" ? { renamedImage: { written: "etcd:3.5", digest: "sha256:ab" } } : {};
}

test("a result names the pod that keeps a digest, although another cannot be read", async () => {
  expect(await renamedImages(["a", "b", "c"], stateOf)).toMatchObject([
    { member: "a", severity: "warn", message: expect.stringMatching(/sha256:ab.*etcd:3\.5.*back-off/) },
  ]);
});
