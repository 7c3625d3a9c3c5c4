/**
 * What `up` does when a listed client cannot simply follow.
 * @module-tag slow
 */
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { ClientsWorld, withClients } from "../../fake/clients/clients-world.ts";
import { manifestPath } from "../../fake/clients/fake-client.ts";
import { killedIn, restore, undo } from "../../fake/restoring.ts";
import { only } from "../changes.ts";
import { attempt, type Attempt } from "../../fake/attempt.ts";

const of = (names: string) => only(names, { tls: true });
const urlsOf = (names: string) => of(names).members.map(({ client }) => client.url);
const two = "{ kubeadm: { hosts: [cp1, cp2] } }";
const one = "{ kubeadm: { hosts: [cp1] } }";
const running = (clients?: string) => ClientsWorld.running(of("abc"), clients);
const startsIn = ({ clients }: ClientsWorld) => clients.map(({ starts }) => starts);
const membersIn = ({ machines }: ClientsWorld) => machines.filter(({ supervisor }) => supervisor.process).length;

describe("restarts", () => {
  test("three new hosts restart each client once", async () => {
    const world = await running();
    expect(await world.change(of("def"))).toMatchObject({ harms: [], problems: [], report: { outcome: "done" } });
    expect(startsIn(world)).toEqual([1, 1, 1, 1]);
  });

  test("a rolling restart, or another order of the members, restarts none", async () => {
    const world = await running();
    const tuned = only("abc", { tls: true, settings: { "heartbeat-interval": "50" } });
    expect((await world.change({ ...tuned, members: tuned.members.toReversed() })).report?.outcome).toBe("done");
    expect(startsIn(world)).toEqual([0, 0, 0, 0]);
  });

  test("a renewal restarts only flannel, and applies no edit of the file", async () => {
    const world = await running();
    const before = world.clients.map(({ certificate }) => certificate);
    world.unfitUpTo = world.issued;
    await world.change(of("ab"), { goal: "renewed" });
    expect(startsIn(world)).toEqual([0, 0, 0, 1]);
    for (const { certificate } of world.clients) expect(before).not.toContain(certificate);
    expect(world.on("n1").endpoints).toEqual(urlsOf("abc"));
  });

  test("the plan says that a single API server means a pause", async () => {
    const world = await running(one);
    expect((await world.change(of("abd"))).problems).toEqual(["warn E_LAST_API_SERVER"]);
    expect(world.on("cp1").endpoints).toEqual(urlsOf("abd"));
  });

  test("serve does not restart the only ready API server, and keeps a member for it", async () => {
    const world = await running(one);
    const ended = await world.change(of("def"), { choices: { clients: "update-without-pause" } });
    expect(ended).toMatchObject({ harms: [], problems: ["degraded E_CLIENT_WAITS"] });
    expect(startsIn(world)).toEqual([0]);
  });

  test("healing restarts none, and reports each", async () => {
    const world = await running(two);
    const { problems } = await world.change(of("abd"), { choices: { clients: "leave" } });
    expect(problems).toEqual(["warn E_CLIENT_OUTDATED", "warn E_CLIENT_OUTDATED"]);
    expect(startsIn(world)).toEqual([0, 0]);
  });

  test("a failure puts the old files back, and the next client is not touched", async () => {
    const world = await running(two);
    const before = world.on("cp1").read(manifestPath);
    world.on("cp1").failsWith = (endpoints) => endpoints.includes(urlsOf("d")[0]!);
    const { report, harms } = await world.change(of("def"));
    expect(report?.failure?.message).toContain("It has its old files back, and is ready");
    expect([world.on("cp1").read(manifestPath), startsIn(world), harms]).toEqual([before, [2, 0], []]);
  });

  test("the plan names the units that depend on a client", async () => {
    const world = await running("{ flannel: { hosts: n1 } }");
    world.on("n1").dependents = ["docker.service"];
    world.unfitUpTo = world.issued;
    const { events } = await world.change(world.spec, { goal: "renewed" });
    const titles = events.flatMap((event) => (event.type === "step-started" ? event.title : []));
    expect(titles).toEqual(["update its certificate in /etc/flannel/etcd; restart it, but not docker.service"]);
    expect(world.on("n1").startedToo).toEqual([]);
  });

  test("a client with dependents gets its old files back at its first failure, and they run again", async () => {
    const world = await running("{ flannel: { hosts: n1 } }");
    const flannel = world.on("n1");
    const { certificate } = flannel;
    const changedAt: number[] = [];
    flannel.dependents = ["docker.service"];
    flannel.failsWith = () => flannel.certificate !== certificate;
    world.unfitUpTo = world.issued;
    world.beforeChange = () => void changedAt.push(world.clock.now());
    const { report } = await world.change(world.spec, { goal: "renewed" });
    expect(report?.failure?.message).toContain("It has its old files back, and is ready");
    expect(flannel.startedToo).toEqual(["docker.service"]);
    // On the fake clock, and within the RestartSec= of the tutorial's unit.
    expect(Math.max(...changedAt) - Math.min(...changedAt)).toBeLessThan(5_000);
  });

  test("a client that is lost after its own restart is named at the end", async () => {
    const world = await running(two);
    world.beforeChange = () => {
      if (world.on("cp2").starts > 0) world.on("cp2").failsWith = () => true;
    };
    const { report } = await world.change(of("def"));
    expect(report).toMatchObject({ outcome: "degraded", deviations: [{ member: world.on("cp2").client.name }] });
  });

  test("a closed port is found before anything of the client changes", async () => {
    const world = await running(two);
    world.on("cp1").closed = [of("e").members[0]!.address];
    expect((await world.change(of("def"))).report?.failure?.code).toBe("E_CLIENT_ROUTE");
    expect(startsIn(world)).toEqual([0, 0]);
  });
});

