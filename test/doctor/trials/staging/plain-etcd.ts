/** Local members that quorate did not create, as trials of space, peers, TLS and clients stage them. */
import { readFileSync } from "node:fs";
import { until } from "../../../lab/execute.ts";
import { realEtcd, type RealEtcd, type RealEtcdOptions } from "../../../support/real-etcd.ts";
import type { RealMember } from "../../../support/real-member.ts";
import type { Setting } from "../trial.ts";
import { httpText } from "./http-client.ts";

/** 3.4 writes plain text, as it does by default. */
export async function plainEtcd(
  { version, atEnd }: Setting,
  options: Omit<RealEtcdOptions, "version"> = {},
): Promise<RealEtcd> {
  const logger = version.startsWith("3.4.") ? ["--logger=capnslog"] : [];
  const etcd = await realEtcd({ version, tls: false, ...options, args: [...logger, ...(options.args ?? [])] });
  atEnd(() => etcd.remove());
  return etcd;
}

export function memberOf(etcd: RealEtcd, name: string): RealMember {
  const member = etcd.members.find((one) => one.name === name);
  if (member === undefined) throw new Error(`there is no member ${name}`);
  return member;
}

const loginOf = ({ authority, client }: RealEtcd): string[] =>
  authority && client ? ["--cacert", authority.caFile, "--cert", client.certFile, "--key", client.keyFile] : [];

/** None of these faults shows in a rate, so the two readings of the metrics are close together. */
export function endpointsOf(etcd: RealEtcd, members: readonly RealMember[] = etcd.members): string[] {
  return ["--endpoints", members.map(({ clientUrl }) => clientUrl).join(","), ...loginOf(etcd), "--sample", "1"];
}

/** A log of 3.4 has its peers' addresses, and not their names. */
export const namesFor = (...members: readonly RealMember[]): string[] =>
  members.flatMap(({ name, peerUrl }) => [name, new URL(peerUrl).host]);

export const logsOf = (...members: readonly RealMember[]): string[] => [
  "--logs",
  ...members.map(({ logFile }) => logFile),
];

/** Resolves when so many lines of the log match. */
export const untilLogged = ({ name, logFile }: RealMember, line: RegExp, count = 1): Promise<void> =>
  until(`${name} logs ${line}`, 60_000, () => {
    const lines = readFileSync(logFile, "utf8").split("\n");
    return lines.filter((one) => line.test(one)).length >= count;
  });

/** @returns the output @throws Error when etcdctl fails */
export async function mustCtl(etcd: RealEtcd, ...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await etcd.etcdctl(...args);
  if (code !== 0) throw new Error(`etcdctl ${args.join(" ")}: ${stderr}`);
  return stdout;
}

/** Whether each of these members accepts a write. */
export async function acceptWrites(etcd: RealEtcd, members: readonly RealMember[] = etcd.members): Promise<boolean> {
  for (const { clientUrl } of members) {
    const { code } = await etcd.etcdctl(`--endpoints=${clientUrl}`, "--command-timeout=2s", "put", "/probe", "1");
    if (code !== 0) return false;
  }
  return true;
}

/** Whether the member's own metrics show an active connection to every other, in each of three readings. */
export async function isConnected(etcd: RealEtcd, name: string): Promise<boolean> {
  for (let reading = 0; reading < 3; reading += 1) {
    const metrics = await httpText(`${memberOf(etcd, name).clientUrl}/metrics`, etcd.tls);
    if (metrics.match(/^etcd_network_active_peers\{.*\} 1$/gm)?.length !== etcd.members.length - 1) return false;
  }
  return true;
}
