/** Where etcd keeps a member's files. */
import { join } from "node:path";
import type { MemberSpec } from "../../cluster-file/spec.js";

export const logFolder = ({ paths }: MemberSpec): string => paths.walDir ?? join(paths.data, "member", "wal");

export const snapFolder = ({ paths }: MemberSpec): string => join(paths.data, "member", "snap");
