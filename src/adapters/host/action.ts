import type { CertificateAction } from "./certificates/actions.ts";
import type { ExamineAction } from "./examine/examination.ts";
import type { FaultAction } from "./faults/actions.ts";
import type { KubeadmAction } from "./kubeadm/actions.ts";
import type { LockHolder, OwnedPath, Owner } from "./host.ts";
import type { ClientAction } from "./clients/actions.ts";
import type { WorkCopyAction } from "./work-copy/actions.ts";

/** The way from a host to a port. What the host has no program to find out is undefined. */
export interface Route {
  readonly source: string | undefined;
  /** "open", "refused", or why no answer came. */
  readonly connection: string | undefined;
  /** How long it took to open the connection. */
  readonly tookMs?: number;
}

/** The program that manages a host's firewall. Without `zone`, firewalld's default one applies. */
export type Firewall =
  | { readonly program: "ufw" }
  | { readonly program: "firewalld"; readonly zone: string | undefined };

export interface DataDirectory {
  readonly path: string;
  /** The names in it that are etcd's. Absent: all are. */
  readonly entries?: readonly string[] | undefined;
  /** quorate has not created it, although all its entries are etcd's. */
  readonly isOwners?: boolean | undefined;
}

export type RecordContent = Buffer | "absent" | "unreadable";

