/**
 * Listed clients on the layouts that their owners choose: on a member's host, with own flags, with dependencies.
 * @module-tag slow
 */
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { clientProblemsNow } from "../../../src/engine/plan/clients/client-problems.ts";
import { survey } from "../../../src/jobs/run/survey/survey.ts";
import type { Attempt } from "../../fake/attempt.ts";
import { ClientsWorld } from "../../fake/clients/clients-world.ts";
import { restore } from "../../fake/restoring.ts";
import { only } from "../changes.ts";
import { withMember } from "../../../src/engine/observe/facts.ts";
import { retire } from "../../../src/engine/plan/rules/remove-members.ts";

const of = (names: string, more = {}) => only(names, { tls: true, ...more });
const urlsOf = (names: string) => of(names).members.map(({ client }) => client.url);
const addressOf = (name: string) => of(name).members[0]!.address;
const running = (clients: string) => ClientsWorld.running(of("abc"), clients);
const kindsIn = ({ plan }: Attempt) => plan?.stages.flatMap(({ steps }) => steps.map(({ kind }) => kind)) ?? [];
const membersIn = ({ machines }: ClientsWorld) => machines.filter(({ supervisor }) => supervisor.process).length;
const withServers = (url: string) => (flags: string[]) => [...flags.slice(0, -1), `--etcd-servers=${url}`];
const loopback = "https://127.0.0.1:2379";
const pod = "{ kubeadm: { hosts: cp1 } }";
const unit = "{ kube-apiserver: { hosts: cp1 } }";
const pods = "{ kubeadm: { hosts: [cp1, cp2] } }";

async function problemsNow(world: ClientsWorld) {
  return clientProblemsNow(await survey(world.spec, world.session()));
}

describe("an endpoint means what it means on the client's host", () => {
  async function dialling(url: string): Promise<ClientsWorld> {
    const world = await running(pod);
    Object.assign(world.on("cp1"), { sharesHost: addressOf("c"), names: { "etcd-b": [addressOf("b")] } });
    world.on("cp1").install(withServers(url));
    world.configMap = world.configMap.replace(/endpoints:(\s+- \S+)+/, `endpoints: [${url}]`);
    await world.settle();
    return world;
  }

  test.each([
    ["loopback", loopback, "abd"],
    ["another name of a member's host", "https://etcd-b:2379", "acd"],
  ])("a client with %s follows when that member moves", async (_what, url, names) => {
    const world = await dialling(url);
    expect(await world.change(of(names))).toMatchObject({
      report: { outcome: "done" },
      problems: ["warn E_LAST_API_SERVER"],
    });
    await world.settle();
    expect([world.on("cp1").endpoints, world.on("cp1").isReady]).toEqual([urlsOf(names), true]);
    expect(parse(world.configMap).etcd.external.endpoints).toEqual(urlsOf(names));
    expect(kindsIn(await world.change(of(names)))).toEqual([]);
  });

  test("loopback is that member also while it is down", async () => {
    const world = await dialling(loopback);
    await world.change(world.spec, { goal: "stopped" });
    await world.change();
    expect(world.on("cp1").endpoints).toEqual(urlsOf("abc"));
  });

  test("loopback at a port where no member listens is a balancer", async () => {
    const world = await dialling("https://127.0.0.1:23790");
    world.balancers.set("https://127.0.0.1:23790", urlsOf("abc"));
    expect(kindsIn(await world.change())).toEqual([]);
  });

  test("a name for several members is a balancer", async () => {
    const world = await dialling("https://etcd:2379");
    world.on("cp1").names = { etcd: [addressOf("a"), addressOf("b")] };
    expect(kindsIn(await world.change())).toEqual([]);
  });

  test("a unit with loopback in its own flags keeps its member until the printed edit is made", async () => {
    const world = await running(unit);
    const api = world.on("cp1");
    Object.assign(api, { sharesHost: addressOf("c"), ownFlags: [`--etcd-servers=${loopback}`] });
    const { ca, cert, key } = api.client.paths;
    api.environmentFile = "/etc/default/api";
    api.write(
      api.environmentFile,
      `KUBE_ETCD_ARGS="--etcd-cafile=${ca} --etcd-certfile=${cert} --etcd-keyfile=${key}"\n`,
    );
    api.install();
    await world.settle();
    const { plan, harms } = await world.change(of("abd"));
    expect([harms, api.starts, membersIn(world)]).toEqual([[], 0, 4]);
    expect(plan?.problems[0]?.expected).toContain(
      `in ${api.unitPath}, delete these flags with their values: --etcd-servers`,
    );
    Object.assign(api, { ownFlags: [], environmentFile: api.client.paths.settings });
    api.write(api.unitPath, "edited");
    expect((await world.change(of("abd"))).report?.outcome).toBe("done");
    expect([api.endpoints, api.starts, membersIn(world)]).toEqual([urlsOf("abd"), 1, 3]);
  });
});

