/** The driver for three processes on this machine, which `quorate up` has started from a cluster file. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { execute } from "../../lab/execute.ts";
import { BrokenCluster } from "../../recovery/broken-cluster.ts";
import { etcdFolder } from "../../support/etcd-binaries.ts";
import { clientOptions } from "../../workload/child.ts";
import type { Driver } from "../place.ts";

export interface Processes extends Driver {
  /** The operator's folder, and the members' processes. */
  readonly local: BrokenCluster;
}

/** Members that are down stay down, since no supervisor starts them. */
export async function processes(version = "3.5.30"): Promise<Processes> {
  const local = new BrokenCluster(version);
  await local.start();
  const members = ["etcd-0", "etcd-1", "etcd-2"];
  const { endpoints, files } = clientOptions(await local.etcdctlVariables());
  const login = [`--cacert=${files?.ca}`, `--cert=${files?.cert}`, `--key=${files?.key}`];
  const etcdctl = [join(etcdFolder(version), "etcdctl"), ...login, "--dial-timeout=5s", "--command-timeout=15s"];
  return {
    local,
    members,
    words: [],
    quorate: (args) => local.quorate(...args),
    etcdctl: (member, args, input = "") =>
      execute([...etcdctl, `--endpoints=${endpoints[members.indexOf(member)]}`, ...args], { input }),
    dataOf: (member) => local.dataOf(member),
    whileDown: (down, work) => local.whileDown(down, work),
    objects: async () => (await readFile(join(local.folder, "cluster.yaml"), "utf8")).split("\n"),
    remove: () => local.leave(),
  };
}
