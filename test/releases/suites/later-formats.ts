/** What only the releases from 3ee41af on store: each writes it, and today's build opens it. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { request } from "node:https";
import { text } from "node:stream/consumers";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { afterAll, beforeAll, expect, it } from "vitest";
import { openPasswords } from "../../../src/adapters/pki/user-passwords.ts";
import { openLedger } from "../../../src/adapters/records/folder-ledger.ts";
import * as library from "../../../src/index.ts";
import type { takeBackup } from "../../../src/jobs/backup/take-backup.ts";
import { healthLines, said } from "../../cli/quorate.ts";
import { MemoryNode, pki, specOf } from "../../control-plane/node.ts";
import { clientOptions } from "../../workload/child.ts";
import { ReleasedCluster } from "../released-cluster.ts";
import { importBuilt, type Release } from "../releases.ts";

const users = `auth:
  enabled: false
  roles: { reader: [read /app/*] }
  users: { app: { roles: [reader], password: { file: password } } }
`;

interface Listed {
  readonly backups: readonly { readonly name: string; readonly stale?: unknown }[];
}

export function laterFormatsOf(release: Release): void {
  const cluster = new ReleasedCluster(release);
  const read = (path: string): string => readFileSync(cluster.at(path), "utf8");
  const formatOf = (path: string): unknown => JSON.parse(read(path)).format;
  let tls = { ca: "", cert: "", key: "" };
  let endpoints: readonly string[] = [];
  afterAll(() => cluster.leave());

  function v2(method: string, path: string): Promise<string> {
    const identity = { ca: readFileSync(tls.ca), cert: readFileSync(tls.cert), key: readFileSync(tls.key) };
    return new Promise((resolve, reject) => {
      request(`${endpoints[0]}/v2/keys${path}`, { ...identity, method, agent: false }, (answer) =>
        resolve(text(answer)),
      )
        .on("error", reject)
        .end();
    });
  }

  beforeAll(async () => {
    const identity = await generateX25519Identity();
    writeFileSync(cluster.at("age.key"), identity, { mode: 0o600 });
    writeFileSync(cluster.at("password"), "correct horse battery\n", { mode: 0o600 });
    const encrypt = { recipients: [await identityToRecipient(identity)], identity: "age.key" };
    await cluster.initByRelease(`${users}backup: ${JSON.stringify({ to: ["vault"], encrypt })}\n`);
    // Without a version in the file, the chosen one is recorded.
    const file = read("cluster.yaml").replace(/^etcd:.*\n(?: .*\n)*/m, "etcd: { settings: { enable-v2: true } }\n");
    writeFileSync(cluster.at("cluster.yaml"), file);
    await cluster.releasedMust("up", "--yes");
    const options = clientOptions((await cluster.must("export", "etcdctl")).stdout);
    tls = options.files!;
    endpoints = options.endpoints;
    await cluster.etcdctl("put", "/app/kept", "1");
  });

  it("the records of the version and of the users mean the same", async () => {
    expect(["version.json", "users.json"].map((name) => formatOf(`.quorate/trial/${name}`))).toEqual([2, 2]);
    expect(await openLedger(cluster.at(".quorate/trial")).chosenVersion()).toBe(cluster.version);
    const spec = await library.loadSpec(cluster.at("cluster.yaml"));
    expect(await openPasswords(spec, {}).kindApplied("app")).toBe("password");
    expect(await cluster.json("plan")).toMatchObject({ problems: [] });
  });

  it("a connection file leads to the cluster, and to the backup that was taken with it", async () => {
    const flags = ["--endpoints", endpoints.join(), "--cacert", tls.ca, "--cert", tls.cert, "--key", tls.key];
    const file = ["--file", "connection.yaml"];
    await cluster.releasedMust("init", ...file, "--name", "linked", ...flags);
    await cluster.releasedMust("backup", ...file, "--no-verify");
    expect((await cluster.must("health", ...file)).stdout.match(healthLines)).toHaveLength(3);
    expect((await cluster.must("keys", "get", "--from", "latest", "/app/kept", ...file)).stdout.trim()).toBe("1");
  });

  it("a backup gives back its keys of the v2 API", async () => {
    await v2("PUT", "/network/config?value=vxlan");
    await cluster.releasedMust("backup", "--no-verify");
    await v2("DELETE", "/network?recursive=true");
    expect(await v2("GET", "/network/config")).toContain("Key not found");
    await cluster.must("restore", "latest", "--yes");
    expect(JSON.parse(await v2("GET", "/network/config"))).toMatchObject({ node: { value: "vxlan" } });
  });

  it("a backup gives back its files of the control plane", async () => {
    const released = await importBuilt<typeof library>(release.folder, "index.js");
    const job = await importBuilt<{ takeBackup: typeof takeBackup }>(
      release.folder,
      "jobs/backup/take-backup.js",
      "index.js",
    );
    const spec = await released.loadSpec(cluster.at("cluster.yaml"));
    const withFiles = { ...spec, backup: { ...spec.backup!, controlPlane: true } };
    const world = await released.openWorld(withFiles);
    const node = new MemoryNode();
    // The etcd is real, and the node's files are in memory.
    const kubeadm = specOf();
    const members = spec.members.map((member) => ({ ...member, paths: kubeadm.members[0]!.paths }));
    const asKubeadm: library.Spec = { ...withFiles, service: kubeadm.service, members };
    await job
      .takeBackup(asKubeadm, { ...world, openNode: async () => node.host }, { verify: false })
      .finally(() => world.close());
    await cluster.must("backup", "control-plane", "--out", "saved");
    for (const path of [`${pki}/etcd/ca.key`, `${pki}/sa.pub`, "/srv/enc/enc.yaml"])
      expect(read(`saved/root${path}`)).toBe(node.files.get(path));
    expect(read("saved/manifests/etcd.yaml")).toBe(node.files.get("/etc/kubernetes/manifests/etcd.yaml"));
    expect(read("saved/kubeadm.yaml")).toContain("controlPlaneEndpoint: api.example:6443");
  });

  it("a bundle of doctor gives the causes that the release has found", async () => {
    await cluster.kill("etcd-1", "etcd-2");
    const causesIn = (stdout: string): string[] =>
      (JSON.parse(stdout) as { diagnosis: { findings: { id: string }[] } }).diagnosis.findings.map(({ id }) => id);
    const released = await cluster.released("doctor", "--bundle", "case.json", "--sample", "0.5", "--json");
    expect(JSON.parse(read("case.json"))).toMatchObject({ format: 1 });
    expect(causesIn(released.stdout)).not.toEqual([]);
    const today = await cluster.quorate("doctor", "case.json", "--json");
    expect(today.code, said(today)).toBe(released.code);
    expect(causesIn(today.stdout)).toEqual(expect.arrayContaining(causesIn(released.stdout)));
  });

  it("a stale copy, whose signed manifest has format 2, stays stale and can be read by its name", async () => {
    await cluster.released("backup", "--allow-stale", "--no-verify");
    const name = readdirSync(cluster.at("vault/backups")).sort().at(-1)!;
    const [signed] = read(`vault/backups/${name}/manifest.jsonl`).split("\n");
    expect(JSON.parse(signed!)).toMatchObject({ format: 2 });
    const { backups } = await cluster.json<Listed>("backups");
    expect(backups.filter(({ stale }) => stale).map((backup) => backup.name)).toEqual([name]);
    expect((await cluster.must("keys", "get", "/app/kept", "--from", name)).stdout.trim()).toBe("1");
  });
}
