/** Members on the lab's hosts, as places of the catalogue of faults. A member is given by its host. */
import { join } from "node:path";
import type { WithFiles } from "../harness/place.ts";
import type { LabHost } from "./host.ts";

/** Where this process finds a path of the host, also below the host's own mounts. It must have no absolute link. */
export const seenFromHere = (host: LabHost, path: string): string =>
  join(host.isUp ? `/proc/${host.init}/root` : host.root, path);

const dataOf = (host: LabHost): string => seenFromHere(host, "/var/lib/etcd");

const onPowered = (hosts: readonly LabHost[], script: string): Promise<string[]> =>
  Promise.all(hosts.filter(({ isUp }) => isUp).map((host) => host.must(script)));

/** The unit `etcd`, as quorate writes it. It is killed, and stays down. */
export const ourUnits: WithFiles<LabHost> = {
  dataOf,
  async whileDown(hosts, work) {
    await onPowered(hosts, "systemctl kill -s KILL etcd; systemctl stop etcd; ! systemctl is-active -q etcd");
    work();
  },
};

/** kubeadm's static pods. etcd is paused during the work and then killed, so that kubelet starts it again. */
export const staticPods: WithFiles<LabHost> = {
  dataOf,
  async whileDown(nodes, work) {
    const powered = nodes.filter(({ isUp }) => isUp);
    const pids = await onPowered(powered, 'pid=$(pgrep -x etcd) && kill -STOP "$pid" && echo "$pid"');
    work();
    await Promise.all(powered.map((node, index) => node.must(`kill -KILL ${pids[index]}`)));
  },
};