describe("certificates and users", () => {
  const kindsIn = ({ plan }: Attempt) => plan?.stages.flatMap(({ steps }) => steps.map(({ kind }) => kind)) ?? [];

  test("a revoked certificate is replaced before a member gets the CRL", async () => {
    const world = await running(two);
    Object.assign(world, { unfit: "revoked", unfitUpTo: world.issued });
    world.operator.authority.revoke();
    expect(kindsIn(await world.change()).slice(0, 3)).toEqual(["update-client", "update-client", "put-list"]);
  });

  test("a host that is down does not hold up the revocation of its certificate", async () => {
    const world = await running(two);
    world.on("cp2").isReachable = false;
    Object.assign(world, { unfit: "revoked", unfitUpTo: world.issued });
    world.operator.authority.revoke();
    expect((await world.change()).report?.outcome).toBe("done");
  });

  test("after an expired CA, every client gets the new one with one restart", async () => {
    const world = await running();
    Object.assign(world, { unfit: "expired", unfitUpTo: world.issued });
    world.operator.authority.expireCa(world.clock.now());
    world.operator.authority.changeCa();
    expect((await world.change()).report).toMatchObject({ outcome: "done" });
    expect([startsIn(world), world.clients.every(({ isReady }) => isReady)]).toEqual([[1, 1, 1, 1], true]);
  });

  test("--drop-old-ca gives up only the client that cannot be updated", async () => {
    const world = await running();
    world.on("n1").isReachable = false;
    world.operator.authority.changeCa();
    const ended = await world.change(world.spec, { choices: { dropOldCa: true } });
    expect(ended).toMatchObject({ harms: ["flannel on n1 is cut off"], report: { outcome: "done" } });
  });

  test("a client gets the certificate of its user before authentication is enabled", async () => {
    const world = await running(two);
    const { cert } = world.on("cp1").client.paths;
    world.on("cp1").write(cert, world.on("cp1").read(cert).replace("kube-apiserver-etcd-client", "kubernetes"));
    const root = { roles: ["root"], password: undefined };
    const auth = { enabled: true, exclusive: false, roles: {}, users: { root, "kube-apiserver-etcd-client": root } };
    const kinds = kindsIn(await world.change({ ...of("abc"), auth }));
    expect(kinds.filter((kind) => kind !== "put-user")).toEqual(["restart-client", "enable-auth"]);
  });

  describe("another user", () => {
    const root = { roles: ["root"], password: undefined };
    const authFor = (user: string) => ({ enabled: true, exclusive: true, roles: {}, users: { root, [user]: root } });
    const spec = withClients({ ...of("abc"), auth: authFor("k8s") }, "{ kubeadm: { hosts: cp1, etcd-user: k8s } }");
    const before = () => ClientsWorld.running({ ...of("abc"), auth: authFor("kube-apiserver-etcd-client") }, one);

    test("is created, the API server restarts to use it, and then the old one goes", async () => {
      expect(kindsIn(await attempt(await before(), { spec }))).toEqual(["put-user", "restart-client", "drop-user"]);
    });

    test("gets its restart also after a kill that followed the new certificate", async () => {
      const world = await before();
      world.beforeChange = (session) => void (world.on("cp1").certificate.includes("of k8s") && session.kill());
      expect((await attempt(world, { spec })).killed).toBe(true);
      world.beforeChange = () => undefined;
      expect(kindsIn(await attempt(world, { spec }))).toEqual(["restart-client", "drop-user"]);
    });

    test("is planned together with three new members, from the users that the old ones have", async () => {
      const world = await before();
      world.add(of("def"));
      const { plan, report } = await attempt(world, { spec: { ...spec, members: of("def").members } });
      expect([plan?.problems.map(({ code }) => code), report?.outcome]).toEqual([["E_LAST_API_SERVER"], "done"]);
    });

    test("is not applied by a renewal", async () => {
      const world = await before();
      world.unfitUpTo = world.issued;
      await attempt(world, { spec, goal: "renewed" });
      expect(world.on("cp1").certificate).toContain("certificate 2 of kube-apiserver-etcd-client");
    });
  });
});

