/** What a drill could leave on a host, as the host's own tools show it. */
import { expect } from "vitest";
import type { DrillReport } from "../../src/index.ts";
import type { Cluster } from "../harness/cluster.ts";
import type { LabHost } from "./host.ts";

/** Also in the networks of containers. */
const search = `for pid in 1 $(pgrep -x etcd); do nsenter --target $pid --net nft list tables | grep quorate; done
ps -C etcd -o stat=,pid= | grep ^T
pgrep -af 'drill/awai[t]'
systemctl list-units --all --no-legend | grep 'quorate drill'
:`;

export const tracesOn = async (hosts: readonly LabHost[]): Promise<string> =>
  (await Promise.all(hosts.map((host) => host.must(search)))).join("");

export const expectNoTraces = (hosts: readonly LabHost[]): Promise<void> =>
  expect.poll(() => tracesOn(hosts), { timeout: 120_000, interval: 500 }).toBe("");

/** @param stdout of `drill --json` */
export function eventsIn<T = DrillReport>(stdout: string, type = "drill"): T[] {
  const events = stdout.split("\n").flatMap((line) => (line === "" ? [] : [JSON.parse(line)]));
  return events.filter((event) => event.type === type);
}

export const nameOf = ({ fault, oneWay }: Pick<DrillReport, "fault" | "oneWay">): string =>
  oneWay ? `${fault} one way` : fault;

/** @returns each drill with its verdict, and with the findings that explain another one than "held" */
export const verdictsIn = (stdout: string): string[] =>
  eventsIn(stdout).map((one) =>
    [nameOf(one), one.verdict, ...one.findings.flatMap(({ examples }) => examples)].join(": "),
  );

export const allHeld: readonly string[] = [
  "transfer-leadership",
  "kill-follower",
  "kill-leader",
  "freeze-leader",
  "isolate-follower",
  "isolate-leader",
  "isolate-follower one way",
  "isolate-leader one way",
  "lose-data",
].map((name) => `${name}: held`);

/** The flags that let a drill run, with the name that quorate has given the cluster. */
export async function consentOf(cluster: Cluster): Promise<string[]> {
  const { cluster: name } = JSON.parse((await cluster.run("drills", "--json")).stdout) as { cluster: string };
  return ["--yes", "--name", name];
}
