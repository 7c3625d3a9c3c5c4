/** The search of the machine on which quorate runs, on fake hosts. */
import { afterAll, describe, expect, test } from "vitest";
import type { Host } from "../../src/adapters/host/host.ts";
import type { RancherData } from "../../src/jobs/connect/discovery/pods.ts";
import { endpointsOf, type OwnEndpoints } from "../../src/jobs/connect/here/search.ts";
import { findAllHere, type FoundHere } from "../../src/jobs/connect/here/find-here.ts";
import { setUpAdopt } from "./adopting.ts";
import { foreignWorld, processIn, unitFact, type ForeignHost } from "./foreign-world.ts";
import { addresses, debian, kubeadmPod, kubespray } from "./layouts.ts";

const setup = setUpAdopt();
afterAll(() => setup.remove());

const [address] = addresses;
const first = (layout: typeof debian): ForeignHost => layout(setup.certificates)[0]!;

function search(machine: ForeignHost, rancher?: RancherData): Promise<FoundHere[]> {
  const fake = foreignWorld([machine]).world.host(address);
  const host: Host = {
    ...fake,
    async observe(question) {
      const ports = machine.processes.length === 0 ? [] : question.ports;
      const listeners = ports.map((port) => ({ port, pid: undefined, command: undefined }));
      const runs = machine.processes.some(({ unit }) => unit === question.service.unit);
      const service = { state: runs ? "running" : "stopped" };
      return Object.assign(await fake.observe(question), { listeners, service });
    },
    async act([action]) {
      if (action?.do === "find-etcd") action.answer({ units: Object.keys(machine.units ?? {}), containers: [] });
    },
  };
  return findAllHere(host, { host: address, user: undefined, port: undefined }, rancher);
}

const idsOn = async (machine: ForeignHost): Promise<string[]> => (await search(machine)).map(({ id }) => id);

const endpointsOn = async (machine: ForeignHost, canRead = true): Promise<OwnEndpoints> =>
  endpointsOf((await search(machine))[0]!, () => canRead);

describe("the search", () => {
  const ofDebian = first(debian);
  const unit = ofDebian.units?.["etcd"] ?? unitFact("");
  const inTerminal = processIn("terminal", ["etcd"], { pid: 90 });

  test("finds a unit once, whatever other names it has, and also when it is down", async () => {
    const units = { etcd: unit, etcd2: unit, "etcd-backup": unitFact("/etc/systemd/system/etcd-backup.service") };
    expect(await idsOn({ ...ofDebian, units })).toEqual(["etcd"]);
    expect(await idsOn({ ...ofDebian, units, processes: [] })).toEqual(["etcd"]);
  });

  test("takes the unit of a terminal for no member, and a disabled one only for lack of another", async () => {
    const units = { etcd: { ...unit, enabled: false }, terminal: unitFact("/lib/systemd/system/terminal.service") };
    expect(await idsOn({ ...ofDebian, units, processes: [inTerminal] })).toEqual(["90"]);
    expect(await idsOn({ ...ofDebian, units, processes: [] })).toEqual(["etcd"]);
  });

  test("finds kubeadm's pod, also when it is down, and no other pod", async () => {
    const node = first(kubeadmPod);
    const other = processIn(undefined, ["etcd"], { pid: 91, contained: true, controlGroup: "/kubepods/pod1-2/3" });
    expect(await idsOn({ ...node, processes: [...node.processes, other] })).toEqual(["kubeadm"]);
    expect(await idsOn({ ...node, processes: [other] })).toEqual(["kubeadm"]);
  });

  test("finds k3s and RKE2 in another data-dir", async () => {
    const rancher = { k3s: "/var/lib/rancher/other", rke2: "/data" };
    const k3s = { name: "a", address, files: { "/var/lib/rancher/other/server/db/etcd/config": "" }, processes: [] };
    expect((await search(k3s, rancher)).map(({ id }) => id)).toEqual(["k3s"]);
    expect(await idsOn(k3s)).toEqual([]);
    const words = ["etcd", "--config-file=/data/server/db/etcd/config"];
    const pod = processIn(undefined, words, { contained: true, controlGroup: `/kubepods/pod${"a".repeat(32)}/1` });
    expect((await search({ ...k3s, files: {}, processes: [pod] }, rancher)).map(({ id }) => id)).toEqual(["rke2"]);
  });

  test.each(["quorate-join-2380", "quorate-trial-etcd"])("takes the throw-away unit %s for no member", async (name) => {
    const units = { etcd: unit, [name]: unitFact(`/run/systemd/system/${name}.service`) };
    const processes = [processIn(name, ["/usr/bin/etcd"])];
    expect(await idsOn({ ...ofDebian, units, processes })).toEqual(["etcd"]);
  });

  test("takes a proxy for no member", async () => {
    const processes = [processIn("etcd", ["/usr/bin/etcd", "grpc-proxy", "start"])];
    expect(await idsOn({ ...ofDebian, processes })).toEqual([]);
  });

  test("takes the variables from the unit's files where the process hides them", async () => {
    const hidden = processIn("etcd", ["/usr/bin/etcd"], { executable: "", contained: true });
    const machine = { ...ofDebian, root: false, processes: [hidden] };
    expect((await endpointsOn(machine)).endpoints).toEqual([`http://${address}:2379`]);
  });
});

describe("a member that was found", () => {
  test("is asked with kubeadm's certificate for health checks", async () => {
    expect(await endpointsOn(first(kubeadmPod))).toMatchObject({
      endpoints: [`https://${address}:2379`],
      cert: "/etc/kubernetes/pki/etcd/healthcheck-client.crt",
    });
  });

  test("is asked beside the others of its first start while it is down", async () => {
    const { endpoints } = await endpointsOn({ ...first(kubespray), processes: [] });
    expect(endpoints).toEqual(addresses.map((one) => `https://${one}:2379`));
  });

  test("is asked at a listener without TLS by a user who cannot read its key", async () => {
    const flags = ["--listen-client-urls=https://10.64.3.7:2379,http://0.0.0.0:2479", "--trusted-ca-file=/ca.pem"];
    const machine = { name: "a", address, files: {}, processes: [processIn(undefined, ["etcd", ...flags])] };
    expect((await endpointsOn(machine, false)).endpoints).toEqual(["http://127.0.0.1:2479"]);
    expect((await endpointsOn(machine)).endpoints).toEqual(["https://10.64.3.7:2379"]);
  });
});