describe("a client without an endpoint that answers from its host", () => {
  test("is named with the firewall, while the members serve", async () => {
    const world = await running(pod);
    expect(await problemsNow(world)).toEqual([]);
    world.on("cp1").closed = [..."abc"].map(addressOf);
    expect(await problemsNow(world)).toMatchObject([
      { code: "E_CLIENT_CUT_OFF", client: "kubeadm on cp1", next: expect.stringContaining("firewalls") },
    ]);
  });

  test("is not named while one endpoint answers, or while no member serves", async () => {
    const world = await running(pod);
    world.on("cp1").closed = [..."ab"].map(addressOf);
    expect(await problemsNow(world)).toEqual([]);
    await world.change(world.spec, { goal: "stopped" });
    expect(await problemsNow(world)).toEqual([]);
  });

  test("gets the edit that takes it past a dead balancer", async () => {
    const world = await running(pod);
    world.on("cp1").install(withServers(loopback));
    const [problem] = await problemsNow(world);
    expect(problem?.message).toBe(`kubeadm on cp1 has no endpoint that answers from its host: ${loopback}`);
    expect(problem?.expected).toContain(`set --etcd-servers=${urlsOf("abc").join()}`);
  });
});

describe("no restart is planned that cannot help", () => {
  test("own flags beside quorate's are named, and the API server keeps running", async () => {
    const world = await running(unit);
    world.on("cp1").ownFlags = [`--etcd-servers=${urlsOf("a").join()}`];
    const ended = await world.change();
    expect([kindsIn(ended), ended.problems]).toEqual([[], ["warn E_CLIENT_OUTDATED"]]);
    expect(ended.plan?.problems[0]?.expected).toContain("--etcd-servers");
  });

  test("own flags beside quorate's cause no restart after a move either", async () => {
    const world = await running(unit);
    const api = world.on("cp1");
    api.ownFlags = [`--etcd-servers=${urlsOf("abc").join()}`];
    api.install();
    await world.settle();
    await world.change(of("abd"));
    expect([kindsIn(await world.change(of("abd"))), api.starts]).toEqual([[], 0]);
  });

  test("a process with flags that no file shows is not restarted", async () => {
    const world = await running(unit);
    world.on("cp1").hiddenFlags = [`--etcd-servers=${urlsOf("a").join()}`];
    await world.settle();
    world.on("cp1").install();
    await world.settle();
    for (const goal of ["running", "renewed"] as const)
      expect(kindsIn(await world.change(world.spec, { goal }))).toEqual([]);
    expect((await problemsNow(world))[0]?.message).toContain("runs with other etcd flags than its unit shows");
  });

  test("an edit that systemd has not loaded is not relied on", async () => {
    const world = await running(unit);
    world.on("cp1").needsReload = true;
    const { plan, harms } = await world.change(of("def"));
    expect([harms, world.on("cp1").starts]).toEqual([[], 0]);
    expect(plan?.problems[0]?.next).toContain("systemctl daemon-reload");
  });
});

