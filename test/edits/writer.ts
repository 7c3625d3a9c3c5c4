/** A client that writes during a change. It knows the endpoints and credentials of both cluster files. */
import { Writer } from "../cases/writer.ts";
import type { File } from "./edit.ts";
import type { EditSite } from "./site.ts";

export function startWriter(site: EditSite, files: readonly File[]): Writer {
  const writer = new Writer();
  writer.start(700, async (key, count) => {
    const failures = count - writer.acknowledged.length;
    const file = files[failures % files.length]!;
    const { code, stderr } = await site.etcdctl(file, file.members, "put", key, "value");
    if (code !== 0) site.note(`the write of ${key} failed: ${stderr.trim()}`);
    return code === 0;
  });
  return writer;
}
