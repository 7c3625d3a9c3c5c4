/** Where somebody types quorate's commands for a set-up, without a cluster file or a source of etcd. */
import { join } from "node:path";
import { plainOutput } from "../../support/plain-output.ts";
import type { Ended } from "../execute.ts";
import { project } from "../folders.ts";
import type { LabHost } from "../host.ts";
import { installQuorate } from "../operator-machine.ts";
import { said } from "../operator.ts";
import { quoted } from "../place.ts";
import { operatorPath, type SetUpCluster } from "./cluster.ts";

const timeout = 300_000;
/** On a host, it has the ID of the last quorate that was started there. */
export const pidFile = "/run/under-test.pid";
const installed = new WeakMap<LabHost, string>();

const assignments = (variables: object): string[] => Object.entries(variables).map((pair) => pair.join("="));

export class Shell {
  private readonly cluster: SetUpCluster;
  private readonly prompt: string;
  /** The flags that name the cluster. */
  private readonly flags: readonly string[];
  private readonly run: (args: readonly string[]) => Promise<Ended>;

  private constructor(
    cluster: SetUpCluster,
    prompt: string,
    flags: readonly string[],
    run: (args: readonly string[]) => Promise<Ended>,
  ) {
    this.cluster = cluster;
    this.prompt = prompt;
    this.flags = flags;
    this.run = run;
  }

  /** As root on the host of the member with this index. No flag names the cluster. */
  static async onHostOf(cluster: SetUpCluster, index: number): Promise<Shell> {
    const host = cluster.hostOf(cluster.memberAt(index));
    const command = installed.get(host) ?? (await installQuorate(host, { withEtcd: false }));
    installed.set(host, command);
    const env = quoted(["env", ...assignments({ HOME: "/root", ...plainOutput })]);
    return new Shell(cluster, `${host.name}#`, [], (args) =>
      host.exec(`cd /root && echo $$ > ${pidFile} && exec ${env} ${command} ${quoted(args)}`, { timeout }),
    );
  }

  /** On the operator's machine, with `--ssh` for each host. */
  static ofOperator(cluster: SetUpCluster): Shell {
    const { lab, operatorHome } = cluster;
    const own = { HOME: operatorHome, PATH: operatorPath, QUORATE_FIND: "off" };
    const env = ["env", "-i", ...assignments({ ...own, ...lab.env, ...plainOutput })];
    const flags = lab.hosts.flatMap(({ address }) => ["--ssh", `root@${address}`]);
    return new Shell(cluster, "operator$", flags, (args) =>
      lab.run([...env, process.execPath, join(project, "dist/cli/main.js"), ...args], { cwd: operatorHome, timeout }),
    );
  }

  async quorate(...words: readonly string[]): Promise<Ended> {
    const args = [...words, ...this.flags];
    const ended = await this.run(args);
    this.cluster.transcript.push(`${this.prompt} quorate ${args.join(" ")}\n${said(ended)}`);
    return ended;
  }
}