describe("dependencies between units", () => {
  async function requiring(directive: "Requires" | "BindsTo"): Promise<ClientsWorld> {
    const world = await running(unit);
    Object.assign(world.on("cp1"), { sharesHost: addressOf("c"), requires: directive });
    return world;
  }
  const hasUnit = (world: ClientsWorld) =>
    world.machines[2]!.files.text("/etc/systemd/system/etcd.service") !== undefined;

  test("a member whose unit the client requires stays until the printed line is gone", async () => {
    const world = await requiring("Requires");
    const { plan, report } = await world.change(of("abd"));
    expect([report?.outcome, report?.deviations, membersIn(world), hasUnit(world)]).toEqual(["degraded", [], 4, true]);
    const wait = plan?.problems.find(({ code }) => code === "E_CLIENT_WAITS");
    expect(wait?.expected).toBe(`in ${world.on("cp1").unitPath}, delete etcd.service from Requires=`);
    world.on("cp1").requires = undefined;
    expect(await world.change(of("abd"))).toMatchObject({ problems: [], report: { outcome: "done" } });
    expect(hasUnit(world)).toBe(false);
  });

  test("a requirement on another host holds nothing up", async () => {
    const world = await requiring("Requires");
    expect((await world.change(of("acd"))).report?.outcome).toBe("done");
  });

  test("healing replaces a member that is down, and leaves only its unit", async () => {
    const world = await requiring("Requires");
    await world.change(world.spec, { goal: "stopped" });
    const { report } = await world.change(of("abd"), { choices: { clients: "leave" } });
    await world.change(of("abd"), { choices: { clients: "leave" } });
    expect([report?.failure, membersIn(world), hasUnit(world)]).toEqual([undefined, 3, true]);
  });

  test("a restore onto other hosts does not wait, and keeps the unit", async () => {
    const world = await requiring("Requires");
    world.add(of("abd"));
    const { plan, report } = await restore(world, { spec: { ...of("abd"), clients: world.spec.clients } });
    expect(plan?.problems.map(({ expected }) => expected)).toEqual([expect.stringContaining("delete etcd.service")]);
    expect([report?.outcome, hasUnit(world), world.on("cp1").isReady]).toEqual(["done", true, true]);
    expect((await world.change(of("abd"))).plan?.problems[0]?.expected).toContain("delete etcd.service from Requires=");
  });

  test("a plan that has not seen the clients, as that of a recovery, deletes no unit", async () => {
    const world = await requiring("Requires");
    const { plan } = await world.change(of("abd"));
    const after = withMember({ ...plan!.after, clients: undefined }, "c", { listed: "absent" });
    const { spec } = await survey({ ...of("abd"), clients: world.spec.clients }, world.session());
    const request = { spec, goal: "recovered", version: "", clusterId: "", from: undefined, suffix: "1" } as const;
    const stage = retire({ ...request, moveAside: [], hops: [], remove: [], downtime: false }, after);
    expect(stage?.steps).toMatchObject([{ member: "c", keepsUnit: { logFolder: "/var/lib/etcd/member/wal" } }]);
  });

  const tuned = of("abc", { settings: { "heartbeat-interval": "50" } });

  test("a rolling restart goes on beside Requires=, and waits for BindsTo=", async () => {
    expect((await (await requiring("Requires")).change(tuned)).report?.outcome).toBe("done");
    const world = await requiring("BindsTo");
    const wait = (await world.change(tuned)).plan?.problems.find(({ code }) => code === "E_CLIENT_WAITS");
    expect(wait?.expected).toContain("delete etcd.service from BindsTo=");
    expect((await world.change(tuned, { downtime: true })).report?.outcome).toBe("done");
  });

  test.each([
    "ExecStartPost=/bin/systemctl restart docker",
    "ExecStopPost=-/bin/sh -c 'systemctl --no-block stop docker.service'",
    "ExecStartPost=/usr/sbin/service docker restart",
  ])("the restart of a unit with %s waits until downtime is accepted", async (line) => {
    const world = await running("{ flannel: { hosts: n1 } }");
    world.on("n1").serviceLines = line;
    world.unfitUpTo = world.issued;
    const { plan, problems } = await world.change(world.spec, { goal: "renewed" });
    expect([problems, world.on("n1").starts]).toEqual([["degraded E_CLIENT_WAITS"], 0]);
    expect(plan?.problems[0]?.message).toContain("docker.service");
    expect((await restore(world)).report?.outcome).toBe("done");
    expect(world.on("n1").starts).toBe(0);
    expect((await world.change(world.spec, { downtime: true })).report?.outcome).toBe("done");
    expect(world.on("n1").starts).toBe(1);
  });

  test("an unfit client does not keep stopped members from starting", async () => {
    const world = await running("{ flannel: { hosts: n1 } }");
    await world.change(world.spec, { goal: "stopped" });
    world.on("n1").write("/etc/flannel/etcd/flanneld.env", "MINE=1\n");
    expect((await world.change()).problems).toEqual(["warn E_CLIENT_UNFIT"]);
    expect(membersIn(world)).toBe(3);
  });
});

