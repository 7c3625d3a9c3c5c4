/** What backups need of the outside world. Types only. */
import type { KeyObject } from "node:crypto";
import type { QuorateError } from "../../base/errors/errors.ts";
import type { BackupSpec } from "../../cluster-file/backup-spec.ts";
import type { Member } from "../../adapters/etcd/cluster.ts";
import type { Secret } from "../../adapters/pki/secret.ts";
import type { Predecessor } from "../../cluster-file/predecessor.ts";
import type { Vault } from "../../adapters/vault/vault.ts";
import type { Manifest } from "./manifest.ts";

/** The vaults of a cluster, and the keys for what is in them. */
export interface Store {
  readonly vaults: readonly Vault[];
  readonly keys: Keyring;
  readonly settings: BackupSpec;
  /** Whose backups count, since clusters may share a vault; undefined: the vault was named on the command line. */
  readonly cluster: string | undefined;
  /** Folder of this machine's notes about these vaults; undefined together with `cluster`. */
  readonly records: string | undefined;
  /** Present for a cluster without a cluster file. Its `cluster` is undefined while it does not answer. */
  readonly connected?: Connected | undefined;
  /** All its backups are of the same members, whichever ID a restore has given them. */
  readonly isOfOnePlace?: true;
  /** Without a cluster file: who has said that the cluster's backups are in these vaults. Absent: nobody has. */
  readonly namedBy?: "caller" | "file" | undefined;
  /** Present for a cluster without a cluster file, also for a workload. */
  readonly target?: StoreTarget | undefined;
  /** Without a cluster file: the flags that give another command the same keys. */
  readonly keyWords?: readonly string[] | undefined;
  /** Directories that are not read, and have backups of a workload with this name on another host. */
  readonly elsewhere?: readonly string[] | undefined;
  close(): Promise<void>;
}

/** What a command knows of its cluster without any record. */
export interface StoreTarget {
  /** As in its manifests, without the ID or the host. */
  readonly name: string;
  /** A connection file with endpoints has given it this name. */
  readonly isNamed: boolean;
  /** Their digests. None for a workload, whose ports may be forwarded anew by each command. */
  readonly endpoints: readonly string[];
  readonly serves: ServesHistory;
}

/** Whether the cluster serves now, and nothing shows a break since this backup. */
export type ServesHistory = (backup: Manifest) => Promise<boolean>;

export interface Connected {
  readonly name: string;
  readonly clusterId?: string | undefined;
  /** The IDs that this machine knows the cluster to have had. */
  readonly predecessors?: readonly Predecessor[] | undefined;
  /** Why the ID is unknown. */
  readonly failure?: QuorateError | undefined;
}

export interface StoreOptions {
  /** Vaults to use instead of those in the cluster file. The backups of every cluster in them count. */
  readonly from?: readonly string[] | undefined;
  /** Where relative folders in `from` start. Default: the current directory. */
  readonly cwd?: string | undefined;
  /** Has the place of the user's state folder, with the keys of clusters without a file. Default: `process.env`. */
  readonly env?: NodeJS.ProcessEnv | undefined;
  /** Absolute path of an Ed25519 key in PEM. To read backups, the public key is enough. */
  readonly signingKey?: string | undefined;
  /** When `signingKey` is a public key, sign with the key that the records already have. */
  readonly mayUseOwnKey?: boolean | undefined;
  /** Accept manifests that no trusted key has signed, or that were changed afterwards. */
  readonly allowUnsigned?: boolean | undefined;
  /** Absolute paths of age identity files, instead of the one in the cluster file. */
  readonly identities?: readonly string[] | undefined;
  /** Absolute path, instead of the one in the cluster file. */
  readonly passphraseFile?: string | undefined;
  /** Called when an object needs a passphrase and no file has it. */
  readonly passphrase?: (() => Promise<Secret>) | undefined;
}

/** Keys are read at their first use. Calls reject with QuorateError E_BACKUP_KEY. */
export interface Keyring {
  /**
   * The operator's Ed25519 key. It is created if the cluster's records have none.
   * @param clusterId prefer the key that the user's state folder has for this cluster
   */
  signer(clusterId?: string): Promise<KeyObject>;
  /** Public keys whose signatures are accepted. Creates nothing. */
  trusted(): Promise<readonly KeyObject[]>;
  /** The operator accepts what none of these keys has signed. */
  readonly allowUnsigned: boolean;
  /** For whom this machine encrypts, as a manifest's `policy` has them. */
  readonly recipients: readonly string[];
  /** The age header for a new object; undefined when objects are not encrypted. @param others replace `recipients` */
  envelope(others?: readonly string[]): Promise<Envelope | undefined>;
  /** The key inside an age header. The last headers of `envelope` need no identity. */
  fileKey(header: Buffer): Promise<Uint8Array>;
}

export interface Envelope {
  readonly header: Buffer;
  readonly fileKey: Uint8Array;
}

/** A throw-away etcd of one member on loopback. It ends with this process at the latest. */
export interface ScratchEtcd {
  /** Connected as root, so it also works when the snapshot has authentication enabled. */
  readonly member: Member;
  /** The version that runs. It is another one than was asked for when no source has that. */
  readonly version?: string;
  /** End the process and remove its data. */
  stop(): Promise<void>;
}
