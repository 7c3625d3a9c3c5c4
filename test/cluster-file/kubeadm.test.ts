/** `hosts: kubeadm`. */
import { expect, it } from "vitest";
import { platformOfCluster } from "../../src/platforms/of-cluster.ts";
import { problemsOf, read, three } from "./reading.ts";

const ofKubeadm = (extra = "", members?: string): string => three(`hosts: kubeadm\n${extra}`, members);

it("has kubeadm's paths and owner by default", () => {
  const spec = read(ofKubeadm());
  expect(spec.service).toMatchObject({ kind: "static-pod", user: "root", group: "root" });
  expect(spec.members[0]).toMatchObject({
    host: { kind: "ssh", host: "10.0.0.1" },
    client: { url: "https://10.0.0.1:2379" },
    paths: {
      data: "/var/lib/etcd",
      unit: "/etc/kubernetes/manifests/etcd.yaml",
      certificates: "/etc/kubernetes/pki/etcd",
      state: "/var/lib/quorate/demo",
    },
  });
});

it("is the only kind of hosts that counts as kubeadm's", () => {
  expect([ofKubeadm(), three(), three("hosts: ssh\n")].map((text) => platformOfCluster(read(text)).id)).toEqual([
    "kubeadm",
    "quorate",
    "quorate",
  ]);
});

it("logs in with the copy in the records, and has no key of the CA", () => {
  const { tls, stateDir } = read(ofKubeadm());
  const folder = `${stateDir}/pki/node-login/live`;
  expect(tls?.suppliedClient).toEqual({ cert: `${folder}/client.pem`, key: `${folder}/client-key.pem` });
  expect(tls?.ca).toEqual({ kind: "given", cert: `${folder}/ca.pem`, key: undefined });
});

it("takes other paths, and another owner of the data", () => {
  const spec = read(ofKubeadm("paths: { data: /data/etcd, unit: /srv/pods/db.yaml }\nservice: { user: etcd }\n"));
  expect(spec.members[0]?.paths).toMatchObject({ data: "/data/etcd", unit: "/srv/pods/db.yaml" });
  expect(spec.service).toMatchObject({ user: "etcd", group: "etcd" });
});

it.each(["  a: 10.0.0.1\n", "  a: 10.0.0.1\n  b: 10.0.0.2\n"])("takes any number of nodes: %j", (members) => {
  expect(problemsOf(ofKubeadm("", members))).toEqual([]);
});

it.each([
  ["etcd: { version: 3.5.30 }", "etcd.version", "kubeadm upgrade apply"],
  ["etcd: { settings: { snapshot-count: 5000 } }", "etcd.settings", "kubeadm-config"],
  ["tls: off", "tls", "kubeadm certs renew"],
  ["tls: { algorithm: rsa-2048 }", "tls", "kubeadm certs renew"],
  ["auth: { enabled: true }", "auth", "kubeadm-config"],
  ["service: { unit: etcd3 }", "service.unit", "kubeadm-config"],
  ["service: { open-files: 70000 }", "service.open-files", "kubeadm-config"],
  ["service: { memory-max: 8GiB }", "service.memory-max", "kubeadm-config"],
  ["service: { environment: { GOMAXPROCS: 4 } }", "service.environment", "kubeadm-config"],
])("refuses `%s` once, at its line, with kubeadm's command", (field, path, command) => {
  expect(problemsOf(ofKubeadm(`${field}\n`))).toMatchObject([
    { code: "E_KUBEADM", details: { line: 3, path }, next: expect.stringContaining(command) },
  ]);
});
