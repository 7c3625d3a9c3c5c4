/** Which pods `adopt` takes, and the cluster file that it writes for kubeadm's. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { memberIdOf } from "../../src/adapters/etcd/identity.ts";
import { setUpAdopt, type AdoptOptions, type AdoptSetup } from "./adopting.ts";
import type { ForeignHost } from "./foreign-world.ts";
import { kubeadmPod, kubeadmUnit } from "./layouts.ts";

const manifest = "/etc/kubernetes/manifests/etcd.yaml";
const withoutCertificates: AdoptOptions = { trust: "none" };

let setup: AdoptSetup;
beforeAll(() => {
  setup = setUpAdopt();
});
afterAll(() => setup.remove());

const nodes = (): ForeignHost[] => kubeadmPod(setup.certificates);

/** The same node with another text in its paths, files and processes. */
const replacing = (host: ForeignHost, from: string, to: string): ForeignHost =>
  JSON.parse(JSON.stringify(host).replaceAll(from, to)) as ForeignHost;

const withSecond = (change: (host: ForeignHost) => ForeignHost): ForeignHost[] =>
  nodes().map((host, index) => (index === 1 ? change(host) : host));

const without = ({ files, ...host }: ForeignHost, path: string): ForeignHost => ({
  ...host,
  files: Object.fromEntries(Object.entries(files).filter(([other]) => other !== path)),
});

describe("the cluster file of kubeadm's nodes", () => {
  test("has all nodes when one is named, and neither a version, settings nor certificates", async () => {
    const { text, spec, problems } = await setup.adopt(nodes(), { ...withoutCertificates, named: ["10.64.3.7"] });
    expect(text.match(/^[a-z]+(?=:)/gm)).toEqual(["name", "hosts", "members", "ssh", "service"]);
    expect([spec.service.kind, spec.members.map(({ name }) => name), problems]).toEqual([
      "static-pod",
      ["etcd1", "etcd2", "etcd3"],
      [],
    ]);
  });

  test("has the paths of each node, where they are not the usual ones", async () => {
    const hosts = withSecond((host) =>
      replacing(replacing(host, "/var/lib/etcd", "/data/etcd"), "kubernetes/pki", "pki"),
    );
    const { spec } = await setup.adopt(hosts, withoutCertificates);
    expect(spec.members.map(({ paths }) => [paths.data, paths.certificates])).toEqual([
      ["/var/lib/etcd", "/etc/kubernetes/pki/etcd"],
      ["/data/etcd", "/etc/pki/etcd"],
      ["/var/lib/etcd", "/etc/kubernetes/pki/etcd"],
    ]);
  });

  test("has a node whose manifest quorate has stopped", async () => {
    const hosts = withSecond((host) => ({ ...replacing(host, "/manifests/", "/manifests.stopped/"), processes: [] }));
    const { spec, problems } = await setup.adopt(hosts, withoutCertificates);
    expect(spec.members.map(({ paths }) => paths.unit)).toEqual([manifest, manifest, manifest]);
    expect(problems).toMatchObject([{ code: "E_ADOPT_UNVERIFIED", member: "etcd2", severity: "warn" }]);
  });

  test("has a node that is gone", async () => {
    const all = nodes();
    const { spec } = await setup.adopt(all.slice(0, 2), { ...withoutCertificates, known: all, gone: ["etcd3"] });
    expect(spec.members.map(({ address }) => address)).toEqual(all.map(({ address }) => address));
  });

  test("does not have the member list of a node that has bootstrapped an empty cluster", async () => {
    const foundedAs = memberIdOf(["https://10.64.3.7:2380"], "etcd-cluster");
    const hosts = nodes().map((host, index) =>
      index === 0 ? { ...host, foundedAs, node: { dataSince: 9_000 } } : host,
    );
    const { spec, problems } = await setup.adopt(hosts, withoutCertificates);
    expect(spec.members).toHaveLength(3);
    expect(problems).toMatchObject([
      { member: "etcd1", message: expect.stringContaining("has bootstrapped an empty cluster") },
    ]);
  });
});

describe("refuses, and says what still works,", () => {
  const ofOperator = (host: ForeignHost): ForeignHost =>
    without(replacing(host, "1f".repeat(16), "0f8fad5b_d9cb_469f_a165_70867728950e"), manifest);

  test.each<[string, (host: ForeignHost) => ForeignHost, string]>([
    [
      "k3s",
      (host) => ({ ...host, processes: [], files: { "/var/lib/rancher/k3s/server/db/etcd/name": "a" } }),
      "k3s owns",
    ],
    [
      "RKE2",
      (host) => replacing(host, "/etc/kubernetes/manifests", "/var/lib/rancher/rke2/agent/pod-manifests"),
      "RKE2 owns",
    ],
    ["an operator's pod", ofOperator, "an operator or a StatefulSet owns it"],
    ["a pod that was written by hand", (host) => replacing(host, "server.crt", "etcd.pem"), "kubeadm did not write"],
  ])("%s", async (_, change, reason) => {
    const hosts = nodes().slice(0, 1).map(change);
    await expect(setup.adopt(hosts, withoutCertificates)).rejects.toMatchObject({
      problems: [
        { code: "E_ADOPT_KEEPER", message: expect.stringContaining(reason), next: expect.stringContaining("`backup`") },
      ],
    });
  });

  test("a second manifest of the pod", async () => {
    const copy = `${manifest}.bak`;
    const hosts = withSecond((host) => ({ ...host, files: { ...host.files, [copy]: host.files[manifest] ?? "" } }));
    expect((await setup.adopt(hosts, withoutCertificates)).problems).toMatchObject([
      {
        code: "E_STATIC_POD",
        member: "etcd2",
        severity: "refuse",
        next: expect.stringMatching(/mv \S+etcd\.yaml\.bak \/root\/.*`quorate backup`/),
      },
    ]);
  });

  test("a cluster in which only some members are kubeadm's pods", async () => {
    const hosts = [...kubeadmUnit(setup.certificates).slice(0, 2), ...nodes().slice(2)];
    expect((await setup.adopt(hosts)).problems).toContainEqual(
      expect.objectContaining({ code: "E_ADOPT_KEEPER", member: "etcd3", severity: "refuse" }),
    );
  });
});

test("takes kubeadm's pod on a node that also runs the etcd of an operator", async () => {
  const hosts = withSecond((host) => {
    const other = replacing(host, "1f".repeat(16), "0f8fad5b_d9cb_469f_a165_70867728950e").processes;
    return { ...host, processes: [...other.map((process) => ({ ...process, pid: 900 })), ...host.processes] };
  });
  const { members, problems } = await setup.adopt(hosts, withoutCertificates);
  expect([members.map(({ process }) => process?.pid), problems]).toEqual([[811, 811, 811], []]);
});
