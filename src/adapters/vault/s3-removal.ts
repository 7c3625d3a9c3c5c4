/** Removes objects and unfinished uploads from S3. */
import type { MultipartUpload, ObjectIdentifier, S3 } from "@aws-sdk/client-s3";
import pMap from "p-map";
import { ifStatus, unavailable } from "./s3-errors.ts";

export const s3Concurrency = 24;

export interface S3Call {
  readonly client: S3;
  readonly bucket: string;
  readonly abortSignal: AbortSignal | undefined;
  progress(): void;
}

const head = ({ client, bucket, abortSignal }: S3Call, key: string) =>
  client.headObject({ Bucket: bucket, Key: key }, { abortSignal }).catch(ifStatus([404], undefined));

export async function removeKey(call: S3Call, key: string): Promise<void> {
  const { client, bucket, abortSignal } = call;
  const found = await head(call, key);
  // Without the version, a bucket with versions would only hide the object, even a locked one.
  if (found !== undefined)
    await client.deleteObject({ Bucket: bucket, Key: key, VersionId: found.VersionId }, { abortSignal });
  call.progress();
}

/** What the store does not remove in one request is removed key by key, which also reports why it refuses. */
export async function removeKeys(call: S3Call, keys: readonly string[]): Promise<void> {
  const left = keys.length <= 2 ? keys : await removeAtOnce(call, keys.toSorted()).catch(ifStatus(unavailable, keys));
  await pMap(left, (key) => removeKey(call, key), { concurrency: s3Concurrency });
}

/** @param keys sorted @returns the keys that may be left */
async function removeAtOnce(call: S3Call, keys: readonly string[]): Promise<readonly string[]> {
  const { client, bucket, abortSignal } = call;
  const sample = await head(call, keys[0] ?? "");
  const hasNoVersions = sample !== undefined && sample.VersionId === undefined;
  const objects = hasNoVersions ? keys.map((key) => ({ Key: key })) : await versionsOf(call, keys);
  const left = new Set(keys);
  if (objects.length === 0) return keys;
  const request = { Bucket: bucket, Delete: { Objects: objects, Quiet: true } };
  const { Errors = [] } = await client.deleteObjects(request, { abortSignal });
  call.progress();
  for (const { Key = "" } of objects) left.delete(Key);
  return [...left, ...Errors.map(({ Key }) => Key ?? "").filter((key) => keys.includes(key))];
}

/** The keys of a batch are mostly neighbours. Others are not worth the pages between them. */
const mostPages = 4;

/** The present versions of some or all of these sorted keys. */
async function versionsOf(call: S3Call, keys: readonly string[]): Promise<ObjectIdentifier[]> {
  const { client, bucket, abortSignal } = call;
  const first = keys[0] ?? "";
  const wanted = new Set(keys);
  const found: ObjectIdentifier[] = [];
  let from: { KeyMarker: string | undefined; VersionIdMarker?: string | undefined } = { KeyMarker: first.slice(0, -1) };
  for (let pages = 0; pages < mostPages && wanted.size > 0; pages += 1) {
    const request = { Bucket: bucket, Prefix: first.slice(0, first.lastIndexOf("/") + 1), ...from };
    const page = await client.listObjectVersions(request, { abortSignal });
    call.progress();
    for (const { Key = "", VersionId, IsLatest } of page.Versions ?? [])
      if (IsLatest === true && VersionId !== undefined && wanted.delete(Key)) found.push({ Key, VersionId });
    if (page.IsTruncated !== true) break;
    from = { KeyMarker: page.NextKeyMarker, VersionIdMarker: page.NextVersionIdMarker };
  }
  return found;
}

/** Aborts the unfinished uploads below a prefix that are known to be at least this old. */
export async function abortUploads(call: S3Call, prefix: string, ageMs: number): Promise<void> {
  const { client, bucket, abortSignal } = call;
  // More than the 1,000 of one answer are left to the next call.
  const { Uploads = [] } = await client.listMultipartUploads({ Bucket: bucket, Prefix: prefix }, { abortSignal });
  for (const upload of Uploads) {
    const request = { Bucket: bucket, Key: upload.Key, UploadId: upload.UploadId };
    if (ageMs === 0 || (await ageOf(call, upload)) >= ageMs)
      await client.abortMultipartUpload(request, { abortSignal }).catch(ifStatus([404], undefined));
    call.progress();
  }
}

/** Some stores list no time for an upload. Its first part has one; without a part it counts as new. */
async function ageOf({ client, bucket, abortSignal }: S3Call, upload: MultipartUpload): Promise<number> {
  if (upload.Initiated !== undefined) return Date.now() - upload.Initiated.getTime();
  const request = { Bucket: bucket, Key: upload.Key, UploadId: upload.UploadId, MaxParts: 1 };
  const listed = await client.listParts(request, { abortSignal }).catch(ifStatus([404], undefined));
  return Date.now() - (listed?.Parts?.[0]?.LastModified?.getTime() ?? Date.now());
}
