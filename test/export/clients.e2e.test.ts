/** What `quorate export` writes for a client, read by that client. etcdctl stands in for flanneld. */
import { X509Certificate } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { parse, stringify } from "yaml";
import type { QuorateError } from "../../src/index.ts";
import { said } from "../support/ended.ts";
import { clients, needClients } from "../recovery/real-clients.ts";
import { HandedCluster, run, variablesIn } from "./handed-cluster.ts";

needClients();
const timeoutMs = 240_000;
const networkKey = "/pods/net/config";
const consumers = "consumers: { flannel-prefix: /pods/net, cluster-cidr: 10.200.0.0/16 }";
const read = (path: string): string => readFileSync(path, "utf8");
const modeOf = (path: string): number => statSync(path).mode & 0o777;

describe("with TLS and authentication", { timeout: timeoutMs }, () => {
  const cluster = new HandedCluster();
  const subjectOf = (client: string): string => new X509Certificate(read(cluster.at(client, `${client}.pem`))).subject;

  // The file is that of `init`, so every export has to bring its own user.
  beforeAll(() => cluster.create(consumers), timeoutMs);
  afterAll(() => cluster.leave());

  test("kubeadm accepts its file, reaches etcd, and writes flags with which the API server runs", async () => {
    await cluster.export("kubeadm");
    const root = cluster.at("node");
    mkdirSync(root);
    const init = {
      apiVersion: "kubeadm.k8s.io/v1beta4",
      kind: "InitConfiguration",
      localAPIEndpoint: { advertiseAddress: "192.0.2.1" },
      nodeRegistration: { name: "localhost", criSocket: `unix://${root}/none.sock`, imagePullPolicy: "Never" },
    };
    const exported = read(cluster.at("kubeadm", "kubeadm.yaml"));
    const config = join(root, "config.yaml");
    const kubeadm = (text: string, ...args: string[]) => {
      writeFileSync(config, `${text}kubernetesVersion: v1.34.3\n---\n${stringify(init)}`);
      const env = { KUBEADM_INIT_DRYRUN_DIR: root, TMPDIR: root };
      return run(join(clients.apiServer, "..", "kubeadm"), [...args, "--config", config], env);
    };
    const validated = await kubeadm(exported, "config", "validate");
    expect(validated.stdout, said(validated)).toBe("ok\n");

    // Checks of this machine fail too, so only those of etcd are looked at.
    const preflight = async (text: string) =>
      said(await kubeadm(text, "init", "phase", "preflight", "--dry-run", "--ignore-preflight-errors=all", "-v=1"));
    const checked = await preflight(exported);
    expect(checked).toContain("validating the external etcd version");
    expect(checked).not.toContain("ExternalEtcd");
    expect(await preflight(exported.replace("kubeadm-key.pem", "etcd-ca.pem"))).toContain("ExternalEtcdVersion");

    const written = await kubeadm(exported, "init", "phase", "control-plane", "apiserver", "--dry-run");
    expect(written.code, said(written)).toBe(0);
    const manifest = readdirSync(root, { recursive: true, encoding: "utf8" }).find((path) =>
      path.endsWith("kube-apiserver.yaml"),
    );
    const { spec } = parse(read(join(root, manifest ?? said(written))));
    expect(spec.containers[0].volumeMounts).toContainEqual(
      expect.objectContaining({ mountPath: cluster.at("kubeadm") }),
    );
    const flags = (spec.containers[0].command as string[]).filter((word) => /^--(etcd-|service-cluster)/.test(word));
    expect(flags).toContain("--service-cluster-ip-range=10.254.0.0/16");
    expect(await cluster.expectApiServerStores("by-kubeadm", flags)).not.toContain("permission denied");
  });

  test("kube-apiserver runs with its flags, and a certificate other than kubeadm's", async () => {
    await cluster.export("kubeadm");
    const { files } = await cluster.export("kube-apiserver");
    expect(read(files[2]!)).not.toBe(read(cluster.at("kubeadm", "kubeadm.pem")));
    const flags = variablesIn(files[0]!)["KUBE_ETCD_ARGS"]!.split(" ");
    expect(await cluster.expectApiServerStores("by-hand", flags)).not.toContain("permission denied");
  });

  test("Patroni leads with a certificate without a CN, and a password that is not printed", async () => {
    const flags = ["--scope", "orders", "--host-dir", cluster.at("patroni")];
    const printed =
      said(await cluster.must("export", "patroni", ...flags)) +
      said(await cluster.must("export", "patroni", ...flags, "--json"));
    const password = read(cluster.at(".quorate/trial/passwords/patroni-orders")).trim();
    expect(read(cluster.at("patroni", "patroni-etcd.yml"))).toContain(password);
    expect(printed + read(cluster.at("cluster.yaml"))).not.toContain(password);
    expect(printed).toContain("Patroni 4.1.1");
    expect(subjectOf("patroni")).not.toContain("CN=");
    expect(modeOf(cluster.at("patroni", "patroni-etcd.yml"))).toBe(0o600);
    await cluster.expectPatroniLeads();
    const certificates = await (await cluster.library()).certificates();
    expect(JSON.stringify(certificates)).toContain("export-patroni");
  });

  test("Patroni leads with a password of the operator, whatever characters it has", async () => {
    writeFileSync(cluster.at("patroni-password"), `no: "#1" \\ ü's\n`, { mode: 0o600 });
    const user = "    own: { roles: [root], password: { file: patroni-password } }\n";
    writeFileSync(cluster.at("cluster.yaml"), read(cluster.at("cluster.yaml")).replace(/^ {2}users:\n/m, `$&${user}`));
    const flags = ["--scope", "billing", "--etcd-user", "own", "--host-dir", cluster.at("patroni-billing")];
    const refused = await cluster.quorate("export", "patroni", ...flags);
    expect(refused.stderr).toMatch(/E_FULL_ACCESS[^]*then creates; or add --accept-full-access/);
    expect(said(await cluster.must("export", "patroni", ...flags, "--accept-full-access"))).not.toContain("#1");
    await cluster.expectPatroniLeads("patroni-billing");
  });

  test("a user that exists gains nothing by an export, which prints the lines to write", async () => {
    const before = read(cluster.at("cluster.yaml"));
    const refusal = (await cluster
      .export("kube-apiserver", { out: "widened", etcdUser: "patroni-orders" })
      .catch((error) => error)) as QuorateError;
    expect(refusal.code, String(refusal)).toBe("E_SPEC_AUTH");
    expect(refusal.details.expected).toContain(
      "patroni-orders: { roles: [patroni-orders, root], password: generated }",
    );
    expect([existsSync(cluster.at("widened")), read(cluster.at("cluster.yaml"))]).toEqual([false, before]);
  });

  test("flannel's user has its own keys and leases, but neither other keys nor what the API server needs", async () => {
    await cluster.export("flannel");
    const lease = (await cluster.asFlannel("lease", "grant", "600")).stdout.split(" ")[1]!;
    expect((await cluster.asFlannel("put", "/pods/net/subnets/a", "{}", "--lease", lease)).stdout).toBe("OK\n");
    expect((await cluster.asFlannel("lease", "timetolive", lease)).stdout).toContain("granted with TTL(600s)");
    for (const words of ["get /registry/a", "compact 1", "endpoint status"])
      expect((await cluster.asFlannel(...words.split(" "))).stderr, words).toContain("permission denied");
  });

  test("flannel's network is written on request, and over a different one only with consent", async () => {
    await cluster.export("flannel");
    const stored = async () => (await cluster.asFlannel("get", networkKey, "--print-value-only")).stdout.trim();
    const network = '{"Network":"10.200.0.0/16","SubnetLen":24,"Backend":{"Type":"vxlan"}}';
    const command = ["export", "flannel", "--host-dir", cluster.at("flannel"), "--yes"];
    expect(await stored()).toBe("");
    await cluster.must(...command, "--write-network", "--json");
    expect(await stored()).toBe(network);

    const respelled = '{ "Backend": { "Type": "vxlan" }, "Network": "10.200.0.0/16" }';
    await cluster.asFlannel("put", networkKey, respelled);
    await (await cluster.library()).writeFlannelNetwork();
    expect(await stored()).toBe(respelled);

    const other = '{"Network":"10.9.0.0/16"}';
    await cluster.asFlannel("put", networkKey, other);
    const refused = await cluster.quorate(...command, "--write-network");
    expect(refused.code).not.toBe(0);
    expect(refused.stderr).toMatch(/E_NOT_CONFIRMED[^]*10\.9\.0\.0[^]*--replace-network/);
    expect(await stored()).toBe(other);
    await cluster.must(...command, "--replace-network");
    expect(await stored()).toBe(network);
  });

  test("a second run keeps the certificate, unless the user is another", async () => {
    const { files } = await cluster.export("flannel");
    const before = files.map(read);
    await cluster.export("flannel");
    expect(files.map(read)).toEqual(before);
    expect(modeOf(cluster.at("flannel", "flannel-key.pem"))).toBe(0o600);
    expect(subjectOf("flannel")).toMatch(/^CN=flannel$/m);
    await cluster.export("flannel", { etcdUser: "kube-apiserver-etcd-client", acceptFullAccess: true });
    expect(subjectOf("flannel")).toMatch(/^CN=kube-apiserver-etcd-client$/m);
  });

  test.each(["flanneld.env", "etcd-ca.pem", "flannel.pem", "flannel-key.pem"])(
    "the operator's own %s is not replaced",
    async (name) => {
      const out = `own-${name}`;
      mkdirSync(cluster.at(out));
      writeFileSync(cluster.at(out, name), "mine");
      await expect(cluster.export("flannel", { out })).rejects.toMatchObject({ code: "E_EXPORT" });
      expect(readdirSync(cluster.at(out))).toEqual([name]);
      expect(read(cluster.at(out, name))).toBe("mine");
    },
  );

  test("without the CA's key, the settings are written, and the certificate is described", async () => {
    const pki = cluster.at(".quorate", "trial", "pki");
    const names = readdirSync(pki, { recursive: true, encoding: "utf8" });
    const key = join(
      pki,
      names.find((path) => path.endsWith("ca-key.pem"))!,
    );
    renameSync(key, cluster.at("ca-key.pem"));
    const { certificate, warnings } = await cluster
      .export("flannel", { out: "unsigned", etcdUser: "root", acceptFullAccess: true })
      .finally(() => renameSync(cluster.at("ca-key.pem"), key));
    expect(certificate).toBeUndefined();
    expect(warnings.join("\n")).toMatch(/clientAuth with the CN root.*flannel\.pem and flannel-key\.pem/);
    expect(readdirSync(cluster.at("unsigned")).sort()).toEqual([".gitignore", "etcd-ca.pem", "flanneld.env"]);
  });
});

