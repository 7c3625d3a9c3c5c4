/**
 * doctor does not wait for a member's status first, and then for its certificates.
 * @module-tag mocks
 * @module-tag slow
 */
import { afterEach, expect, test, vi } from "vitest";
import { EtcdError } from "../../src/adapters/etcd/cluster.ts";
import type { Connection } from "../../src/cluster-file/connection.ts";
import { examineCluster, examineConnection } from "../../src/jobs/doctor/examine-cluster.ts";
import * as certificates from "../../src/jobs/doctor/read-certificates.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

afterEach(() => vi.restoreAllMocks());

/**
 * The member b gives its status, or this error, only once its certificates were asked for.
 * @returns an entry for each dial of both its ports
 */
async function examined(failure: EtcdError | undefined, hasFile = true): Promise<string[]> {
  const world = new FakeWorld(sampleSpec({ tls: false }));
  await attempt(world);
  const session = world.session();
  const asked: string[] = [];
  const dialled = Promise.withResolvers<void>();
  vi.spyOn(certificates, "presentedCertificates").mockImplementation(async ({ name, peer }) => {
    if (peer !== undefined) asked.push(name);
    if (name === "b" && peer !== undefined) dialled.resolve();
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
  const endpoints: Connection = {
    name: "one",
    members: world.spec.members.map(({ name, client }) => ({ name, client: { url: client.url } })),
  };
  const options = { sampleMs: 500 };
  await (hasFile ? examineCluster(world.spec, session, options) : examineConnection(endpoints, session, options));
  return asked.filter((name) => name === "b");
}

test("the ports of a member that does not respond are dialled once, while its status is awaited", async () => {
  expect(await examined(new EtcdError("deadline", "no answer"))).toEqual(["b"]);
});

test("without a cluster file, another member names its peer port meanwhile", async () => {
  expect(await examined(new EtcdError("deadline", "no answer"), false)).toEqual(["b"]);
});

test("the ports of a member that answers late are dialled again", async () => {
  expect(await examined(undefined)).toEqual(["b", "b"]);
});
