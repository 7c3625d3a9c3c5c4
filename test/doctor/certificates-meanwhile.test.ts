/** doctor does not wait for a member's status first, and then for its certificates. */
import { afterEach, expect, test, vi } from "vitest";
import { EtcdError } from "../../src/adapters/etcd/cluster.js";
import { examineCluster } from "../../src/jobs/doctor/examine-cluster.js";
import { attempt } from "../fake/attempt.js";
import { FakeWorld } from "../fake/fake-world.js";
import { sampleSpec } from "../fake/sample-spec.js";
import * as certificates from "../../src/jobs/doctor/read-certificates.js";

afterEach(() => vi.restoreAllMocks());

/** The member b gives its status, or this error, only once its certificates were asked for. @returns who was asked */
async function examined(failure: EtcdError | undefined): Promise<string[]> {
  const world = new FakeWorld(sampleSpec({ tls: false }));
  await attempt(world);
  const session = world.session();
  const asked: string[] = [];
  const dialled = Promise.withResolvers<void>();
  vi.spyOn(certificates, "presentedCertificates").mockImplementation(async ({ name }) => {
    asked.push(name);
    if (name === "b") dialled.resolve();
    return undefined;
  });
  const ask = session.cluster.member.bind(session.cluster);
  const slow = world.spec.members.find(({ name }) => name === "b")?.client.url;
  vi.spyOn(session.cluster, "member").mockImplementation((url) => ({
    ...ask(url),
    async status(deadline) {
      if (url === slow) await dialled.promise;
      if (url === slow && failure !== undefined) throw failure;
      return ask(url).status(deadline);
    },
  }));
  await examineCluster(world.spec, session, { sampleMs: 500 });
  return asked.filter((name) => name === "b");
}

test("the ports of a member that does not respond are dialled once, while its status is awaited", async () => {
  expect(await examined(new EtcdError("deadline", "no answer"))).toEqual(["b"]);
});

test("those of a member that answers late are dialled again", async () => {
  expect(await examined(undefined)).toEqual(["b", "b"]);
});
