/** Terminals in a lab, for somebody who has no cluster file. */
import { join } from "node:path";
import { project } from "../../lab/folders.ts";
import type { LabHost } from "../../lab/host.ts";
import type { Lab } from "../../lab/lab.ts";
import { installQuorate } from "../../lab/operator-machine.ts";
import { quoted } from "./containers.ts";
import { plainOutput } from "../../support/plain-output.ts";
import type { Terminal } from "../place.ts";

/** The PATH of the operator's commands. */
export const operatorPath = "/usr/bin:/bin";
/** On a host, it has the ID of the last quorate that was started there. */
export const pidFile = "/run/under-test.pid";

const timeout = 500_000;
const installed = new WeakMap<LabHost, Promise<string>>();

const assignments = (variables: object): string[] => Object.entries(variables).map((pair) => pair.join("="));

/**
 * As root on a member's host. No flag names the cluster.
 * @param version of an etcd that is put on the PATH; by default none
 */
export async function onHost(host: LabHost, version?: string): Promise<Terminal> {
  const install = () => installQuorate(host, { withEtcd: version !== undefined, version });
  const command = await installed.getOrInsertComputed(host, install);
  const path = version === undefined ? "" : `PATH=$PATH:/opt/quorate/${version}`;
  return {
    words: [],
    quorate(args, options = {}) {
      const env = quoted(assignments({ HOME: "/root", ...plainOutput, ...options.env }));
      const script = `cd /root && echo $$ > ${pidFile} && exec env ${path} ${env} ${command} ${quoted(args)}`;
      return host.exec(script, { timeout: options.timeout ?? timeout });
    },
  };
}

/** On the operator's machine, with `--ssh` for each host, and without a source of etcd. */
export function overSsh(lab: Lab, home: string): Terminal {
  const own = { HOME: home, PATH: operatorPath, QUORATE_FIND: "off", ...lab.env, ...plainOutput };
  return {
    words: lab.hosts.flatMap(({ address }) => ["--ssh", `root@${address}`]),
    quorate(args, options = {}) {
      const env = ["env", "-i", ...assignments({ ...own, ...options.env })];
      const argv = [...env, process.execPath, join(project, "dist/cli/main.js"), ...args];
      return lab.run(argv, { cwd: home, timeout: options.timeout ?? timeout });
    },
  };
}
