/** A vault in S3 or a compatible store. Credentials and retries follow the AWS SDK's settings. */
import { randomUUID } from "node:crypto";
import { Readable } from "node:stream";
import type { _Object as ListedObject } from "@aws-sdk/client-s3";
import { Upload } from "@aws-sdk/lib-storage";
import type { S3VaultSpec } from "../../cluster-file/vault-url.ts";
import { s3Client } from "./s3-client.ts";
import { ifStatus, statusOf, unavailable } from "./s3-errors.ts";
import { abortUploads, removeKey, removeKeys, s3Concurrency, type S3Call } from "./s3-removal.ts";
import type { VaultAdapter, VaultObject } from "./vault.ts";

/** An upload has at most 10,000 parts, so this allows 78 GiB. */
const partSize = 8 << 20;
/** Metadata with a random value, by which a repeated request recognizes the object of its first attempt. */
const uploadMark = "quorate-upload";

const isOffline = ({ StorageClass, RestoreStatus }: ListedObject): boolean =>
  (StorageClass === "GLACIER" || StorageClass === "DEEP_ARCHIVE") && RestoreStatus?.RestoreExpiryDate === undefined;

export function s3Vault(spec: S3VaultSpec): VaultAdapter {
  const { bucket: Bucket, lockMs } = spec;
  const client = s3Client(spec);
  const root = spec.path === "" ? "" : `${spec.path}/`;
  const at = (name: string) => ({ Bucket, Key: root + name });
  const head = (name: string, abortSignal?: AbortSignal) =>
    client.headObject(at(name), { abortSignal }).catch(ifStatus([404], undefined));
  const callWith = (abortSignal: AbortSignal | undefined, progress = (): void => undefined): S3Call => ({
    client,
    bucket: Bucket,
    abortSignal,
    progress,
  });
  const objectOf = (listed: ListedObject): VaultObject => ({
    name: (listed.Key ?? "").slice(root.length),
    size: listed.Size ?? 0,
    modifiedAt: listed.LastModified?.getTime() ?? Date.now(),
    ...(isOffline(listed) && { offlineIn: listed.StorageClass ?? "" }),
  });
  async function listPage(folder: string, ContinuationToken: string | undefined, abortSignal?: AbortSignal) {
    const request = { Bucket, Prefix: root + folder, ContinuationToken };
    const page = await client.listObjectsV2(request, { abortSignal });
    if (page.Contents?.some(isOffline) !== true) return page;
    // Not every store knows this header, so it is sent only where it matters.
    return client
      .listObjectsV2({ ...request, OptionalObjectAttributes: ["RestoreStatus"] }, { abortSignal })
      .catch(ifStatus(unavailable, page));
  }
  return {
    url: spec.url,
    concurrency: s3Concurrency,
    async create(name, content, signal) {
      const lock = lockMs !== undefined && {
        ObjectLockMode: "COMPLIANCE" as const,
        ObjectLockRetainUntilDate: new Date(Date.now() + lockMs),
      };
      const Metadata = { [uploadMark]: randomUUID() };
      const Body = Readable.from(content, { objectMode: false });
      const params = { ...at(name), ...lock, IfNoneMatch: "*", Metadata, Body };
      const upload = new Upload({ client, params, partSize, queueSize: 2 });
      signal?.addEventListener("abort", () => void upload.abort());
      try {
        await upload.done();
        return "created";
      } catch (error) {
        // After a lost answer the name is taken (412), is being taken (409), or the completed upload is gone (404).
        if (![412, 409, 404].includes(statusOf(error) ?? 0)) throw error;
        const found = await head(name, signal).catch(ifStatus([403], undefined));
        if (found?.Metadata?.[uploadMark] === Metadata[uploadMark]) return "created";
        if (found === undefined && statusOf(error) !== 412) throw error;
        return "exists";
      }
    },
    async *read(name, abortSignal) {
      yield* (await client.getObject(at(name), { abortSignal })).Body as AsyncIterable<Uint8Array>;
    },
    async *scan(folder, abortSignal) {
      let token: string | undefined;
      do {
        const page = await listPage(folder, token, abortSignal);
        yield (page.Contents ?? []).map(objectOf);
        const next = page.NextContinuationToken || undefined;
        if (page.IsTruncated === true && (next === undefined || next === token))
          throw new Error("the store cut the listing short, and offers no next page");
        token = next === token ? undefined : next;
      } while (token !== undefined);
    },
    async isLocked(name, signal) {
      const found = await head(name, signal);
      return found?.ObjectLockLegalHoldStatus === "ON" || Number(found?.ObjectLockRetainUntilDate) > Date.now();
    },
    remove: (name, signal) => removeKey(callWith(signal), root + name),
    removeAll: (names, signal, progress) =>
      removeKeys(
        callWith(signal, progress),
        names.map((name) => root + name),
      ),
    sweep: (folder, ageMs, signal, progress) => abortUploads(callWith(signal, progress), root + folder, ageMs),
    close: async () => client.destroy(),
  };
}
