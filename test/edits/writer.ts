/** A client that writes during a change. It knows the endpoints and credentials of both cluster files. */
import { setTimeout as sleep } from "node:timers/promises";
import type { File } from "./edit.ts";
import type { EditSite } from "./site.ts";

export interface Writes {
  readonly acknowledged: readonly string[];
  readonly mostFailuresInARow: number;
}

export const writtenPrefix = "/written/";

/** @returns a function that stops the writer */
export function startWriter(site: EditSite, files: readonly File[]): () => Promise<Writes> {
  const stop = new AbortController();
  async function write(): Promise<Writes> {
    const acknowledged: string[] = [];
    let failures = 0;
    let inARow = 0;
    let mostFailuresInARow = 0;
    while (!stop.signal.aborted) {
      const file = files[failures % files.length]!;
      const key = `${writtenPrefix}${acknowledged.length + failures}`;
      const { code, stderr } = await site.etcdctl(file, file.members, "put", key, "value");
      if (code === 0) acknowledged.push(key);
      else {
        failures += 1;
        site.note(`the write of ${key} failed: ${stderr.trim()}`);
      }
      inARow = code === 0 ? 0 : inARow + 1;
      mostFailuresInARow = Math.max(mostFailuresInARow, inARow);
      await sleep(700);
    }
    return { acknowledged, mostFailuresInARow };
  }
  const writes = write();
  return () => {
    stop.abort();
    return writes;
  };
}
