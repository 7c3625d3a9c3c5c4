/**
 * The contract of places, on the pod of a StatefulSet, with a preStop hook.
 * @module-tag control-plane
 */
import { afterAll } from "vitest";
import { placeContract } from "../places/contract.ts";
import { launchIn, succeeds } from "../places/on-host.ts";
import { needClients } from "../recovery/real-clients.ts";
import { createPodsLab, type PodsLab } from "../harness/drivers/pods.ts";
import { volumePath } from "../harness/drivers/containers.ts";

needClients();

let pods: PodsLab;
afterAll(() => pods?.destroy());

placeContract(async () => {
  pods = await createPodsLab();
  const place = await pods.statefulSet("shop", { members: 1, preStop: ["etcdctl", "version"] });
  const settings = { name: "etcd-0", "initial-cluster-token": "shop", "election-timeout": "2000" };
  // The node has an etcd of its own.
  const hasVolume = `[ /proc/$pid/root${volumePath} -ef ${place.volumeOf("etcd-0")} ]`;
  const defined = [
    "get",
    "statefulset/etcd",
    "pod/etcd-0",
    "--output=jsonpath={.items[*].metadata.uid} {.items[*].spec}",
  ];
  return {
    target: { workload: { kube: "shop" } },
    found: { kind: "pod", name: "etcd-0", data: volumePath, settings },
    stopEffects: [{ kind: "hook" }],
    answers: { stop: "ask" },
    files: place.dataOf("etcd-0"),
    launch: launchIn(pods.lab, pods.env),
    etcdctl: (member, args, input) => place.etcdctl(member, args, input),
    runs: () => succeeds(pods.host, `for pid in $(pgrep -x etcd); do ${hasVolume} && exit; done; exit 1`),
    definition: async () => [await place.kubectl(defined), ...(await place.objects())].join("\n"),
  };
});
