/** The sources that the operator has as files: logs and data folders. */
import { resolve } from "node:path";
import type { Collected } from "../../engine/diagnosis/evidence/merge.ts";
import type { LogInput } from "./read-logs.ts";

export interface FileSources {
  /** Paths or streams of etcd's logs. */
  readonly logs?: readonly LogInput[] | undefined;
  /** Data folders of members that do not start. */
  readonly dataDirs?: readonly string[] | undefined;
}

/** @param since log lines before this time do not count @returns what each kind of source has given */
export async function examineFiles(
  { logs = [], dataDirs = [] }: FileSources,
  cwd: string,
  since: number | undefined,
): Promise<Collected[]> {
  // A path names a member in the answer, so it stays as short as it was written.
  const located = (path: string): string => (cwd === process.cwd() ? path : resolve(cwd, path));
  const collected: Collected[] = [];
  if (logs.length > 0) {
    const { readLogs } = await import("./read-logs.ts");
    const inputs = logs.map((input) => (typeof input === "string" ? located(input) : input));
    collected.push(await readLogs(inputs, { since }));
  }
  if (dataDirs.length > 0) {
    const { examineData } = await import("./examine-data.ts");
    const folders: Awaited<ReturnType<typeof examineData>>[] = [];
    for (const path of dataDirs) folders.push(await examineData(located(path)));
    collected.push({ members: folders.map(({ member }) => member), sources: folders.map(({ source }) => source) });
  }
  return collected;
}
