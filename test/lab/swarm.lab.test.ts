/** A stack of Swarm on one host, in an overlay network to which that host has no route. etcdctl judges. */
import { afterAll, describe, expect, test } from "vitest";
import { needClients } from "../recovery/real-clients.js";
import { said, Scene } from "./anywhere.js";
import { createDockerLab } from "./by-docker.js";
import { slowlyUntil } from "./place.js";

needClients();
const site = await createDockerLab();
afterAll(() => site.destroy());
const { host } = site;

const running = async (): Promise<string[]> =>
  (await host.must("docker ps --filter label=com.docker.swarm.task.id --format '{{.Names}}'"))
    .trim()
    .split("\n")
    .sort();

describe("one service for each member", () => {
  const scene = new Scene(
    () => site.stack("etcd"),
    ({ name }) => name,
  );

  test("it is found under the name of its stack, of a service and of a task, and leaves no helper", async () => {
    for (const name of ["etcd", "etcd_etcd-1", (await running())[2]!]) {
      const ended = await scene.place.quorate(["status", "--container", name]);
      expect(said(ended)).toContain("Swarm stack etcd");
      expect(ended.stdout).toContain("3 of 3 voters serve");
    }
    expect(await scene.faults()).toEqual([]);
    expect(await scene.place.objects()).toEqual(scene.objects);
  });

  test("a backup is restored after Swarm has replaced every task", async () => {
    await scene.must("backup");
    await scene.place.putKeys(3, "later");
    const before = await running();
    await scene.place.reapply();
    expect((await running()).filter((name) => before.includes(name))).toEqual([]);
    await scene.expectWhole(await scene.must("restore", "--yes"));
  });

  test("`doctor --fix` repairs a member whose tasks Swarm keeps replacing", async () => {
    await scene.place.damageDatabase("etcd-2");
    const ended = await scene.fix();
    await scene.expectWhole(ended);
    expect(ended.code, said(ended)).toBe(0);
    expect(await scene.setAsideOn("etcd-2")).not.toBe("");
  });

  test("a rollback after the repair does not return to its stop", async () => {
    const previous = await host.must("docker service inspect --format '{{json .PreviousSpec}}' etcd_etcd-2");
    expect(previous).toContain("etcd-2");
    expect(previous).not.toContain("stopped-by-quorate");
  });

  test("a recovery that is killed while a service is stopped is finished by the next one", async () => {
    await scene.place.loseQuorum();
    const held = "docker service inspect --format '{{json .Spec}}' $(docker service ls --quiet)";
    const recover = ["--yes", "--name", "etcd"];
    for (let boundary = 1; !(await host.must(held)).includes("stopped-by-quorate"); boundary++) {
      const killed = await scene.killed(boundary, "recover", ...recover);
      expect(killed.code, said(killed)).toBe(255);
    }
    const ended = await scene.place.asOperator(["recover", ...scene.place.operatorWords, ...recover]);
    expect(ended.code, said(ended)).toBe(0);
    const helpers = "docker ps --all --quiet --filter label=quorate=helper";
    await slowlyUntil("the helpers of the killed runs to end", async () => (await host.must(helpers)) === "");
    await scene.expectWhole(ended);
  });

  test("a stop that would not work is refused before any change, and the advised step lets it work", async () => {
    await host.must("docker service update --detach --update-order start-first etcd_etcd-1");
    const before = await running();
    const refused = await scene.run("rebuild", "etcd-1", "--yes", "--json");
    const { error } = JSON.parse(refused.stdout);
    expect(error.code, said(refused)).toBe("E_STOP_EFFECT");
    expect(await running()).toEqual(before);
    await host.must(/`(docker [^`]+)`/.exec(error.next)![1]!);
    await scene.expectWhole(await scene.must("rebuild", "etcd-1", "--yes"));
  });
});
