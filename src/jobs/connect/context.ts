/** What every job gets: the cluster file, and the outside things, which are open only while the job needs them. */
import type { Connection } from "../../cluster-file/connection.ts";
import type { UserLogin } from "../../cluster-file/login.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { StoreOptions } from "../../data/backup/store.ts";
import type { QuorateError } from "../../base/errors/errors.ts";
import type { ClusterApi } from "../../world/open-cluster-api.ts";
import type { OpenOptions } from "../../world/open-options.ts";
import type { BackupWorld, ConnectedWorld, World } from "../../world/world.ts";
import type { Decide } from "../run/prepared.ts";

/** What all calls on one cluster share. */
export interface ClusterOptions extends Pick<
  OpenOptions,
  "sudoPassword" | "acceptLoggedInput" | "passphrase" | "userPassword" | "warn" | "notice"
> {
  /** Log in as this user of etcd. It wins over the name in a client certificate. */
  readonly userLogin?: UserLogin | undefined;
  /** Where relative paths start. Default: the current directory. */
  readonly cwd?: string | undefined;
  /** The variables that the cluster file may name. Default: those of this process. */
  readonly env?: NodeJS.ProcessEnv | undefined;
  /** Other vaults or keys for backups than those of the cluster file. With `from`, the file need not exist. */
  readonly vaults?: StoreOptions | undefined;
  /** Called by the jobs that apply the file, with its problems that do not prevent its use. */
  readonly onFileWarnings?: ((warnings: readonly QuorateError[]) => void) | undefined;
  /** Names the caller in the lock and the journal. It must contain no secret. Default: "library: " and the call. */
  readonly command?: string | undefined;
}

export interface WorldNeeds extends Pick<
  OpenOptions,
  "observing" | "connectSeconds" | "renew" | "behindFence" | "newPasswords" | "rereadLogin" | "readsQuota"
> {
  /** Replaces the spec of the cluster file. */
  readonly spec?: Spec | undefined;
  /** Nobody is asked for sudo's password, so a host that needs one does not answer. */
  readonly isUnattended?: boolean | undefined;
  /** Report the file's warnings, and check the supplied certificates before they are used. */
  readonly check?: boolean | undefined;
}

export interface Context {
  /** Path of the cluster file, as the caller wrote it. */
  readonly file: string;
  readonly cwd: string;
  readonly command: string;
  readonly options: ClusterOptions;
  /** What names the cluster of a repair. search: the file, and while there is none this machine. Default: the file. */
  readonly namedBy?: "file" | "caller" | "search" | undefined;
  /** Of a caller with rules of its own, as `serve` has. Without it, every plan goes on to consent. */
  readonly decide?: Decide | undefined;
  /** The job is a part of a drill, which decides by itself until when a host may put a lost member back. */
  readonly isWithinDrill?: true | undefined;
  /** The spec and the text are those of the applied file, since this machine's is older. That file is left as it is. */
  readonly isAppliedFile?: true | undefined;
  /** `inWorld` has only the world of the caller, and so takes no other spec. */
  readonly hasOneWorld?: true | undefined;
  /**
   * The spec of a cluster file, or else the connection from flags, variables or a connection file. It is read once.
   * @throws QuorateError E_NO_FILE, E_USAGE; QuorateErrors with every problem of the file
   */
  readConnection(): Promise<Connection>;
  /** Call `work` with the members' API, the vaults and the records. No certificate is issued. */
  inConnection<T>(work: (connection: Connection, world: ConnectedWorld) => Promise<T>): Promise<T>;
  /** Like `readConnection`, for work that needs hosts: without a cluster file it throws, as `inWorld` and `inApi` do. */
  readSpec(how?: { readonly warn: boolean }): Promise<Spec>;
  /** The text of the cluster file, for the journal; undefined when it cannot be read. */
  readText(): Promise<string | undefined>;
  /** Call `work` with the hosts, the members and the vaults. */
  inWorld<T>(needs: WorldNeeds, work: (spec: Spec, world: World) => Promise<T>): Promise<T>;
  /** Call `work` with the members' API and the vaults. No certificate is issued. */
  inApi<T>(work: (spec: Spec, api: ClusterApi & BackupWorld) => Promise<T>): Promise<T>;
  /** Call `work` with the vaults. There is no spec when the options name vaults and the file does not exist. */
  inVaults<T>(work: (world: BackupWorld, spec: Spec | undefined) => Promise<T>): Promise<T>;
}
