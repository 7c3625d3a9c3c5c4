import { byHand } from "../../../../base/errors/advice.ts";
import type { Ending } from "./ending.ts";

/** etcd prepares its first WAL beside the directory, and renames it. It uses one that exists wherever that lies. */
export const walIsMountPoint: Ending = {
  id: "wal-is-mount-point",
  texts: ["failed to create WAL", "device or resource busy"],
  cause: "the WAL directory is itself a mount point, and etcd creates a new WAL by replacing that directory",
  remedy: "set `wal-dir` to a directory below the mount point",
  explain: ({ member: { name }, event, start }) => {
    const path = event?.fields["path"] ?? "MOUNT_POINT";
    const fault = "is itself a mount point, which etcd cannot replace with a new WAL";
    return {
      clause: `its WAL directory ${fault}`,
      what: `the WAL directory ${path} of ${name} ${fault}`,
      remedies: [
        byHand`make sure that etcd's user may write to ${path}`,
        { kind: "change-settings", members: [name], change: `set wal-dir to ${path}/wal` },
        start,
      ],
    };
  },
};