describe("a host that is down", () => {
  test("blocks only the removal of its last member, also over several runs", async () => {
    const world = await running();
    world.on("cp2").isReachable = false;
    for (const names of ["abd", "ade"]) expect((await world.change(of(names))).report?.outcome).toBe("done");
    const held = { harms: [], problems: ["degraded E_CLIENT_WAITS", "warn E_CLIENT_UNSEEN"] };
    expect(await world.change(of("def"))).toMatchObject(held);
    expect(await world.change(of("def"))).toMatchObject(held);
    world.on("cp2").isReachable = true;
    expect(await world.change(of("def"))).toMatchObject({ harms: [], problems: [] });
    expect(membersIn(world)).toBe(3);
  });

  test("keeps the members' certificates at the old CA, and does not block the start of a member", async () => {
    const world = await running();
    world.on("n1").isReachable = false;
    world.operator.authority.changeCa();
    expect(await world.change()).toMatchObject({ harms: [], report: { outcome: "degraded" } });
    await world.change(world.spec, { goal: "stopped" });
    await world.change();
    expect([membersIn(world), world.on("n1").reachesEtcd]).toEqual([3, true]);
    world.on("n1").isReachable = true;
    expect(await world.change()).toMatchObject({ harms: [], report: { outcome: "done" } });
  });
});

