import { markerPath, type HostAction } from "../../adapters/host/host.ts";
import { memberNamed } from "../../cluster-file/spec.ts";
import { withMember } from "../observe/facts.ts";
import { mountsOf } from "../observe/marked-disks.ts";
import { markerText, readMarker } from "../observe/member-marker.ts";
import { installing, withUnit, type UnitFile } from "./install-unit.ts";
import { putRecord, withPhase, type RecordFile } from "./note-restore.ts";
import { putText } from "./put-text.ts";
import type { StepBase, StepKind } from "./step.ts";
import { exchangeGuard } from "./new-data.ts";
import { filesIn, machine, peerName, trust, writable } from "./needs.ts";

/** Move a stopped member's data aside, put the staged data in its place, and install the unit that is to start it. */
export interface ExchangeData extends StepBase<"exchange-data">, RecordFile {
  readonly folders: readonly Omit<Extract<HostAction, { do: "exchange-data" }>, "do">[];
  readonly unit: string;
  readonly file: UnitFile;
  /** The member keeps the unit that it has, and `file` is not written. */
  readonly keepsUnit?: true;
  readonly state: string;
  readonly mount: string | undefined;
  readonly hasData: boolean;
  /** quorate's own files that belong to the old data. */
  readonly remove: readonly string[];
}

export const exchangeData: StepKind<ExchangeData> = {
  kind: "exchange-data",
  risk: "data",
  actsOn: "host",
  needs: ({ keepsUnit }) => [
    ...(keepsUnit === true ? filesIn() : [machine, trust, ...filesIn("unit")]),
    ...writable("data"),
    peerName,
  ],
  changes: ({ file }) => (file.variableFiles === undefined ? ["process", "data"] : undefined),
  guardedBy: ["host"],
  timeoutMs: 30_000,
  writes: ({ file, keepsUnit }) => (keepsUnit === true ? [] : [file]),
  title: ({ folders, hasData }) =>
    `move the new data in${hasData ? `, and the old to ${folders.map(({ aside }) => aside).join(" and ")}` : ""}`,
  guard: ({ member, record }, now) => exchangeGuard(member, record.token, now),
  effect: ({ member, record, file }, now) =>
    withMember(withUnit(member, file, withPhase(now, member, record)), member, {
      data: "ours",
      dataOf: undefined,
      marker: "yes",
      markedElsewhere: undefined,
      occupied: undefined,
      corrupt: undefined,
      listed: "unknown",
      listedPeerUrl: "",
      learner: false,
      added: undefined,
    }),
  async run(step, { spec, world, hostOf }) {
    const { member, mount, record } = step;
    const { clusterId, version } = record;
    const host = hostOf(member);
    // `destroy` needs to know the drop-ins of an adopted unit.
    const adopted = host?.reach === "reachable" ? readMarker(host.marker)?.adopted : undefined;
    const { walMount } = mountsOf(memberNamed(spec, member), host);
    const marker = markerText({ member, clusterId, mount, walMount, adopted });
    await world
      .host(member)
      .act([
        ...step.remove.map((path) => ({ do: "remove" as const, path })),
        ...step.folders.map((folder) => ({ do: "exchange-data" as const, ...folder })),
        ...(step.keepsUnit === true ? [] : installing(step.unit, step.file, spec)),
        putText({ ...step, path: markerPath(step.state), mode: "0644", text: marker }),
        putRecord(step),
      ]);
    const at = new Date(record.at).toISOString();
    await world.ledger.recordFormed({ clusterId, version, at, bumpedTo: record.bumpedTo, unreported: true });
  },
};
