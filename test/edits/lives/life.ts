/** A life is one cluster on hosts, and a sequence of operations, some of which meet a fault. */

/** One of the three places in the cluster file. A successor takes the place of the member that it follows. */
export type Seat = 0 | 1 | 2;

export const seats: readonly Seat[] = [0, 1, 2];

/** How two members are lost before a recovery. Hosts that are off or read-only stay so, and get successors. */
export const losses = ["emptied", "off", "read-only"] as const;

export const colleaguesCommands = ["up", "restore", "certs renew --force"] as const;

export type Operation =
  /** An edit that the file has already is taken back. */
  | { readonly kind: "edit"; readonly edit: string }
  | { readonly kind: "successor"; readonly seat: Seat; readonly name: "same" | "new" }
  | { readonly kind: "data" | "wal"; readonly of: Seat | "all" }
  | { readonly kind: "recover"; readonly survivor: Seat; readonly loss: (typeof losses)[number] }
  /** `lasting` names the last restore, recovery, change of the CA or revocation, if there has been one. */
  | { readonly kind: "undo"; readonly run: "last" | "lasting" }
  | { readonly kind: "stop-member"; readonly seat: Seat }
  /** The second operator has the present cluster file, and the records from the start or from their last turn. */
  | { readonly kind: "colleague"; readonly command: (typeof colleaguesCommands)[number] }
  | { readonly kind: "user" | "backup" | "restore" | "rotate-ca" | "issue" | "revoke" | "stop" };

/** `low` leaves 440 MiB free, and `full` nothing. A disk that is `hung` is frozen. */
export const diskFaults = ["full", "low", "read-only", "hung"] as const;

export const handEdits = ["unit", "drop-in", "stopped", "certificate"] as const;

/** A number is the share of the command's steps that have begun. */
export type Timing = "before" | number;

export interface DiskFault {
  readonly kind: (typeof diskFaults)[number];
  readonly seat: Seat;
  readonly when: Timing;
  /** `data` is the disk on which the cluster file wants the member's data, which may be the root disk. */
  readonly disk: "root" | "data";
  readonly stays: "until-named" | "for-good";
}

export type HostFault =
  | DiskFault
  | { readonly kind: "slow" | "reboot"; readonly seat: Seat; readonly when: Timing }
  | { readonly kind: "hand"; readonly seat: Seat; readonly when: Timing; readonly edit: (typeof handEdits)[number] };

/** After the kill the file gets another edit, or with `back` becomes what it was before the operation. */
export type Fault = HostFault | { readonly kind: "kill"; readonly when: number; readonly edit: string };

export interface Turn {
  readonly operation: Operation;
  /** Of a stop and the `up` after it, the fault meets `up`. */
  readonly fault?: Fault;
}

export interface Life {
  readonly id: string;
  /** Where the members have their data at first. */
  readonly data: "root-disk" | "own-disk";
  /** As a cluster of a release before 0.5.0. The others have authentication, as `init` writes it. */
  readonly lacksAuth?: true;
  /** Its hosts run Debian 13, with systemd 257. */
  readonly hasDebian13?: boolean;
  readonly turns: readonly Turn[];
  /** How many attempts in a row the writer may lose to restarts and elections; by default three. */
  readonly toleratedFailures?: number;
}

function describeOperation(operation: Operation): string {
  const words = Object.values(operation).map((value) => (typeof value === "number" ? `#${value}` : value));
  return words.join(" ");
}

function describeFault(fault: Fault): string {
  const when = fault.when === "before" ? "before" : `at ${Math.round(fault.when * 100)}%`;
  if (fault.kind === "kill") return `kill ${when}, then ${fault.edit}`;
  const details = "disk" in fault ? [`${fault.disk} disk`, fault.stays] : "edit" in fault ? [fault.edit] : [];
  return [`#${fault.seat} ${fault.kind} ${when}`, ...details].join(", ");
}

export const describeTurn = ({ operation, fault }: Turn): string =>
  fault === undefined ? describeOperation(operation) : `${describeOperation(operation)} (${describeFault(fault)})`;

export const describeLife = ({ data, lacksAuth, hasDebian13, turns }: Life): string =>
  `${data}${lacksAuth ? ", no authentication" : ""}${hasDebian13 ? ", Debian 13" : ""}: ${turns.map(describeTurn).join("; ")}`;
