/** The driver for three processes on this machine, which `quorate up` has started from a cluster file. */
import { readFile } from "node:fs/promises";
import { execute } from "../../lab/execute.ts";
import { clientOptions } from "../../workload/child.ts";
import type { Driver } from "../place.ts";
import { LocalCluster } from "../local/cluster.ts";
import type { Ended } from "../../support/ended.ts";

export interface Processes extends Driver {
  /** The operator's folder, and the members' processes. */
  readonly local: LocalCluster;
}

/** Members that are down stay down, since no supervisor starts them. */
export async function processes(version = "3.5.30"): Promise<Processes> {
  const local = new LocalCluster(version);
  await local.start();
  const { names: members } = local;
  const { endpoints } = clientOptions(await local.etcdctlVariables());
  async function etcdctl(member: string, args: readonly string[], input = ""): Promise<Ended> {
    const variables = {
      ENDPOINTS: endpoints[members.indexOf(member)] ?? "",
      DIAL_TIMEOUT: "5s",
      COMMAND_TIMEOUT: "15s",
    };
    return execute(await local.etcdctlWords(args, variables), { input });
  }
  return {
    ...{ local, members, etcdctl, words: [] },
    quorate: (args) => local.quorate(...args),
    dataOf: (member) => local.dataOf(member),
    whileDown: (down, work) => local.whileDown(down, work),
    objects: async () => (await readFile(local.file, "utf8")).split("\n"),
    remove: () => local.leave(),
  };
}
