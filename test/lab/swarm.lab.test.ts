/** A stack of Swarm on one host, in an overlay network to which that host has no route. etcdctl judges. */
import { afterAll, describe, expect, test as testAlone } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { testOn } from "../harness/fixture.ts";
import { setAsideOf } from "../harness/judge.ts";
import { said } from "../support/ended.ts";
import { createDockerLab, swarmImage } from "../harness/drivers/docker.ts";
import { slowlyUntil } from "../harness/drivers/containers.ts";

needClients();
const site = await createDockerLab();
afterAll(() => site.destroy());
const { host } = site;

const quorate =
  "env COLUMNS=10000 HOME=/root PATH=/opt/quorate/3.5.30:/usr/bin /opt/quorate/node /opt/quorate/dist/cli/main.js";

const running = async (): Promise<string[]> =>
  (await host.must("docker ps --filter label=com.docker.swarm.task.id --format '{{.Names}}'"))
    .trim()
    .split("\n")
    .sort();

describe("one service for each member", () => {
  const test = testOn(() => site.stack("etcd"));

  test("it is found under the name of its stack, of a service and of a task, and leaves no helper", async ({
    cluster,
    place,
  }) => {
    for (const name of ["etcd", "etcd_etcd-1", (await running())[2]!]) {
      const ended = await place.quorate(["status", "--container", name]);
      expect(said(ended)).toContain("Swarm stack etcd");
      expect(ended.stdout).toContain("3 of 3 voters serve");
    }
    expect(await cluster.findings()).toEqual([]);
    expect(await place.objects()).toEqual(cluster.objects);
  });

  test("a backup is restored after Swarm has replaced every task", async ({ cluster, place }) => {
    await cluster.must("backup");
    await place.putKeys(3, "later");
    const before = await running();
    await place.reapply();
    expect((await running()).filter((name) => before.includes(name))).toEqual([]);
    await cluster.expectWhole(await cluster.must("restore", "--yes"));
  });

  test("`doctor --fix` repairs a member whose tasks Swarm keeps replacing", async ({ cluster, place }) => {
    await place.damageDatabase("etcd-2");
    const ended = await cluster.fix();
    await cluster.expectRepaired(ended);
    expect(setAsideOf(place, "etcd-2")).not.toEqual([]);
  });

  test("a rollback after the repair does not return to its stop", async () => {
    const previous = await host.must("docker service inspect --format '{{json .PreviousSpec}}' etcd_etcd-2");
    expect(previous).toContain("etcd-2");
    expect(previous).not.toContain("stopped-by-quorate");
  });

  test("a recovery that is killed while a service is stopped is finished by the next one", async ({
    cluster,
    place,
  }) => {
    await place.loseQuorum();
    const held =
      "docker service inspect --format '{{json .Spec}}' $(docker service ls -q) | grep -q stopped-by-quorate";
    const run = `${quorate} recover --container etcd --yes --name etcd`;
    await host.must(
      `${run} >/root/killed.txt 2>&1 & until ${held}; do kill -0 $! || exit; sleep 0.2; done; kill -KILL $!`,
    );
    expect((await host.exec(held)).code).toBe(0);
    const ended = await cluster.must("recover", "--yes", "--name", "etcd");
    const helpers = "docker ps --all --quiet --filter label=quorate=helper";
    await slowlyUntil("the helpers of the killed runs to end", async () => (await host.must(helpers)) === "");
    await cluster.expectWhole(ended);
  });

  test("a member whose containers are not found is asked through another, and a restore needs its host", async ({
    cluster,
    place,
  }) => {
    // Its containers pass for those of kubelet, so that it is as unknown here as a task on another node.
    await host.must("docker service update --quiet --container-label-add io.kubernetes.pod.name=x etcd_etcd-2");
    await place.untilServing();
    expect((await cluster.must("status")).stdout).toContain("3 of 3 voters serve");
    await cluster.must("backup");
    const before = await running();
    expect(said(await cluster.run("restore", "--yes"))).toContain("E_NEEDS_HOSTS");
    expect(await running()).toEqual(before);
    await host.must("docker service update --quiet --container-label-rm io.kubernetes.pod.name etcd_etcd-2");
    await place.untilServing();
  });

  test("a stop that would not work is refused before any change, and the advised step lets it work", async ({
    cluster,
  }) => {
    await host.must("docker service update --detach --update-order start-first etcd_etcd-1");
    const before = await running();
    const refused = await cluster.run("rebuild", "etcd-1", "--force", "--yes");
    expect(said(refused)).toContain("E_STOP_EFFECT");
    expect(await running()).toEqual(before);
    await host.must(/`(docker [^`]+)`/.exec(said(refused))![1]!);
    await cluster.expectWhole(await cluster.must("rebuild", "etcd-1", "--force", "--yes"));
  });
});

describe("certificates in the secrets of Swarm", () => {
  const test = testOn(() => site.stack("secure", { tls: true }));

  test("they are read from a task that runs, also for the repair of the first member", async ({ cluster, place }) => {
    await cluster.must("backup");
    await place.damageDatabase("etcd-0");
    await cluster.expectWhole(await cluster.must("recover", "--yes"));
  });
});

testAlone("a service with three replicas is not restored, and the printed steps restore it", async () => {
  const slot = "kv-{{.Task.Slot}}";
  const cluster = [1, 2, 3].map((index) => `kv-${index}=http://kv-${index}:2380`).join(",");
  await host.must(`docker service create --quiet --no-resolve-image --name kv --replicas 3 --endpoint-mode dnsrr \\
    --network overlay --hostname '${slot}' --mount 'type=volume,src=${slot},dst=/data' --env 'ETCD_NAME=${slot}' \\
    --env 'ETCD_ADVERTISE_CLIENT_URLS=http://${slot}:2379' --env 'ETCD_INITIAL_ADVERTISE_PEER_URLS=http://${slot}:2380' \\
    ${swarmImage("3.5.30")} etcd --data-dir /data --initial-cluster ${cluster} \\
    --listen-client-urls http://0.0.0.0:2379 --listen-peer-urls http://0.0.0.0:2380`);
  await host.must("docker tag busybox:1.37 busybox");
  const shell = (line: string): string => line.replace(/^quorate /, `${quorate} `);
  async function etcdctl(index: number, args: string): Promise<string> {
    const line = `docker exec $(docker ps --quiet --filter name=kv.${index}.) etcdctl ${args}`;
    await slowlyUntil(`kv-${index} to serve`, async () => (await host.exec(line)).code === 0);
    return host.must(line);
  }
  await etcdctl(1, "put kept 1");
  await host.must(shell("quorate backup --container kv"));
  await etcdctl(1, "put later 2");
  const before = await running();
  const refusal = said(await host.exec(shell("quorate restore --container kv --yes")));
  expect(refusal).toContain("E_DATA_ELSEWHERE");
  expect(await running()).toEqual(before);
  const [, steps = ""] = refusal.split("if you want to restore a backup");
  for (const [, command = ""] of steps.matchAll(/`([^`]+)`/g)) {
    const hasEnded = async (): Promise<boolean> => !(await host.must(command)).includes("Running");
    await (command.startsWith("docker service ps") ? slowlyUntil("the stop", hasEnded) : host.must(shell(command)));
  }
  for (const index of [1, 2, 3]) expect(await etcdctl(index, "get --prefix ''")).toBe("kept\n1\n");
});
