/** A host is asked about the directories of the cluster file. If the member's unit names others, it is asked again. */
import type { HostObservation, HostQuestion, Reachable } from "../../adapters/host/host.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import type { World } from "../../world/world.ts";
import { layoutInFile, movingParts, significantNames, snapOf, type DataLayout } from "./data-layout.ts";
import { moveRecordIn } from "./held-unit.ts";
import { isInPlace } from "./in-place.ts";
import { foldersOf } from "./member-start.ts";
import { dataFolders, questionAbout } from "./question.ts";
import { configIn } from "./unit-command.ts";

/** Whether quorate has written the member's unit, and has started its process if one runs. */
export function runsByOwnUnit({ paths }: MemberSpec, host: Reachable): boolean {
  if (configIn(host.texts[paths.unit] ?? "") === undefined || isInPlace(host)) return false;
  return host.service.pid === undefined || host.service.config !== undefined;
}

/** Where quorate's own unit has the data; undefined for any other unit. */
export function layoutInUnit(member: MemberSpec, host: Reachable): DataLayout | undefined {
  if (!runsByOwnUnit(member, host)) return undefined;
  const record = moveRecordIn(host.texts[member.paths.unit]);
  if (record !== undefined) return record.phase === "copied" ? record.to : record.from;
  const [data, walDir] = foldersOf(member, host);
  if (data === undefined || ![data, walDir ?? data].every((path) => path.startsWith("/"))) return undefined;
  return { data, ...(walDir !== undefined && { walDir }) };
}

/** @returns the observation with `source` if the member's data is to move, and otherwise without it */
export async function withSource(
  spec: Spec,
  world: Pick<World, "host">,
  name: string,
  observed: HostObservation,
): Promise<HostObservation> {
  const member = spec.members.find((one) => one.name === name);
  if (member === undefined || observed.reach !== "reachable") return observed;
  const { source: earlier, ...host } = observed;
  const from = layoutInUnit(member, host);
  const parts = from === undefined ? [] : movingParts(from, layoutInFile(member));
  const isCopied = moveRecordIn(host.texts[member.paths.unit])?.phase === "copied";
  if (from === undefined || (parts.length === 0 && !isCopied)) return earlier === undefined ? observed : host;

  const ofParts = parts.flatMap((part) => [part.from, part.to]);
  const atSource = { ...member, paths: { ...member.paths, data: from.data, wal: from.walDir, walDir: from.walDir } };
  const question: HostQuestion = {
    ...questionAbout(atSource, spec.service),
    stats: [...new Set([...dataFolders(atSource), ...dataFolders(member), ...ofParts])],
    contents: { paths: [...new Set([...dataFolders(member), ...ofParts, ...(isCopied ? [snapOf(from)] : [])])] },
  };
  const first = await world.host(name).observe(question);
  if (first.reach !== "reachable") return first;
  // Only the content tells a copy that was made by hand after the stop from one that is out of date.
  const hasFiles = (path: string): boolean => significantNames(first.contents?.[path]?.names).length > 0;
  if (host.service.pid !== undefined || isCopied || !ofParts.every(hasFiles)) return { ...host, source: first };
  const compared = await world.host(name).observe({ ...question, contents: { paths: ofParts, withDigests: true } });
  if (compared.reach !== "reachable") return compared;
  return { ...host, source: { ...first, contents: { ...first.contents, ...compared.contents } } };
}