describe("a cluster without authentication", { timeout: timeoutMs }, () => {
  const cluster = new HandedCluster();
  beforeAll(() => cluster.create("auth: { enabled: false }"), timeoutMs);
  afterAll(() => cluster.leave());

  test.each([
    ["flannel", "export-flannel"],
    ["prometheus", "prometheus-scraper"],
  ])("gives %s its first key only on request, and every later one as before", async (client, certificate) => {
    const refused = await cluster.quorate("export", client, "--out", client);
    expect([refused.code, existsSync(cluster.at(client))]).toEqual([1, false]);
    expect(refused.stderr).toMatch(/E_FULL_ACCESS[^]*enabled: true[^]*;\s+or\s+add\s+--accept-full-access/);
    await cluster.must("export", client, "--out", client, "--accept-full-access");
    await cluster.must("export", client, "--out", `${client}-again`);
    const advice = await (await cluster.library()).advise();
    expect(advice).toContainEqual(
      expect.objectContaining({ id: "client-has-full-access", what: expect.stringContaining(certificate) }),
    );
  });

  test("says that an issued certificate has full access", async () => {
    const { stdout } = await cluster.must("certs", "issue", "app", "--grant", "read /app/*");
    expect(stdout).toContain("Rights: full access, since authentication is off.");
  });
});

describe("without TLS", { timeout: timeoutMs }, () => {
  const cluster = new HandedCluster();
  beforeAll(() => cluster.create({ tls: "off", auth: undefined }), timeoutMs);
  afterAll(() => cluster.leave());

  test("each client gets only its settings, which name no certificate", async () => {
    for (const client of ["kubeadm", "kube-apiserver", "flannel", "patroni"] as const) {
      const { files } = await cluster.export(client, { scope: "orders" });
      expect(files).toHaveLength(1);
      expect(read(files[0]!)).toContain(new URL(cluster.url).host);
      expect(read(files[0]!)).not.toMatch(/https|\.pem/);
    }
    expect((await cluster.asFlannel("put", "a", "b")).stdout).toBe("OK\n");
    await cluster.expectPatroniLeads();
  });
});
