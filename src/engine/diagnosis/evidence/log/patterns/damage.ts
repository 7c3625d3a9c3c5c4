/** The words in which etcd, bbolt and Raft end on damaged files. They count only in a fatal line, or a panic. */
import type { LogPattern } from "../pattern.js";

export const damagePatterns: readonly LogPattern[] = [
  {
    kind: "damaged-log",
    texts: [
      "crc mismatch",
      "illegal wireType",
      "cannot use none as id",
      "max entry size limit exceeded",
      "cannot parse invalid wire-format data",
      "unexpected block type",
    ],
    label: "exited: damaged write-ahead log",
  },
  {
    kind: "damaged-log",
    texts: [
      "wal: file not found",
      "wal: snapshot not found",
      "wal: snapshot mismatch",
      "wal: slice bounds out of range",
      "wal: conflicting metadata",
      "failed to read WAL",
      "read wal error",
      "cannot be repaired",
      " state.commit ",
      "proto: wrong wireType",
      "illegal tag 0",
      "proto: Record: ",
      "proto: integer overflow",
      "proto: negative length",
      "proto: unexpected end of group",
      "snap: empty snapshot",
      "failed to recover v2 store",
      "recovered store from snapshot error",
      "wal.(*WAL).ReadAll(",
    ],
    isHint: true,
  },
  {
    kind: "damaged-database",
    texts: [
      "invalid database",
      "failed to get all reachable pages",
      "but self identifies as",
      "above high water mark",
      "invalid freelist page",
      "invalid page type",
    ],
    label: "exited: damaged database",
  },
  // etcd maps the file into memory, so a disk that fails a read gives the same signal as a file that is cut.
  { kind: "damaged-database", texts: ["[signal SIGBUS"], isHint: true, isGeneral: true },
  {
    kind: "damaged-database",
    texts: [
      " already freed",
      "invalid page allocation",
      "pgid (",
      "checksum error",
      "file size too small",
      "has unexpected type/flags",
      "cannot unmarshal event",
      "failed to unmarshal mvccpb.",
      "range failed to find revision pair",
      "range cannot find rev",
      "unexpected smaller revision",
      "failed to find a bucket",
      // These read the whole file when it is opened.
      "bolt.(*DB).freepages",
      "bolt.(*DB).loadFreelist",
      "bolt.(*Tx).checkBucket",
      "bolt.(*freelist).",
    ],
    isHint: true,
  },
];
