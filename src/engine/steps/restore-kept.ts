/** Keeps on a host what undoing a restore needs besides the old data. */
import { memberNamed, type MemberSpec, type Spec } from "../../cluster-file/spec.ts";
import { wasFound } from "../../cluster-file/target.ts";
import { recordText } from "../../base/files/record-format.ts";
import { markerPath, type HostAction, type Owner, type Reachable } from "../../adapters/host/host.ts";
import { isInPlace } from "../observe/in-place.ts";
import { readMarker } from "../observe/member-marker.ts";
import { dataFolders, questionFor, trustPaths } from "../observe/question.ts";
import { recoveryPath } from "../observe/recovery-record.ts";
import { readKept, type Kept, type KeptFile } from "../observe/restore-kept.ts";
import { keptPath, type RestoreRecord } from "../observe/restore-record.ts";
import { configIn } from "../observe/unit-command.ts";
import { putText } from "./put-text.ts";
import type { StepContext } from "./step.ts";

export interface Keeping extends Pick<Kept, "folders" | "ran" | "served"> {
  /** The host records an unfinished restore, which is given up for this one. */
  readonly isAnew: boolean;
}

interface Beginning extends Owner {
  readonly member: string;
  readonly record: RestoreRecord;
}

/** @returns the action that writes the record; a unit may contain secrets, so only its owner can read it */
export async function keepOld(step: Beginning, keeping: Keeping, context: StepContext): Promise<HostAction[]> {
  const member = memberNamed(context.spec, step.member);
  const question = questionFor(context.spec, member, []);
  const stats = [...question.stats, member.paths.unit];
  const host = await context.world.host(step.member).observe({ ...question, stats, only: ["process", "data"] });
  if (host.reach === "unreachable") throw host.error;
  const earlier = await readKept(context.world.host(step.member), member);
  const kept = keeping.isAnew
    ? earlier && carriedOver(earlier, keeping, host)
    : {
        ...presentState(context.spec, member, host, step),
        folders: keeping.folders,
        ran: keeping.ran,
        served: keeping.served,
        replaces: step.record.replaces,
        formed: await context.world.ledger.formed(),
        // A killed run may have disabled the unit already.
        enabled: host.service.enabled || earlier?.enabled === true,
      };
  if (kept === undefined) return [];
  return [putText({ ...step, path: keptPath(member), mode: "0600", text: recordText("restore.before.json", kept) })];
}

export const dataOn = ({ data }: Reachable): string => (data.kind === "member" ? data.clusterId : data.kind);

/** The way back leads to the state before the first of the unfinished restores. */
const carriedOver = (earlier: Kept, { folders }: Keeping, host: Reachable): Kept =>
  dataOn(host) === earlier.data ? { ...earlier, folders, isReplaced: false } : { ...earlier, isReplaced: true };

function presentState(
  spec: Spec,
  member: MemberSpec,
  host: Reachable,
  { owner, group }: Owner,
): Pick<Kept, "data" | "owners" | "files" | "notes" | "live" | "dropIns"> {
  const { unit, state } = member.paths;
  const fileAt = (path: string, text = host.texts[path]): KeptFile => {
    const stat = host.stats[path];
    return stat?.kind === "file"
      ? { path, text, mode: stat.mode, owner: stat.owner, group: stat.group }
      : { path, text, mode: "0644", owner, group };
  };
  const { live, texts } = trustPaths(spec, member);
  const target = host.stats[live]?.target;
  const certificates = target === undefined ? [] : Object.values(texts).map((path) => fileAt(path));
  const script = spec.startScripts?.[member.name];
  const isAsAdopted = configIn(host.texts[unit] ?? "") === undefined;
  return {
    data: dataOn(host),
    // A helper may not be allowed to set those of a volume.
    owners: (wasFound(spec) ? [] : dataFolders(member)).flatMap((path) => {
      const stat = host.stats[path];
      return stat?.kind === "dir" ? [{ path, mode: stat.mode, owner: stat.owner, group: stat.group }] : [];
    }),
    // The owner's definition is not changed, and writing a manifest would start the pod.
    files: [
      ...(isInPlace(host) ? [] : [fileAt(unit)]),
      fileAt(markerPath(state), host.marker),
      fileAt(recoveryPath(member)),
      ...certificates,
    ],
    notes: script?.notes.map(({ path, holds }) => ({
      path,
      text: script.failsOnId === true && holds === "member-id" ? undefined : host.besideData?.texts[path],
    })),
    live: target === undefined ? undefined : { path: live, target },
    dropIns: isAsAdopted ? (readMarker(host.marker)?.adopted?.dropIns ?? []) : [],
  };
}
