import type { LabHost } from "./host.ts";

/** Paths that etcd, sshd and systemd write to on their own. */
const excluded = [
  "/proc",
  "/sys",
  "/dev",
  "/run",
  "/tmp",
  "/var/tmp",
  "/var/log",
  "/var/lib/systemd",
  "/var/cache",
  "/root/.bash_history",
];

/**
 * Every file of a host with its time of change, mode and owner, as `find` prints them: two equal snapshots mean that
 * nothing was written, replaced or touched in between. etcd's data is left out, because etcd changes it all the time.
 */
export async function snapshot(host: LabHost): Promise<string> {
  const prune = [...excluded, "/var/lib/etcd/member"].map((path) => `-path ${path}`).join(" -o ");
  return await host.must(`find / -xdev \\( ${prune} \\) -prune -o -printf '%p %T@ %C@ %m %U:%G %s\\n' | sort`);
}