/** One action on a host. File contents are fetched only when they are sent, and are never logged. */
export type HostAction =
  | ClientAction
  | CertificateAction
  | ExamineAction
  | FaultAction
  | KubeadmAction
  | WorkCopyAction
  | { readonly do: "make-user"; readonly name: string; readonly group: string; readonly home: string }
  | ({ readonly do: "make-directory" } & OwnedPath)
  /**
   * Upload to a temporary name beside the target, verify the digest, set mode and owner, rename. `file` is a verified
   * file with the same content on the operator's machine; it is used when the host is that machine.
   */
  | (OwnedPath & {
      readonly do: "put-file";
      readonly isSecret?: true;
      readonly sha256: string;
      readonly bytes: () => Promise<Uint8Array>;
      readonly file?: string;
    })
  /** Like "put-file" with the mode 0755, for the file `from` of the host itself. */
  | (Owner & { readonly do: "copy-program"; readonly from: string; readonly path: string; readonly sha256: string })
  /**
   * Write `manifest` in a release folder from the files on disk. `verified` has digests, by file name, that were just
   * checked and are not computed again.
   */
  | { readonly do: "seal-release"; readonly path: string; readonly verified?: Readonly<Record<string, string>> }
  /** Point a symbolic link at the target, atomically. */
  | { readonly do: "link"; readonly path: string; readonly target: string }
  /**
   * Create, redirect or remove (without `to`) a link among the files of others. Only a link to `from` is replaced or
   * removed. Missing folders are created.
   */
  | {
      readonly do: "swap-link";
      readonly path: string;
      readonly from?: string | undefined;
      readonly to?: string | undefined;
    }
  /** Where `to` lies directly in `path`, the content moves. */
  | { readonly do: "move-aside"; readonly path: string; readonly to: string }
  /** Copy the unit, if there is one that quorate did not write. An earlier copy stays. */
  | { readonly do: "keep-unit"; readonly path: string; readonly to: string }
  /** Remove a file or a folder tree that quorate made. With `data`, a linked folder is emptied and its link stays. */
  | { readonly do: "remove"; readonly path: string; readonly data?: boolean; readonly ifEmpty?: boolean }
  /** Sizes of the files in a folder, in bytes by name. */
  | { readonly do: "list-files"; readonly path: string; readonly answer: (files: ReadonlyMap<string, number>) => void }
  /** Read `length` bytes, less than 8 MiB, or up to the end of the file. */
  | {
      readonly do: "read-part";
      readonly path: string;
      readonly offset: number;
      readonly length: number;
      readonly answer: (bytes: Uint8Array) => void;
    }
  /** Search these files of a folder for extended regular expressions. The answer is true only if none has a match. */
  | {
      readonly do: "search-files";
      readonly path: string;
      readonly names: readonly string[];
      readonly patterns: readonly string[];
      readonly answer: (hasNoMatch: boolean) => void;
    }
  /** Copy etcd and its tool out of an image into a new directory, which the caller removes. No answer: it has none. */
  | {
      readonly do: "unpack-programs";
      readonly program: "docker" | "podman";
      readonly image: string;
      readonly answer: (directory: string) => void;
    }
  /** The copy gets its name when it is complete and synced. Does nothing when a folder has that name. */
  | { readonly do: "copy-folder"; readonly path: string; readonly to: string }
  /** Copy a stopped member's files to `TO/.quorate`, sync them, and compare them by content. `to` must have no files. */
  | { readonly do: "stage-copy"; readonly path: string; readonly to: string }
  /** Put what "stage-copy" has copied to `path` in place. Fails when neither that copy nor its files are there. */
  | { readonly do: "publish-copy"; readonly path: string }
  /** Remove what "stage-copy" has made in `path`. */
  | { readonly do: "discard-copy"; readonly path: string }
  /** As root, give the sets of certificates and keys in this directory to the owner. */
  | (Owner & { readonly do: "own-sets"; readonly path: string })
  /** Copy a file of the operator's machine to `STAGED/new/NAME`, for "exchange-data". Another machine checks `sha256`. */
  | (Owner & {
      readonly do: "receive-file";
      readonly staged: string;
      readonly name: string;
      readonly source: { readonly file: string; readonly length: number };
      readonly sha256: string | undefined;
    })
  /** The same from the host's own file `base` and what differs from it. `answer` says whether the digest was right. */
  | (Owner & {
      readonly do: "receive-changes";
      readonly staged: string;
      readonly name: string;
      readonly base: string;
      readonly changes: ChangedBlocks;
      readonly length: number;
      readonly sha256: string;
      readonly answer: (isMade: boolean) => void;
    })
  /** Move the content of `path` to `aside`, and what waits in `staged` to `path`. */
  | (Owner & DataDirectory & { readonly do: "exchange-data"; readonly staged: string; readonly aside: string })
  /** Fail where "exchange-data" or "move-aside" would. It uses files in `scratch`, and leaves none. */
  | (Owner & DataDirectory & { readonly do: "try-exchange"; readonly scratch: string })
  /** Write a start script's note with this ID, or only create it for "". Without a text, it is removed. */
  | { readonly do: "put-note"; readonly path: string; readonly text?: string | undefined }
  /** Fail where "put-note" would. It leaves no file. */
  | { readonly do: "try-note"; readonly path: string }
  /** As root, give the directory and etcd's entries in it to `user` (UID or UID:GID). It is created if need be. */
  | (DataDirectory & { readonly do: "own-data"; readonly user: string })
  /** Fail where "own-data" would. It leaves no file. */
  | (DataDirectory & { readonly do: "try-own-data"; readonly user: string })
  /** Undo `exchange-data`: move the new data in `path` to `undone`, and the content of `aside` back. */
  | (DataDirectory & {
      readonly do: "return-data";
      readonly aside: string;
      readonly undone: string;
      /** The folder that records whether new data has entered `path`; undefined when that is known. */
      readonly staged: string | undefined;
    })
  /**
   * Start the unit or run script with this text, wait until its etcd is ready, and leave nothing of it running.
   * The answer is undefined when it became ready, and otherwise the end of its log.
   */
  | {
      readonly do: "try-unit";
      readonly unit: string;
      readonly text: string;
      /** A folder for the run script and its log. */
      readonly path: string;
      /** For a member that must get its data from others before it is ready. */
      readonly limitSeconds?: number;
      readonly answer: (log: string | undefined) => void;
    }
  /** For each target, the address from which this host dials it and, with `connects`, the result of a TCP connection. */
  | {
      readonly do: "probe-routes";
      readonly targets: readonly { readonly address: string; readonly port: number }[];
      readonly connects: boolean;
      readonly answer: (routes: readonly Route[]) => void;
    }
  /** Listen at a TCP port of all addresses, for at most 30 s. The answer is the PID; undefined when it cannot. */
  | { readonly do: "hold-port"; readonly port: number; readonly answer: (pid: number | undefined) => void }
  | { readonly do: "release-port"; readonly pid: number }
  /** The active firewall for an address of this host; undefined when none is recognized. */
  | { readonly do: "find-firewall"; readonly address: string; readonly answer: (found: Firewall | undefined) => void }
  /** The addresses of the names, and the names of the address, as this host resolves them; undefined when it cannot. */
  | {
      readonly do: "resolve";
      readonly names: readonly string[];
      readonly address: string;
      readonly answer: (words: readonly string[] | undefined) => void;
    }
  | { readonly do: "reload-units" }
  | { readonly do: "enable"; readonly unit: string }
  | { readonly do: "disable"; readonly unit: string }
  /** Start without waiting for readiness. */
  | { readonly do: "start"; readonly unit: string }
  /** SIGTERM, wait, and SIGKILL after the grace time. What stops with it starts with the next start, unless `isFinal`. */
  | {
      readonly do: "stop";
      readonly unit: string;
      readonly graceSeconds: number;
      readonly isFinal?: boolean;
      /** The member is started again at once. */
      readonly isBrief?: boolean;
      /** The units of the listed clients. If one depends on the member, as few units stop with it as possible. */
      readonly clientUnits?: readonly string[];
    }
  /**
   * Nothing starts the member until "start" or "release", also after a reboot. With `isStopped`, a process that
   * something else has started meanwhile is ended.
   */
  | { readonly do: "hold"; readonly unit: string; readonly isStopped: boolean }
  | { readonly do: "release"; readonly unit: string }
  /** Fail where "stop", or the "start" after it, would be refused. Changes nothing. */
  | { readonly do: "try-stop"; readonly unit: string }
  /** Start a member whose process was killed, unless its supervisor does so, or it was stopped on purpose since. */
  | {
      readonly do: "revive";
      readonly unit: string;
      /** These units ran before the kill, and are started too. */
      readonly dependents?: readonly string[];
    }
  /** Stop the API server, the controller manager and the scheduler of a node, also beyond a reboot. */
  | { readonly do: "stop-control-plane" }
  /** Start those of them that are stopped or keep failing, without waiting for readiness. */
  | { readonly do: "start-control-plane" }
  /** Remove what "start" has recorded outside of quorate's folder. */
  | { readonly do: "forget-starts" }
  | { readonly do: "append"; readonly path: string; readonly text: string }
  /**
   * Take or renew the lease of `quorate serve` in quorate's folder; 0 seconds release it. It is independent of the
   * lock. The answer is its holder afterwards; there is none when the folder does not exist.
   */
  | {
      readonly do: "lease";
      readonly state: string;
      readonly holder: LockHolder;
      readonly seconds: number;
      readonly answer: (holder: LockHolder) => void;
    }
  /** Whether anybody holds that lease; there is no answer when that cannot be told. */
  | { readonly do: "read-lease"; readonly state: string; readonly answer: (isHeld: boolean) => void }
  /** Read several files of at most 8 MiB each, with one answer for each. */
  | {
      readonly do: "read-records";
      readonly paths: readonly string[];
      readonly answer: (contents: readonly RecordContent[]) => void;
    }
  /** Read a file of at most 8 MiB, which may be a key; "" when it is not there. Never logged. */
  | {
      readonly do: "read-file";
      readonly firstBytes?: number;
      readonly path: string;
      readonly answer: (text: string) => void;
    }
  /**
   * Search a member's data for keys of the v2 API with the etcdutl of the member's release. The member may be running:
   * etcdutl gets only links to its snapshots and its log, and changes nothing of it. The answer is "clean", "missing"
   * when there is no such etcdutl, or otherwise the output of etcdutl.
   */
  | {
      readonly do: "check-v2-store";
      readonly etcdutl: string;
      readonly data: string;
      readonly wal: string | undefined;
      /** quorate's own folder on the host, in which the links are created. */
      readonly state: string;
      readonly answer: (said: string) => void;
    }
  /** Make a key that never leaves the host and answer with a certificate request (needs openssl on the host). */
  | (Owner & {
      readonly do: "make-key";
      readonly path: string;
      readonly algorithm: string;
      readonly csr: (pem: string) => void;
    });

/** A file of the operator's machine that has blocks of another, one after the other. */
export interface ChangedBlocks {
  readonly file: string;
  readonly length: number;
  readonly blockBytes: number;
  /** Their places in the other file, in blocks. */
  readonly runs: readonly { readonly first: number; readonly count: number }[];
}
