/** Fetches another tool's snapshot from S3 into the work folder. */
import { invariant, QuorateError } from "../../../base/errors/errors.ts";
import { parseVault } from "../../../cluster-file/vault-url.ts";
import { tapped } from "../blocks.ts";
import type { Extraction } from "./extract.ts";
import { listed, Unusable, type FoundFile } from "./found-file.ts";
import { nameOfInput, type InputAccess } from "./input.ts";
import { laterChangesNotes } from "./later-changes.ts";

const form = "name it as s3://BUCKET/KEY, with the settings of a backup location after a ?";

/** @throws Unusable; QuorateError E_VAULT */
export async function download(
  url: string,
  extraction: Extraction,
  { openBucket, progress }: InputAccess,
): Promise<{ file: FoundFile; notes: string[] }> {
  if (!url.startsWith("s3://")) throw new Unusable("is a URL, and only s3:// is read", "download the file first");
  if (openBucket === undefined)
    throw new Unusable("is a URL, which this call does not read", "download the file first");
  const [, root = "", key, settings = ""] = /^(s3:\/\/[^/?]+)\/([^?]+)(\?.*)?$/s.exec(url) ?? [];
  if (key === undefined) throw new Unusable("names no object", form);
  const spec = parseVault(root + settings, String);
  // The URL is left out, since it may have a password.
  if (typeof spec === "string")
    throw new QuorateError("E_USAGE", `this is no URL of a snapshot: ${spec}`, { next: form });
  invariant(spec.kind === "s3", "it begins with s3://");
  const bucket = await openBucket(spec);
  try {
    const similar = await bucket.list(key);
    const object = similar.find((one) => one.name === key);
    if (object === undefined) {
      const newest = similar.sort((a, b) => b.modifiedAt - a.modifiedAt).map((one) => one.name);
      throw new Unusable(
        `is no object${newest.length > 0 ? `; these begin with its name: ${listed(newest)}` : ""}`,
        form,
      );
    }
    const name = nameOfInput(url);
    let done = 0;
    const content = tapped(bucket.read(key), ({ length }) => progress?.((done += length), object.size, "downloading"));
    const file = await extraction.save({ name, at: object.modifiedAt, size: object.size }, content);
    const folder = key.slice(0, -name.length);
    const beside = async (): Promise<string[]> =>
      (await bucket.list(`${folder}Incr-`)).map((one) => one.name.slice(folder.length));
    return { file, notes: await laterChangesNotes(name, beside) };
  } finally {
    await bucket.close();
  }
}
