/** Clients that remember a revision or a term go on after a recovery from a stale member, without a restart. */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { openClient } from "../etcd-client/client.ts";
import { until } from "../support/until.ts";
import { harm } from "../harness/harms.ts";
import { clientOptions } from "../workload/child.ts";
import { needClients, startApiServer, startPatroni } from "./real-clients.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

needClients();
const cluster = new LocalCluster("3.5.30", { hasAuth: false });
beforeAll(() => cluster.start());
afterAll(() => cluster.leave());

const maps = "/api/v1/namespaces/default/configmaps";
const timeoutMs = 240_000;

test("kube-apiserver and Patroni go on when the survivor has missed 13,000 writes and ten elections", async () => {
  const { endpoints, files } = clientOptions(await cluster.etcdctlVariables());
  const etcd = { endpoints, files: files! };
  const kubernetes = await startApiServer(cluster.folder, etcd);
  const patroni = startPatroni(cluster.folder, etcd);
  const create = (name: string) =>
    until(async () => [201, 409].includes((await kubernetes(maps, { metadata: { name } })).status), timeoutMs);
  // With resourceVersion=0 the API server answers from its cache, as it does to controllers.
  const lists = (query: string, names: string) =>
    until(async () => {
      const { items = [] } = JSON.parse((await kubernetes(`${maps}${query}`)).body || "{}");
      return items.map((item: { metadata: { name: string } }) => item.metadata.name).join(" ") === names;
    }, timeoutMs);
  const agrees = (text: string) => until(async () => (await patroni(text)) === text, timeoutMs);
  await create("kept");
  await agrees("kept");

  await cluster.stopMember("etcd-2");
  const pem = (path: string) => readFileSync(path, "utf8");
  const identity = { ca: pem(etcd.files.ca), cert: pem(etcd.files.cert), key: pem(etcd.files.key) };
  const others = endpoints.slice(0, 2).map((url) => openClient(url, { tls: async () => identity, deadline: 60_000 }));
  await create("lost");
  for (let batch = 0; batch < 26; batch += 1)
    await Promise.all(Array.from({ length: 500 }, () => others[0]!.kv.put("missed", "")));
  const statuses = () => Promise.all(others.map(({ maintenance }) => maintenance.status()));
  const term = (await statuses())[0]!.raftTerm;
  await until(async () => {
    const now = await statuses();
    const leader = now.findIndex(({ header, leader: id }) => header?.memberId === id);
    if (leader >= 0)
      await others[leader]!.maintenance.moveLeader(now[1 - leader]!.header!.memberId).catch(() => undefined);
    return now[0]!.raftTerm >= term + 10n;
  }, timeoutMs);
  await Promise.all(others.map((client) => client.close()));
  await create("lost-late");
  await lists("?resourceVersion=0", "kept lost lost-late");
  await agrees("lost");

  await harm(cluster, "data removed", ["etcd-0", "etcd-1"]);
  await cluster.must("recover", "--yes", "--name", "trial");

  await create("new");
  await lists("?resourceVersion=0", "kept new");
  await lists("", "kept new");
  await agrees("new");
  expect(await cluster.etcdctl("get", "/service/trial/config", "--print-value-only")).toContain('"new"');
}, 900_000);
