/** Restrictions for a unit that runs quorate: those of a member, less what Node and ssh cannot work with. Pure. */
import { hardening, unitPath } from "../host/places/systemd/unit.ts";

export interface Needs {
  /** The only folders that it may write to. */
  readonly writable: readonly string[];
  /** Folders that it reads, which a private /tmp must not hide. */
  readonly readable: readonly string[];
  /** Directories of its PATH, which need not exist. */
  readonly programs?: readonly string[];
  readonly port: number;
  /** Some members are processes of this machine. */
  readonly hasLocalMembers: boolean;
}

/**
 * V8 compiles code at run time. The IPC objects of the account may be those of a person. /tmp is always private here.
 */
const leftOut = /^(MemoryDenyWriteExecute|RemoveIPC|PrivateTmp)=/;

export const isTemporary = (path: string): boolean => /^\/(var\/)?tmp\//.test(path);

/** Lines of the [Service] section. `systemd-analyze security` rates the unit at most 2.0. */
export function sandboxOf({ writable, readable, programs = [], port, hasLocalMembers }: Needs): string[] {
  const bound = (setting: string, paths: readonly string[]): string[] =>
    [...new Set(paths)].filter(isTemporary).map((path) => `${setting}=${unitPath(path)}`);
  return [
    // ssh checks that root owns its configuration, which a user namespace may hide.
    ...hardening(writable, [], { privateUsers: false }).filter((line) => !leftOut.test(line)),
    ...["PrivateTmp=yes", ...bound("BindPaths", writable)],
    ...bound(
      "BindReadOnlyPaths",
      readable.filter((path) => !writable.includes(path)),
    ),
    ...programs.filter(isTemporary).map((path) => `BindReadOnlyPaths=${unitPath(`-${path}`)}`),
    // Netlink lists the addresses of this machine.
    ...["RestrictAddressFamilies=AF_NETLINK", "LimitCORE=0"],
    ...(port < 1024 ? ["CapabilityBoundingSet=CAP_NET_BIND_SERVICE", "AmbientCapabilities=CAP_NET_BIND_SERVICE"] : []),
    ...(hasLocalMembers ? forLocalMembers : []),
  ];
}

const forLocalMembers = [
  // Members that it has restarted must outlive it.
  "KillMode=process",
  // Without this, root cannot read the state of members that were started outside of the unit.
  "CapabilityBoundingSet=CAP_SYS_PTRACE",
  // Their files belong to the account already, so root's chown may report success without being carried out.
  "SystemCallFilter=~@chown:0",
];
