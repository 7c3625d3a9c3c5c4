/** A way in which other people run three members on three hosts. */
import type { TutorialFiles } from "../by-hand.ts";
import type { LabHost } from "../host.ts";
import type { Lab } from "../lab.ts";

/** Scripts for a member's host, by which its owner handles it. */
export interface Supervisor {
  readonly stop: string;
  /** It does not wait for a quorum. */
  readonly start: string;
  /** Starts a stopped member from the owner's files as they are now. */
  readonly startEdited: string;
  /** Succeeds once etcd has exited since `start`. */
  readonly hasCrashed: string;
  /** Prints what defines the member, apart from files: a name, a space and a value on each line. */
  readonly definition: string;
  /** Prints the end of etcd's output. */
  readonly output: string;
}

export interface SetUp {
  readonly version: string;
  /** Clients and peers need a certificate. Each host has its own, which names no other host. */
  readonly tls: boolean;
  /** Where etcd runs in containers. */
  readonly engine?: "docker" | "podman";
  /** In the order of the hosts. */
  readonly members: readonly string[];
  /** On the host. */
  readonly dataDirectory: string;
  /** What the owner has put outside of /etc. */
  readonly files: readonly string[];
  readonly supervisor: Supervisor;
  /** A script that sets one of etcd's flags where the owner keeps them. */
  edit(flag: string, value: string): string;
  /** Installs and starts the members. */
  build(lab: Lab, certificatesOf: (host: LabHost) => TutorialFiles): Promise<void>;
}

/** Small, so that a few writes reach it. */
export const quotaBytes: number = 8 << 20;

export const unit = (name: string): Supervisor => ({
  stop: `systemctl stop ${name}`,
  start: `systemctl start --no-block ${name}`,
  startEdited: `systemctl daemon-reload && systemctl start --no-block ${name}`,
  hasCrashed: `systemctl show -p SubState,NRestarts ${name} | grep -qE '=(failed|auto-restart|[1-9])'`,
  definition: `systemctl show -p FragmentPath,DropInPaths,UnitFileState,Restart,ActiveState ${name} | sed 's/=/ /'`,
  output: `journalctl --no-pager --lines 15 --unit ${name}`,
});

/** For a file of variables, in which the last line counts. */
export const addVariable =
  (file: string): SetUp["edit"] =>
  (flag, value) =>
    `echo ETCD_${flag.toUpperCase().replaceAll("-", "_")}=${value} >>${file}`;

/** For a command line, on which the last flag counts. */
export const addFlag =
  (file: string): SetUp["edit"] =>
  (flag, value) =>
    `sed -i 's/--data-dir/--${flag}=${value} &/' ${file}`;
