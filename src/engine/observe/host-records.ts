/** Refuses hosts with records of a newer quorate. A plan that overlooked one would overwrite it, or undo its work. */
import { basename } from "node:path";
import { everyPlace, type Spec } from "../../cluster-file/spec.ts";
import { parseRecord, recordFormats, type RecordKind } from "../../base/files/record-format.ts";
import { markerPath } from "../../adapters/host/host.ts";
import { reachableHost, type Observation } from "./observation.ts";

const isRecordKind = (name: string): name is RecordKind => name.endsWith(".json") && Object.hasOwn(recordFormats, name);

/** @throws QuorateError E_RECORD_FORMAT */
export function refuseNewerHostRecords(spec: Spec, observation: Pick<Observation, "hosts">): void {
  for (const { name, paths } of everyPlace(spec)) {
    const host = reachableHost(observation, name);
    if (host === undefined) continue;
    for (const [path, text] of Object.entries({ ...host.texts, [markerPath(paths.state)]: host.marker })) {
      const kind = basename(path);
      if (text !== undefined && isRecordKind(kind)) parseRecord(kind, text, `${path} on the host of ${name}`);
    }
  }
}
