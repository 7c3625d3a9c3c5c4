/** What is done with a work copy: a copy of a member's database on its own host, beside its data. Types only. */

/** The etcd of a host that may run on a work copy. */
export interface HostEtcd {
  readonly version: string;
  /** As GOARCH spells it. */
  readonly arch: string;
  /** The first of these paths is taken that has this version, and that only root or the login's user can change. */
  readonly programs: readonly string[];
}

export type WorkCopyAction =
  /**
   * Copy the file to `new/member/snap/db` in a new directory whose path begins with `stem`, and which lasts as long as
   * the connection. There is no answer when the host has no such etcd, or when the file has changed meanwhile.
   */
  | {
      readonly do: "open-work-copy";
      readonly database: string;
      readonly stem: string;
      /** Letters and digits that tell it from other copies of the same connection. */
      readonly name: string;
      readonly etcd: HostEtcd;
      readonly answer: (directory: string) => void;
    }
  /** Write into the file `new/member/NAME`. `offset` is a multiple of 1024. */
  | {
      readonly do: "write-in-work-copy";
      readonly directory: string;
      readonly name: string;
      readonly offset: number;
      /** Bytes, or a file of the operator's machine. */
      readonly content: Uint8Array | { readonly file: string; readonly length: number };
      readonly sha256: string;
      /** Otherwise the file ends with this content. */
      readonly keepsRest?: boolean;
    }
  /** Run etcd on the copy until it has appended this record to its WAL, and leave only the database. */
  | {
      readonly do: "replay-in-work-copy";
      readonly directory: string;
      readonly etcd: HostEtcd;
      /** As `AwaitedRecord` of the adapter for etcd. */
      readonly record: { readonly pattern: string; readonly offset: number; readonly length: number };
      readonly flags: readonly string[];
    }
  /** Move the database to `STAGED/new/member/snap`. A "receive-file" must follow, which sets its owner and syncs it. */
  | { readonly do: "take-work-copy"; readonly directory: string; readonly staged: string };
