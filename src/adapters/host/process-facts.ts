/** What a host tells of the processes of a program, and of their systemd units. */
import type { Secret } from "../../base/errors/secret.ts";

/** A running process, whatever started it. */
export interface ProcessFact {
  readonly pid: number;
  readonly user: string;
  readonly executable: string;
  /** Working directory; left out when it cannot be read. */
  readonly folder?: string;
  /** The process runs in a container or in its own root directory, so its paths are not those of the host. */
  readonly contained?: boolean;
  /** Its configuration file was changed after its start. */
  readonly hasNewerFile?: boolean;
  /** The first argument is the name of the program. */
  readonly arguments: readonly string[];
  /** Only the program's own variables, ETCD_…, and those of Go, such as GOMAXPROCS. */
  readonly environment: Readonly<Record<string, string>>;
  /** Path of its control group, such as /system.slice/etcd.service or /kubepods.slice/…. */
  readonly controlGroup: string;
  /** Name of the systemd service that the process belongs to, without .service. */
  readonly unit: string | undefined;
}

/** What etcd takes its flags from. */
export interface EtcdStart extends Pick<ProcessFact, "arguments" | "environment"> {
  /** Text of its configuration file; undefined when it has none, or the file cannot be read. */
  readonly configuration: string | undefined;
}

/** A file that systemd applies on top of a unit. It may hold a secret, such as the password of a proxy. */
export interface DropIn {
  readonly path: string;
  readonly text: Secret;
}

/** What decides how a member runs under systemd, besides the text of quorate's unit. */
export interface OwnStart {
  /** In the order in which systemd applies them. Read from the disk, so systemd may not have loaded them. */
  readonly dropIns: readonly DropIn[];
  /** The environment files of the drop-ins, by the path that they give. One that was not read in full has no entry. */
  readonly environmentFiles: Readonly<Record<string, Secret>>;
  /** The process, if it has QUORATE_CONFIG. Of its environment, only etcd's own variables. */
  readonly running?: { readonly arguments: readonly Secret[]; readonly environment: Readonly<Record<string, Secret>> };
}

/** A process that has a member's database open. */
export type DataUser = Pick<ProcessFact, "pid" | "controlGroup">;

/** A systemd service, with the settings that systemd has loaded. */
export interface UnitFact {
  /** The version that has loaded it. */
  readonly systemd?: number | undefined;
  /** Path of the unit file. */
  readonly path: string;
  readonly dropIns: readonly string[];
  readonly enabled: boolean;
  readonly user: string;
  /** "" for the user's default group. */
  readonly group: string;
  /** LimitNOFILE; undefined when there is none. */
  readonly openFiles: number | undefined;
  /** MemoryMax, bytes; undefined when there is none. */
  readonly memoryMax: number | undefined;
  /** Type=, such as "notify". */
  readonly type: string;
  /** Restart=, such as "on-failure". */
  readonly restart: string;
  /** StandardOutput=, such as "journal" or "append:/var/log/etcd.log". */
  readonly output: string;
}
