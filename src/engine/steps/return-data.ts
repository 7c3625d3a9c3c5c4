import { memberNamed } from "../../cluster-file/spec.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { HostAction } from "../../adapters/host/host.ts";
import { platformOfCluster } from "../../platforms/of-cluster.ts";
import { withMember } from "../observe/facts.ts";
import { readKept, type Kept, type KeptFile } from "../observe/restore-kept.ts";
import { keptPath, stagedPath } from "../observe/restore-record.ts";
import { bringBack } from "./drop-ins.ts";
import { putRecord, withPhase, type RecordFile } from "./note-restore.ts";
import { putText } from "./put-text.ts";
import type { StepBase, StepKind } from "./step.ts";
import { filesIn, writable } from "./needs.ts";

/** Undo a restore on one host: its old data, unit, marker and certificates return. The new data is kept beside them. */
export interface ReturnData extends StepBase<"return-data">, RecordFile {
  /** Where the old data is kept; empty when it is in place, or there was none. */
  readonly from: readonly string[];
  /** The member ran before the restore. */
  readonly starts: boolean;
}

export const returnData: StepKind<ReturnData> = {
  kind: "return-data",
  risk: "data",
  actsOn: "host",
  needs: () => [...filesIn(), ...writable("data", "unit")],
  process: "starts",
  timeoutMs: 60_000,
  title({ from, starts }) {
    const data = from.length > 0 ? `, with the old data from ${from.join(" and ")}` : "";
    return `put back the state from before the restore${data}${starts ? "; start etcd" : ""}`;
  },
  effect: ({ member, record, starts }, now) =>
    withMember(withPhase(now, member, record), member, {
      staged: undefined,
      ...(starts && { process: "up" }),
    }),
  async run(step, { spec, world }) {
    const member = memberNamed(spec, step.member);
    const host = world.host(step.member);
    const kept = await readKept(host, member);
    if (kept === undefined)
      throw new QuorateError("E_RESTORE_UNDO", `${keptPath(member)} is gone`, { where: step.member });
    const { unit, paths } = member;
    const hasUnit = kept.files.some(({ path, text }) => path === paths.unit && text !== undefined);
    if (kept.replaces !== "no")
      await world.ledger.recordFormed(
        kept.formed ?? { clusterId: kept.replaces, at: new Date(world.clock.now()).toISOString() },
      );
    await host.act([
      { do: "remove", path: stagedPath(member) },
      ...returningActions(kept),
      ...(kept.live === undefined ? [] : [{ do: "link" as const, ...kept.live }]),
      ...kept.files.map(putOrRemove),
      ...(kept.notes ?? []).map(({ path, text }): HostAction => ({ do: "put-note", path, text })),
      ...bringBack(paths.unit, kept.dropIns),
      { do: "reload-units" },
      // An adopted member may have its unit in another folder of systemd.
      ...(kept.enabled && (hasUnit || kept.ran) ? [{ do: "enable" as const, unit }] : []),
      ...(step.starts ? [{ do: "start" as const, unit }] : []),
      ...(platformOfCluster(spec).hasControlPlane === true ? [{ do: "start-control-plane" as const }] : []),
      putRecord(step),
      { do: "remove", path: keptPath(member) },
    ]);
  },
};

/** The WAL first, since its directory may lie in the data. */
export const returningActions = ({
  folders,
  owners,
  isReplaced,
}: Pick<Kept, "folders" | "owners" | "isReplaced">): HostAction[] => [
  ...folders.toReversed().flatMap(({ staged, ...folder }): HostAction[] => [
    {
      do: "return-data",
      ...folder,
      undone: `${folder.aside}-undone`,
      staged: isReplaced === true ? undefined : staged,
    },
    { do: "remove", path: staged },
  ]),
  ...owners.map((folder): HostAction => ({ do: "make-directory", ...folder })),
];

const putOrRemove = ({ text, ...file }: KeptFile): HostAction =>
  text === undefined ? { do: "remove", path: file.path } : putText({ ...file, text });
