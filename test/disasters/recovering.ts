/** What the disasters of `quorate recover` share. */
import { expect } from "vitest";
import type { Cluster } from "../harness/cluster.ts";
import type { OwnUnits } from "../harness/drivers/own-units.ts";
import type { LabHost } from "../lab/host.ts";
import { said } from "../support/ended.ts";
import { diagnosisIn, type PrintedDiagnosis } from "../recovery/output.ts";

export const hostsOf = ({ place: { lab } }: Cluster<OwnUnits>): [LabHost, LabHost, LabHost] => [
  lab.host("etcd-host0"),
  lab.host("etcd-host1"),
  lab.host("etcd-host2"),
];

export const recover = ["recover", "--yes", "--name", "lab", "--bump-revision", "1000"];

export const gone = (...hosts: readonly LabHost[]): string[] => hosts.flatMap(({ name }) => ["--gone", name]);

export const diagnosisOf = async (
  { place: { operator } }: Cluster<OwnUnits>,
  ...args: readonly string[]
): Promise<PrintedDiagnosis> =>
  diagnosisIn((await operator.quorate(["recover", "--dry-run", "--json", ...args])).stdout);

/** Run `quorate ARGS`, which must end as a partial success. @returns its output on one line */
export async function inPart({ place: { operator } }: Cluster<OwnUnits>, ...args: readonly string[]): Promise<string> {
  const ended = await operator.quorate(args);
  expect(ended.code, said(ended)).toBe(3);
  return said(ended).replaceAll(/\s+/g, " ");
}

/** Stop etcd, run the script in the folder `member` of its data, and let systemd try to start it again. */
export async function damage(host: LabHost, script: string): Promise<void> {
  await host.must(`systemctl stop etcd && cd /var/lib/etcd/member && ${script} && systemctl start --no-block etcd`);
}

export async function forbidForwarding(host: LabHost): Promise<void> {
  await host.must("sed -i '1i AllowTcpForwarding no' /etc/ssh/sshd_config && systemctl restart ssh");
}
