/** Where etcd keeps a member's files. */
import { join } from "node:path";
import type { HostSpec, PathsSpec } from "../../cluster-file/spec.ts";

/** A member, as far as it is needed to read its files. It may be in no cluster file. */
export interface DataPlace {
  readonly name: string;
  readonly host: Pick<HostSpec, "kind">;
  readonly paths: Pick<PathsSpec, "data" | "walDir">;
}

export const logFolder = ({ paths }: DataPlace): string => paths.walDir ?? join(paths.data, "member", "wal");

export const snapFolder = ({ paths }: DataPlace): string => join(paths.data, "member", "snap");
