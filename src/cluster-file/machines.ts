/** Members that were found on this machine, or on hosts that were named. No file describes them. Types only. */
import type { MachinePlace } from "./place.ts";
import type { OwnersStart } from "./start-script.ts";
import type { FoundTrust, ListenerFiles } from "./workload.ts";

/** What names the hosts. */
export interface HostsRequest {
  /** HOST, USER@HOST or USER@HOST:PORT, as for ssh. */
  readonly ssh: readonly string[];
  /** The systemd unit that runs etcd. Default: whatever runs it. */
  readonly unit?: string | undefined;
  /** How to become root. Default: none for the login root, and otherwise sudo. */
  readonly become?: "none" | "sudo" | "sudo-password" | undefined;
}

export interface Machines {
  /** In a sentence, such as "the unit etcd on 3 hosts". */
  readonly title: string;
  /** Absent for this machine. */
  readonly request?: HostsRequest | undefined;
  readonly members: readonly [MachineMember, ...MachineMember[]];
  /** What the members have for clients, and for each other. A `Login` with files wins over the former. */
  readonly clientTrust?: FoundTrust | undefined;
  readonly peerTrust?: FoundTrust | undefined;
}

export interface MemberAddresses {
  /** Its --name. */
  readonly name: string;
  readonly clientUrl: string;
  readonly peerUrl: string;
}

export interface MachineMember extends MemberAddresses {
  readonly place: MachinePlace;
  /** The ID of the platform that has its definition. */
  readonly platform: string;
  /** What runs it, in a sentence, such as "the unit etcd". */
  readonly title: string;
  /** Without .service. */
  readonly unit?: string | undefined;
  /** Its host was named for ssh, and is the machine on which quorate runs. */
  readonly isOnThisMachine?: boolean | undefined;
  /** The IP addresses of its machine. */
  readonly addresses?: readonly string[] | undefined;
  /** Its machine reaches the client port at this loopback address. The host in `clientUrl` then only names the machine. */
  readonly loopback?: string | undefined;
  readonly clientFiles?: ListenerFiles | undefined;
  readonly manifest?: string | undefined;
  /** As for a member in a container. */
  readonly ownersStart?: (() => OwnersStart) | undefined;
  /** Its settings are known only from its running process. */
  readonly needsProcess?: true;
  /** Paths on its machine. */
  readonly data: string;
  readonly walDir: string | undefined;
  /** quorate's own directory there, with the lock and the records of repairs. */
  readonly state: string;
  /** Who must own its data. */
  readonly user: string;
  readonly group: string;
}
