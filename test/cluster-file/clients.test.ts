/** The section `clients` of the cluster file. */
import { expect, test } from "vitest";
import { parseSpec } from "../../src/cluster-file/load.ts";

const start = "name: x\nmembers: { a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3 }\nssh: { user: ops, jump: gate }\n";
const read = (clients: string) => parseSpec(`${start}clients: ${clients}\n`, { file: "cluster.yaml" });

test("a client's host is reached like the members', unless its entry says otherwise", () => {
  const { clients } = read("{ flannel: { hosts: [n1, root@n2], unit: flannel.service, ssh: { port: 2222 } } }");
  expect(clients).toMatchObject([
    { name: "flannel on n1", unit: "flannel", host: { user: "ops", jump: "gate", port: 2222, become: "sudo" } },
    { name: "flannel on n2", host: { host: "n2", user: "root", become: "none" } },
  ]);
});

test("a section without hosts changes nothing", () => {
  expect(read("{ kubeadm: { hosts: [] } }")).toEqual(parseSpec(start, { file: "cluster.yaml" }));
});

test.each([
  ["{ kubeadm: { hosts: [cp1, root@cp1] } }", "listed twice"],
  ["{ kubeadm: { hosts: cp1 }, kube-apiserver: { hosts: cp1 } }", "listed twice"],
  ["{ kubeadm: { hosts: [-oProxyCommand=x] } }", "ssh's command line"],
  ["{ kubeadm: { hosts: ['cp1:22'] } }", "ssh's command line"],
  ["{ kubeadm: { hosts: cp1, host-dir: etcd } }", "not an absolute path"],
  ["{ kubeadm: { hosts: cp1, host-dir: /etc/kubernetes/manifests/ } }", "of kubelet"],
  ["{ kubeadm: { hosts: cp1 }, flannel: { hosts: cp1, host-dir: /etc/kubernetes/etcd } }", "of the API servers"],
  ["{ flannel: { hosts: n1, unit: /etc/systemd/system/flanneld.service } }", "not the name of a systemd unit"],
  ["{ flannel: { hosts: n1, etcd-user: app } }\nauth: { users: { app: { certificate: true } } }", "no user app"],
  ["{ flannel: { hosts: n1 } }\nhosts: kubeadm", "cannot be set with `hosts: kubeadm`"],
])("%s is refused", (clients, cause) => expect(() => read(clients)).toThrow(cause));

test("more than 100 hosts are refused", () => {
  const hosts = Array.from({ length: 101 }, (_, index) => `n${index}`);
  expect(() => read(`{ flannel: { hosts: [${hosts.join(", ")}] } }`)).toThrow("at most 100");
});
