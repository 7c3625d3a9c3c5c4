/** Restrictions for a unit that runs quorate: those of a member, less what Node and ssh cannot work with. Pure. */
import { hardening } from "../host/unit.js";

export interface Needs {
  /** The only folders that it may write to. */
  readonly writable: readonly string[];
  /** Files that it reads, which a private /tmp must not hide. */
  readonly readable: readonly string[];
  readonly port: number;
  /** Some members are processes of this machine. */
  readonly hasLocalMembers: boolean;
}

/**
 * V8 compiles code at run time. ssh checks that root owns its configuration. Observations read /proc/meminfo. The IPC
 * objects of the account may be those of a person.
 */
const leftOut = /^(MemoryDenyWriteExecute|PrivateUsers|ProcSubset|RemoveIPC)=/;

/** Lines of the [Service] section. `systemd-analyze security` rates the unit at most 2.0. */
export function sandboxOf({ writable, readable, port, hasLocalMembers }: Needs): string[] {
  const lines = hardening(writable, readable).filter((line) => !leftOut.test(line));
  return [
    ...lines,
    ...(lines.includes("PrivateTmp=no") ? ["ReadWritePaths=/tmp /var/tmp"] : []),
    // Netlink lists the addresses of this machine.
    ...["RestrictAddressFamilies=AF_NETLINK", "LimitCORE=0"],
    ...(port < 1024 ? ["CapabilityBoundingSet=CAP_NET_BIND_SERVICE", "AmbientCapabilities=CAP_NET_BIND_SERVICE"] : []),
    // Members that it has restarted must outlive it, and root needs the capability to read the state of the others.
    ...(hasLocalMembers ? ["KillMode=process", "CapabilityBoundingSet=CAP_SYS_PTRACE", "SystemCallFilter=@chown"] : []),
  ];
}
