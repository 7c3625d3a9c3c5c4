/** The presets, on folders with the files of each kind of node. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { findPreset, rancherData, type Preset } from "../../src/jobs/connect/here/presets.ts";

type Files = Readonly<Record<string, string>>;

function rootWith(files: Files): string {
  const root = mkdtempSync(join(tmpdir(), "quorate-node-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return root;
}

/** @returns the endpoints and the paths, as on the node */
function found(preset: Preset, files: Files): (string | undefined)[] {
  const root = rootWith(files);
  const { endpoints, cacert, cert, key } = findPreset(preset, root);
  return [endpoints.join(), ...[cacert, cert, key].map((path) => path?.slice(root.length))];
}

const empty = (paths: readonly string[]): Files => Object.fromEntries(paths.map((path) => [path, ""]));
const trio = (folder: string, ca: string, client: string): string[] =>
  [`${ca}.crt`, `${client}.crt`, `${client}.key`].map((name) => `${folder}/${name}`);
const pod = (name: string, ...flags: string[]): Files => ({
  [`/etc/kubernetes/manifests/${name}.yaml`]: `spec:\n  containers:\n  - command:\n${[name, ...flags].map((word) => `    - ${word}\n`).join("")}`,
});

it("kubeadm: takes the listener on loopback and the certificates' folder from etcd's manifest", () => {
  const paths = trio("/pki/etcd", "ca", "healthcheck-client");
  const manifest = pod(
    "etcd",
    "--listen-client-urls=https://[fd00::7]:2379,https://[::1]:2379",
    "--trusted-ca-file=/pki/etcd/ca.crt",
  );
  expect(found("kubeadm", { ...manifest, ...empty(paths) })).toEqual(["https://[::1]:2379", ...paths]);
});

it("kubeadm: takes an external etcd from the API server's manifest", () => {
  const paths = trio("/pki", "ca", "client");
  const flags = ["cafile", "certfile", "keyfile"].map((name, index) => `--etcd-${name}=${paths[index]}`);
  const manifest = pod("kube-apiserver", "--etcd-servers=https://a:2379,https://b:2379", ...flags);
  expect(found("kubeadm", { ...manifest, ...empty(paths) })).toEqual(["https://a:2379,https://b:2379", ...paths]);
});

it.each<[Preset, string[]]>([
  ["kubeadm", trio("/etc/kubernetes/pki/etcd", "ca", "healthcheck-client")],
  ["k3s", trio("/var/lib/rancher/k3s/server/tls/etcd", "server-ca", "server-client")],
  ["rke2", trio("/var/lib/rancher/rke2/server/tls/etcd", "server-ca", "server-client")],
])("%s: has the usual places when only the certificates exist", (preset, paths) => {
  expect(found(preset, empty(paths))).toEqual(["https://127.0.0.1:2379", ...paths]);
});

it("talos: takes the client certificate of Talos itself, and names loopback for both address families", () => {
  const paths = trio("/system/secrets/etcd", "ca", "admin");
  const files = empty([...paths, ...trio("/system/secrets/etcd", "ca", "server")]);
  expect(found("talos", files)).toEqual(["https://localhost:2379", ...paths]);
});

it("talos: says what a pod needs when the certificates are missing", () => {
  expect(() => found("talos", {})).toThrow(
    expect.objectContaining({
      code: "E_DISCOVERY",
      message: expect.stringMatching(/no talos node with etcd: there is no .*\/system\/secrets\/etcd\/ca.crt/),
      next: expect.stringMatching(/as user 60 in a pod .* host's network and \/system\/secrets\/etcd mounted/),
    }),
  );
});

it("k3s: follows data-dir, and etcd's own configuration", () => {
  const paths = trio("/data/server/tls/etcd", "server-ca", "server-client");
  const files = {
    "/etc/rancher/k3s/config.yaml": "data-dir: /data\n",
    "/data/server/db/etcd/config": "listen-client-urls: https://10.0.0.1:2399,https://127.0.0.1:2399\n",
  };
  expect(found("k3s", { ...files, ...empty(paths) })).toEqual(["https://127.0.0.1:2399", ...paths]);
});

it.each<[Preset, Files, RegExp]>([
  ["kubeadm", {}, /this is no kubeadm node with etcd: there is no .*pki\/etcd\/ca.crt/],
  ["kubeadm", { "/etc/kubernetes/manifests/etcd.yaml": "spec: [" }, /etcd.yaml is not the YAML/],
  ["k3s", { "/var/lib/rancher/k3s/server/db/state.db": "" }, /keeps its data in SQLite/],
])("%s: refuses a node with %j", (preset, files, message) => {
  expect(() => found(preset, files)).toThrow(message);
});

it("k3s: takes the data-dir of the last drop-in", () => {
  const paths = trio("/last/server/tls/etcd", "server-ca", "server-client");
  const files = {
    "/etc/rancher/k3s/config.yaml": "data-dir: /first\n",
    "/etc/rancher/k3s/config.yaml.d/10-a.yaml": "data-dir: /second\n",
    "/etc/rancher/k3s/config.yaml.d/20-b.yml": "data-dir: /last\n",
    "/etc/rancher/k3s/config.yaml.d/30-c.yaml": "token: a\n",
    "/etc/rancher/k3s/config.yaml.d/40-d.yaml.old": "data-dir: /old\n",
  };
  expect(found("k3s", { ...files, ...empty(paths) }).slice(1)).toEqual(paths);
});

it("kubeadm: reads a value in the next item, and a manifest that quorate has stopped", () => {
  const paths = trio("/pki", "ca", "healthcheck-client");
  const [text = ""] = Object.values(
    pod("etcd", "--listen-client-urls", "https://127.0.0.1:2399", "--trusted-ca-file", "/pki/ca.crt"),
  );
  const files = { "/etc/kubernetes/manifests.stopped/etcd.yaml": text, ...empty(paths) };
  expect(found("kubeadm", files)).toEqual(["https://127.0.0.1:2399", ...paths]);
});

const k3sUnit = (...lines: string[]): Files => ({
  "/etc/systemd/system/k3s.service": `[Service]\n${lines.join("\n")}`,
});
const configured = (path: string): Files => ({ "/etc/rancher/k3s/config.yaml": `data-dir: ${path}\n` });

it.each<[string, Files]>([
  ["its configuration", { ...configured("/data/"), ...k3sUnit("Environment=K3S_DATA_DIR=/old") }],
  ["its unit", { ...configured("/old"), ...k3sUnit("ExecStart=/usr/local/bin/k3s server \\", "'--data-dir' '/data'") }],
  ["a variable", { ...k3sUnit("EnvironmentFile=-/etc/k3s.env"), "/etc/k3s.env": "K3S_DATA_DIR=/data\n" }],
])("k3s: the preset and the search of this machine take the data-dir from %s", (_, files) => {
  const paths = trio("/data/server/tls/etcd", "server-ca", "server-client");
  expect(found("k3s", { ...files, ...empty(paths) }).slice(1)).toEqual(paths);
  expect(rancherData(rootWith(files))).toEqual({ k3s: "/data", rke2: "/var/lib/rancher/rke2" });
});

it("k3s: a configuration that cannot be read does not end the search of this machine", () => {
  expect(rancherData(rootWith(configured("["))).k3s).toBe("/var/lib/rancher/k3s");
});