describe("what the owner has written", () => {
  async function installed(...given: Parameters<ClientsWorld["clients"][number]["install"]>) {
    const world = await running(two);
    for (const client of world.clients) client.install(...given);
    await world.settle();
    return world;
  }
  const withServers = (url: string) => (flags: string[]) => [...flags.slice(0, -1), `--etcd-servers=${url}`];

  test("a balancer stays, and the last old member waits for the operator's word", async () => {
    const balancer = "https://etcd.example:2379";
    const world = await installed(withServers(balancer));
    world.configMap = `etcd:\n  external:\n    endpoints: [${balancer}]\n`;
    world.balancers.set(balancer, urlsOf("abc"));
    await world.change(of("def"));
    expect((await world.change(of("def"))).plan?.problems[0]?.next).toContain("--balancer-updated");
    expect([membersIn(world), world.on("cp1").isReady]).toEqual([4, true]);
    world.balancers.set(balancer, urlsOf("def"));
    expect((await world.change(of("def"), { choices: { balancerUpdated: true } })).report?.outcome).toBe("done");
    expect([startsIn(world), parse(world.configMap).etcd.external.endpoints]).toEqual([[0, 0], [balancer]]);
  });

  test("overrides stay, and their etcd keeps a certificate that it accepts", async () => {
    const override = "--etcd-servers-overrides=/events#https://events.example:2379";
    const world = await installed((flags) => [...flags, override]);
    const { certificate } = world.on("cp1");
    expect((await world.change(of("def"))).report?.outcome).toBe("done");
    world.operator.authority.changeCa();
    const { plan, harms } = await world.change(of("def"));
    expect(plan?.problems[0]).toMatchObject({
      code: "E_CLIENT_WAITS",
      next: expect.stringContaining("events.example"),
    });
    expect([world.on("cp1").certificate, harms]).toEqual([certificate, []]);
    expect(world.on("cp1").read(manifestPath)).toContain(override);
  });

  test("a member that an override names alone is not removed", async () => {
    const world = await installed((flags) => [...flags, `--etcd-servers-overrides=/events#${urlsOf("c").join()}`]);
    expect((await world.change(of("abd"))).problems).toContain("degraded E_CLIENT_WAITS");
    expect(membersIn(world)).toBe(4);
  });

  test("a stacked node is refused, and a restore does not stop it", async () => {
    const world = await running(two);
    world.on("cp2").install(withServers("https://127.0.0.1:12379"));
    world.on("cp2").hasStackedEtcd = true;
    expect((await world.change(of("abd"))).problems).toEqual(["refuse E_CLIENT_UNFIT"]);
    expect((await restore(world)).report?.outcome).toBe("done");
    expect(startsIn(world)).toEqual([1, 0]);
  });

  test("a client whose endpoints are unknown and do not answer is changed only with a warning", async () => {
    const world = await running(two);
    const elsewhere = "https://other.example:2379";
    world.on("cp2").install(withServers(elsewhere));
    await world.settle();
    const warnings = async (names: string) => {
      const { plan } = await world.change(of(names));
      return plan?.problems.filter(({ code }) => code === "E_CLIENT_UNSEEN").map(({ message }) => message);
    };
    expect(await warnings("abc")).toEqual([]);
    expect(await warnings("abcd")).toEqual([
      `kubeadm on cp2 may use another etcd: no member of this cluster has answered at ${elsewhere}`,
    ]);
    world.balancers.set(elsewhere, urlsOf("abc"));
    expect(await warnings("abcde")).toEqual([]);
  });

  test("a pod that does not mount the directory is refused, with one that it mounts", async () => {
    const world = await installed(undefined, "/etc/kubernetes/pki");
    expect((await world.change()).plan?.problems[0]?.next).toContain("host-dir: /etc/kubernetes/pki/etcd-client");
  });

  test("a file of the same name is not replaced", async () => {
    const world = await running();
    world.on("n1").write("/etc/flannel/etcd/flanneld.env", "MINE=1\n");
    expect((await world.change(of("abd"))).problems).toEqual(["refuse E_CLIENT_UNFIT"]);
  });

  test("a unit with its own settings keeps a member until it has the printed line", async () => {
    const world = await running();
    const flannel = world.on("n1");
    flannel.write("/etc/default/flanneld", flannel.read(flannel.environmentFile));
    flannel.environmentFile = "/etc/default/flanneld";
    const { plan, harms } = await world.change(of("def"));
    expect([harms, flannel.starts, membersIn(world)]).toEqual([[], 0, 4]);
    flannel.environmentFile = plan!.problems[0]!.expected!.split(" at the end of [Service]: EnvironmentFile=")[1]!;
    expect(await world.change(of("def"))).toMatchObject({ harms: [], problems: [], report: { outcome: "done" } });
  });
});

describe("a restore", () => {
  test("exchanges the data while all API servers are stopped, and writes the ConfigMap again", async () => {
    const world = await running();
    let states: string[] = [];
    const { report } = await restore(world, {
      onEvent(event) {
        if (event.type !== "stage-started" || event.title !== "replace the old data with the restored data") return;
        states = world.clients.map(({ state }) => state);
        world.configMap = "etcd:\n  external:\n    endpoints: [https://10.0.0.1:2379]\n";
      },
    });
    expect([report?.outcome, states]).toEqual(["done", ["paused", "paused", "paused", "started"]]);
    expect(parse(world.configMap).etcd.external.endpoints).toEqual(urlsOf("abc"));
  });

  test("onto new hosts starts each API server once, with the new endpoints", async () => {
    const world = await running();
    for (const machine of world.machines) machine.powerOff();
    world.add(of("def"));
    const { report } = await restore(world, { spec: { ...of("def"), clients: world.spec.clients } });
    expect([report?.outcome, startsIn(world)]).toEqual(["done", [1, 1, 1, 1]]);
    for (const { endpoints } of world.clients) expect(endpoints).toEqual(urlsOf("def"));
  });

  const stages = ["stop the old members", "start the members", "bring the API servers back", "finish the restore"];
  const ways = stages.flatMap((stage) => [restore, undo].map((finish) => ({ stage, verb: finish.name, finish })));

  test.each(ways)("that is killed in $stage leaves no API server stopped after $verb", async ({ stage, finish }) => {
    const world = await running();
    expect((await restore(world, killedIn(stage))).killed).toBe(true);
    expect((await finish(world)).report?.outcome).toBe("done");
    expect(world.clients.map(({ isReady }) => isReady)).toEqual([true, true, true, true]);
  });

  test("is finished although an API server fails, and says so", async () => {
    const world = await running(two);
    world.on("cp2").failsWith = () => true;
    const { report } = await restore(world);
    expect(report).toMatchObject({ outcome: "degraded", deviations: [{ member: "kubeadm on cp2" }] });
    expect((await world.change()).plan).toMatchObject({ stages: [] });
  });
});
