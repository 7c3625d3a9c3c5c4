/** The contract of places, on a container of Docker with `--restart always`. */
import { afterAll, expect, test } from "vitest";
import { placeContract } from "../places/contract.ts";
import { launchIn, succeeds, version } from "../places/on-host.ts";
import type { Target } from "../places/run.ts";
import { needClients } from "../recovery/real-clients.ts";
import { createDockerLab, type DockerLab } from "../harness/drivers/docker.ts";
import { etcdImage } from "./images.ts";
import { volumePath } from "../harness/drivers/containers.ts";

needClients();

let docker: DockerLab;
afterAll(() => docker?.destroy());

const targetOf = (name: string): Target => ({ workload: { container: [`root@${docker.host.address}/${name}`] } });

const contract = placeContract(async () => {
  docker = await createDockerLab();
  const { lab, host } = docker;
  const place = await docker.run("store");
  const inspect = "docker inspect --format '{{.Id}} {{json .Config}} {{json .HostConfig}}' store";
  const settings = { "initial-cluster-token": "store", "election-timeout": "2000" };
  return {
    target: targetOf("store"),
    found: { kind: "engine", name: "etcd-0", data: volumePath, settings },
    stopEffects: [],
    files: place.dataOf("etcd-0"),
    launch: launchIn(lab),
    etcdctl: (member, args, input) => place.etcdctl(member, args, input),
    runs: () => succeeds(host, "pgrep -x etcd"),
    definition: async () => [await host.must(inspect), ...(await place.objects())].join("\n"),
  };
});

test("it says that a stop would delete a container with --rm", async () => {
  const command = `${etcdImage(version).name} /usr/local/bin/etcd --data-dir ${volumePath}`;
  await docker.host.must(`docker run --detach --rm --name brief --volume brief:${volumePath} ${command}`);
  const { stopEffects } = await contract.inRun((run) => run.observe(), targetOf("brief"));
  expect(stopEffects).toEqual([{ kind: "removal" }]);
});
