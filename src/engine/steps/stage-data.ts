import type { HostAction, RaftSnapshotFile } from "../../adapters/host/host.js";
import { withMember } from "../observe/facts.js";
import { putText, type TextFile } from "./put-text.js";
import type { StepBase, StepKind } from "./step.js";
import { filesIn, room } from "./needs.js";

/**
 * Restore a snapshot into new folders on the disks of a member's data. The member itself is not touched.
 * It is deprecated: plans have `send-data` instead. Released programs and journals still name it.
 */
export interface StageData extends StepBase<"stage-data"> {
  readonly unpack: Omit<Extract<HostAction, { do: "unpack-snapshot" }>, "do">;
  /** Has the keys of the v2 API, which etcd's tool does not restore. */
  readonly raftSnapshot?: RaftSnapshotFile;
  /** The file with the restore's token, which exists only while the staged data is complete. */
  readonly note: TextFile;
}

export const stageData: StepKind<StageData> = {
  kind: "stage-data",
  risk: "none",
  actsOn: "host",
  needs: () => [...filesIn(), room("data", "snapshot")],
  timeoutMs: 30_000,
  title: ({ unpack }) => `create the new data in ${unpack.data}`,
  effect: ({ member, note }, now) => withMember(now, member, { staged: note.text }),
  run({ member, unpack, raftSnapshot, note }, { world, progress }) {
    const earlier = [note.path, unpack.data, unpack.wal].filter((path) => path !== undefined);
    const { length } = unpack.snapshot;
    return world
      .host(member)
      .act(
        [
          ...earlier.map((path) => ({ do: "remove" as const, path })),
          { do: "unpack-snapshot", ...unpack },
          ...(raftSnapshot ? [{ do: "replace-raft-snapshot" as const, data: unpack.data, content: raftSnapshot }] : []),
          putText(note),
        ],
        (sent) => progress(Math.min(sent, length), length, "snapshot"),
      );
  },
};
