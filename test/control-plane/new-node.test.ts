/** What a new node is given, and when a host is refused. test/lab has the same with the real kubeadm. */
import { expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import type { MemberSpec } from "../../src/cluster-file/spec.ts";
import { makeNode } from "../../src/jobs/restore/control-plane/make-node.ts";
import { configurationFiles, podFor } from "../../src/jobs/restore/control-plane/node-configuration.ts";
import { leftToOperator, placeProblems, programProblems } from "../../src/jobs/restore/control-plane/node-problems.ts";
import { MemoryNode, pki, specOf, usualPart } from "./node.ts";

const part = await usualPart();
const spec = specOf({ x: "10.9.0.1", b: "10.9.0.2", c: "10.9.0.3" });
const [x, b] = spec.members as readonly [MemberSpec, MemberSpec];

test("the pods get the new name and address, and keep every other flag", () => {
  expect(podFor(part, x, "etcd").words).toEqual([
    "etcd",
    "--data-dir=/var/lib/etcd",
    "--advertise-client-urls=https://10.9.0.1:2379",
    "--listen-client-urls=https://127.0.0.1:2379,https://10.9.0.1:2379",
    "--initial-advertise-peer-urls=https://10.9.0.1:2380",
    "--quota-backend-bytes=8589934592",
    "--initial-cluster=x=https://10.9.0.1:2380",
    "--initial-cluster-state=existing",
    "--name=x",
  ]);
  expect(podFor(part, x, "kube-apiserver").words.slice(1, 3)).toEqual([
    "--advertise-address=10.9.0.1",
    "--oidc-issuer-url=https://10.0.0.10:8443",
  ]);
});

test("only a node of a new name gets kubeadm's taint", () => {
  const registrationOf = (member: MemberSpec): unknown => {
    const text = configurationFiles(part, member).get(`${member.paths.state}/new-node/kubeadm.yaml`) ?? "";
    return parseAllDocuments(text)[0]?.toJS().nodeRegistration;
  };
  expect([x, b].map(registrationOf)).toEqual([{ name: "x" }, { name: "b", taints: [] }]);
});

test.each(["ca.crt", "etcd/ca.key", "sa.key"])("nothing is written to a host with another %s", async (name) => {
  const node = new MemoryNode([[`${pki}/${name}`, "another"]]);
  await expect(makeNode(node.host, x, part)).rejects.toMatchObject({ code: "E_NEW_NODE" });
  expect(node.changes).toEqual([]);
});

test("a host that has some of the files from a killed run is continued", async () => {
  const node = new MemoryNode([[`${pki}/ca.crt`, "certificate ca"]]);
  await makeNode(node.host, x, part);
  expect(node.changes.at(-1)).toMatchObject({
    do: "prepare-node",
    server: "https://10.9.0.1:6443",
    mounted: ["/srv/enc", "/var/log/audit"],
  });
});

test.each<[string | undefined, string[], string[]]>([
  ["v1.34.9", [], []],
  ["v1.33.2", [], ["x has kubeadm v1.33.2, and the backup is of Kubernetes v1.34.3"]],
  [undefined, ["kubeadm", "kubelet"], ["x has no kubeadm, no kubelet"]],
])("kubeadm %s without %j gives %j", (kubeadm, missing, messages) => {
  expect(programProblems(part, "x", { kubeadm, missing }).map(({ message }) => message)).toEqual(messages);
});

test.each<[string, MemberSpec]>([
  ["no name for a node", { ...x, name: "New_1" }],
  ["needs an IPv4 address", { ...x, peer: { ...x.peer, address: "x.example" } }],
  ["its pod would have https://10.9.0.1:2380", { ...x, peer: { ...x.peer, url: "https://10.9.0.1:2390" } }],
  ["its pod would have /var/lib/etcd", { ...x, paths: { ...x.paths, data: "/srv/etcd" } }],
])("a member that kubeadm would not make is refused: %s", (message, member) => {
  expect(placeProblems(part, member)).toMatchObject([
    { severity: "refuse", message: expect.stringContaining(message) },
  ]);
});

test("the operator is told of the endpoint, and of the nodes that are gone", () => {
  expect(leftToOperator(spec, { part, backup: "1", insteadOf: undefined })).toMatchObject([
    { severity: "warn", message: expect.stringContaining("api.example:6443") },
    { severity: "warn", next: expect.stringContaining("`kubectl delete node a`") },
  ]);
});
