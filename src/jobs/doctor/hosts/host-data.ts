/** A member's data folder, seen through its host. The files are read only while nothing runs on them. */
import { join } from "node:path";
import type { Host } from "../../../adapters/host/host.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { inWorkFolder } from "../../../base/files/work-folder.ts";
import type { DataPlace } from "../../../data/salvage/folders.ts";
import { MemberFiles } from "../../../data/salvage/member-files.ts";
import type { SourceReport } from "../../../engine/diagnosis/evidence/cluster-evidence.ts";
import type { DataEvidence, FilesEvidence } from "../../../engine/diagnosis/evidence/data-evidence.ts";
import { filesEvidence } from "../../../engine/recovery/files-evidence.ts";
import { hostWithDeadline, noGrace } from "../../connect/machines/deadline.ts";
import type { ExaminedHost, HostSubject } from "./host-subject.ts";
import { whyOf } from "../../connect/machines/why.ts";

type HostData = Pick<ExaminedHost, "id" | "clusterId" | "data" | "sources">;

/** The database of another machine is copied to this one, and that must fit into the time for hosts. */
const mostBytes = 256 * 2 ** 20;
const mostMs = 10_000;

export async function readHostData(
  host: Host,
  { name, pid, observed, place, version }: Pick<HostSubject, "name" | "pid" | "observed" | "place" | "version">,
): Promise<HostData> {
  if (place === undefined) return { sources: [] };
  const found = observed.data;
  const data: DataEvidence = {
    path: place.paths.data,
    content: found.kind === "denied" ? "unreadable" : found.kind,
    databaseBytes: observed.databaseBytes,
    holders: observed.dataUsers?.map((user) => user.pid),
  };
  // Without a WAL, only the database shows whether keys are left.
  const hasOnlyDatabase =
    found.kind === "foreign" && (observed.databaseBytes !== undefined || found.found.includes("member"));
  if (found.kind !== "member" && !hasOnlyDatabase) return { data, sources: [] };
  const identity = found.kind === "member" ? { id: found.memberId, clusterId: found.clusterId } : undefined;
  const known = { ...identity, data };
  // In a crash loop without a WAL, no process gets as far as a write.
  const isIdle = hasOnlyDatabase && observed.service.restarts > 0;
  if (!isIdle && (pid !== undefined || data.holders !== undefined)) return { ...known, sources: [] };
  const report = (state: SourceReport["state"], why?: string): SourceReport[] => [
    { kind: "data", of: name, state, why },
  ];
  try {
    const sizes = await new MemberFiles(host, place).list();
    const sized = { ...data, databaseBytes: sizes.get("db") ?? data.databaseBytes };
    if ([...sizes.values()].some((bytes) => bytes > mostBytes))
      return {
        ...known,
        data: sized,
        sources: report("skipped", "it is large; run quorate doctor --data-dir on its host"),
      };
    const files = await readSteadyFiles(hostWithDeadline(host, mostMs, noGrace), place, identity?.id, version);
    if (files === undefined) return { ...known, sources: report("skipped", "its files changed while they were read") };
    return { ...known, data: { ...sized, files }, sources: report("read") };
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error;
    return { ...known, sources: report("failed", whyOf(error, host.name)) };
  }
}

/** A supervisor may start the member meanwhile, and files that change look damaged. So damage must be seen twice. */
async function readSteadyFiles(
  host: Host,
  place: DataPlace,
  memberId: string | undefined,
  version: string | undefined,
): Promise<FilesEvidence | undefined> {
  const files = new MemberFiles(host, place);
  const read = (): Promise<FilesEvidence> =>
    inWorkFolder((folder) => filesEvidence({ files, memberId, version, copy: join(folder, "member") }));
  const first = await read();
  return first.damage === undefined || JSON.stringify(await read()) === JSON.stringify(first) ? first : undefined;
}
