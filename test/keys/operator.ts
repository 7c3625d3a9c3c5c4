/** Commands on one real etcd without a cluster file, and what etcdctl then reads. */
import { expect } from "vitest";
import { quorate } from "../cli/memory-terminal.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import type { RealEtcd } from "../support/real-etcd.ts";

/** @returns all output, with single spaces */
export async function ends(etcd: RealEtcd, expected: number, line: string): Promise<string> {
  const env = {
    HOME: etcd.folder,
    PATH: `${etcdFolder(etcd.version)}:/usr/bin:/bin`,
    ETCDCTL_ENDPOINTS: etcd.members[0]?.clientUrl ?? "",
  };
  const { code, out, err } = await quorate(line.split(" "), { cwd: etcd.folder, env });
  expect(code, out + err).toBe(expected);
  return (out + err).replaceAll(/\s+/g, " ");
}

/** @returns the output of the last line, with single spaces */
export async function etcdctl(etcd: RealEtcd, ...lines: readonly string[]): Promise<string> {
  let output = "";
  for (const line of lines) {
    const { code, stdout, stderr } = await etcd.etcdctl(...line.split(" "));
    expect(code, stderr).toBe(0);
    output = stdout;
  }
  return output.trim().replaceAll(/\s+/g, " ");
}