describe("the last ready API server", () => {
  const ways = {
    "is off": (world: ClientsWorld) => void (world.on("cp2").isReachable = false),
    "crash-loops": (world: ClientsWorld) => {
      world.on("cp2").install(withServers("https://balancer:2379"));
      world.balancers.set("https://balancer:2379", urlsOf("ab"));
      const process = { ...world.on("cp2").process, startedAt: world.clock.now() + 300_000 };
      Object.assign(world.on("cp2"), { process, restarts: 7, failsWith: () => true });
    },
    "is not ready": (world: ClientsWorld) => {
      Object.assign(world.on("cp2"), { failsWith: () => true });
      world.on("cp2").install(withServers("https://balancer:2379"));
      world.balancers.set("https://balancer:2379", urlsOf("ab"));
    },
  };

  test.each(Object.entries(ways))("is not restarted while the other one %s", async (_how, harm) => {
    const world = await running(pods);
    harm(world);
    await world.clock.sleep(300_000);
    const { plan, report, harms } = await world.change(of("abd"));
    expect([report?.outcome, harms, world.on("cp1").starts, membersIn(world)]).toEqual(["degraded", [], 0, 3]);
    expect(plan?.problems[0]).toMatchObject({
      code: "E_CLIENT_WAITS",
      next: expect.stringContaining("--accept-downtime"),
    });
    await world.change(of("abd"), { downtime: true });
    expect(world.on("cp1").endpoints).toEqual(urlsOf("abd"));
  });

  test("comes back after a restore although the other one is off", async () => {
    const world = await running(pods);
    world.on("cp2").isReachable = false;
    expect((await restore(world)).report?.outcome).toBe("done");
    expect(world.on("cp1").isReady).toBe(true);
  });

  test("writes the ConfigMap when the first node is lost during a restore", async () => {
    const world = await running(pods);
    await restore(world, {
      onEvent(event) {
        if (event.type !== "stage-started" || event.title !== "replace the old data with the restored data") return;
        world.on("cp1").isReachable = false;
        world.configMap = "etcd:\n  external:\n    endpoints: [https://10.0.0.1:2379]\n";
      },
    });
    expect(parse(world.configMap).etcd.external.endpoints).toEqual(urlsOf("abc"));
  });
});

describe("flannel's prefix", () => {
  async function withOwnSettings(): Promise<ClientsWorld> {
    const world = await running("{ flannel: { hosts: n1 } }");
    const flannel = world.on("n1");
    const own = flannel
      .read(flannel.environmentFile)
      .replace(/^.*PREFIX.*\n/gm, "")
      .replace("172.30", "10.244");
    flannel.environmentFile = "/etc/default/flanneld";
    flannel.write(flannel.environmentFile, own);
    flannel.install();
    await world.settle();
    return world;
  }

  test("stays flanneld's own after the printed line is added, and so does the unit's CLUSTER_CIDR", async () => {
    const world = await withOwnSettings();
    const flannel = world.on("n1");
    await world.change();
    flannel.environmentFile = flannel.client.paths.settings;
    expect((await world.change(of("abd"))).report?.outcome).toBe("done");
    expect([flannel.prefix, flannel.endpoints]).toEqual(["/coreos.com/network", urlsOf("abd")]);
    expect(flannel.process?.variables["CLUSTER_CIDR"]).toBe("10.244.0.0/16");
    expect(kindsIn(await world.change(of("abd")))).toEqual([]);
  });

  test("is no reason for a restart where a flag names it", async () => {
    const world = await running("{ flannel: { hosts: n1 } }");
    world.on("n1").ownFlags = ["--etcd-prefix=/kubernetes/network"];
    world.on("n1").install();
    world.networks.push("/other");
    const consumers = { ...world.spec.consumers, flannelPrefix: "/other", isPrefixNamed: true } as const;
    const ended = await world.change({ ...world.spec, consumers });
    expect([kindsIn(ended), ended.problems]).toEqual([[], ["warn E_CLIENT_OUTDATED"]]);
  });

  test("changes to the one that the file names once etcd has a network there, and the plan says so", async () => {
    const world = await running("{ flannel: { hosts: n1 } }");
    const consumers = { ...world.spec.consumers, flannelPrefix: "/other", isPrefixNamed: true } as const;
    const messages = async () =>
      (await world.change({ ...world.spec, consumers })).plan?.problems.map(({ message }) => message);
    expect(await messages()).toEqual([expect.stringMatching(/keeps the prefix .*: etcd has no key \/other\/config$/)]);
    expect(world.on("n1").prefix).toBe("/kubernetes/network");
    world.networks.push("/other");
    expect(await messages()).toEqual([expect.stringContaining("from the prefix /kubernetes/network to /other")]);
    expect([world.on("n1").prefix, await messages()]).toEqual(["/other", []]);
  });
});
