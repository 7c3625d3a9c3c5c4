/** What each release from f9c5b45 on stores about clients: `exports.json`, `clients.json`, and the delivered files. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { openLedger } from "../../../src/adapters/records/folder-ledger.ts";
import type { ClientRecord } from "../../../src/adapters/records/ledger.ts";
import * as kinds from "../../../src/cluster-file/clients/every-kind.ts";
import * as load from "../../../src/cluster-file/load.ts";
import type { Problem } from "../../../src/engine/plan/plan.ts";
import { testFolder } from "../../backup/stores.ts";
import { ReleasedCluster } from "../released-cluster.ts";
import { importBuilt, type Release } from "../releases.ts";

const entriesOf = (path: string): object[] => JSON.parse(readFileSync(path, "utf8")) as object[];

const inFormatOne = (records: readonly object[]): object[] => records.map((record) => ({ format: 1, ...record }));

export function exportedClientsOf(release: Release): void {
  it("its exports are read whole, keep their certificates, and are named when they are out of date", async () => {
    const cluster = new ReleasedCluster(release);
    onTestFinished(() => cluster.leave());
    const read = (path: string): string => readFileSync(cluster.at(path), "utf8");
    await cluster.initByRelease();
    await cluster.releasedMust("up", "--yes");
    await cluster.releasedMust("export", "flannel", "--out", "flannel", "--host-dir", "/srv/flannel");
    await cluster.releasedMust("export", "patroni", "--out", "patroni", "--scope", "orders");
    await cluster.releasedMust("export", "patroni", "--forget");

    const records = await openLedger(cluster.at(".quorate/trial")).exports();
    expect(inFormatOne(records)).toEqual(entriesOf(cluster.at(".quorate/trial/exports.json")));
    expect(records).toMatchObject([
      { client: "flannel", hostDir: "/srv/flannel", given: { user: { name: "flannel" } } },
      { client: "patroni", scope: "orders", isForgotten: true },
    ]);
    expect(await cluster.json("status")).toMatchObject({ clients: { problems: [] } });

    const file = read("cluster.yaml");
    writeFileSync(cluster.at("cluster.yaml"), file.replace(/^ {2}etcd-2: .*\n/m, "").concat("allow-even: true\n"));
    const ofClients = ({ stdout }: { stdout: string }): Partial<Problem>[] =>
      (JSON.parse(stdout) as { problems: Problem[] }).problems
        .filter(({ client }) => client !== undefined)
        .map(({ client, code }) => ({ client, code }));
    const planned = await cluster.quorate("plan", "--json", "--remove", "etcd-2");
    expect(ofClients(planned)).toEqual([{ client: "flannel", code: "E_CLIENT_OUTDATED" }]);
    writeFileSync(cluster.at("cluster.yaml"), file);

    const files = (): string[] => ["flanneld.env", "flannel.pem", "etcd-ca.pem"].map((name) => read(`flannel/${name}`));
    const exported = files();
    await cluster.must("export", "flannel", "--out", "flannel", "--host-dir", "/srv/flannel");
    expect(files()).toEqual(exported);
  });
}

const withClients = `name: trial
members: { a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3 }
clients:
  kubeadm: { hosts: [cp1] }
  kube-apiserver: { hosts: [cp2], unit: api, etcd-user: k8s }
  flannel: { hosts: [n1], host-dir: /srv/flannel }
`;

/** The names by which the records know the clients, where their files are, and the text of their settings. */
function deliveredBy({ parseSpec }: typeof load, { settingsFileText }: typeof kinds): object[] {
  const spec = parseSpec(withClients, { file: "cluster.yaml" });
  const endpoints = spec.members.map(({ client }) => client.url);
  return (spec.clients ?? []).map(({ name, kind, unit, user, paths }) => {
    const text = settingsFileText(kind, { spec, endpoints, tls: paths, login: undefined, scope: undefined });
    return { name, unit, user, paths, text };
  });
}

export function listedClientsOf({ folder }: Release): void {
  it("its clients.json is read whole", async () => {
    const records = testFolder();
    const clients: ClientRecord[] = [
      {
        name: "kubeadm on cp1",
        endpoints: ["https://10.0.0.1:2379"],
        presumed: ["https://10.0.0.2:2379"],
        overrides: [["https://10.0.1.1:2379", "https://10.0.1.2:2379"]],
        cas: "0123456789ab+ba9876543210",
        certificate: { issuer: "0123456789ab", user: "k8s", names: ["cp1"], state: "due" },
      },
      { name: "flannel on n1", endpoints: [], presumed: [], overrides: [], cas: undefined, certificate: undefined },
    ];
    const built = await importBuilt<{ openLedger: typeof openLedger }>(folder, "adapters/records/folder-ledger.js");
    await built.openLedger(records).recordClients(clients);
    expect(entriesOf(join(records, "clients.json"))).toEqual(inFormatOne(clients));
    expect(await openLedger(records).clients()).toEqual(clients);
  });

  it("its listed clients keep their names and files, so that an update of quorate restarts none", async () => {
    const released = deliveredBy(
      await importBuilt(folder, "cluster-file/load.js"),
      await importBuilt(folder, "cluster-file/clients/every-kind.js"),
    );
    expect(released).toHaveLength(3);
    expect(deliveredBy(load, kinds)).toMatchObject(released);
  });
}
