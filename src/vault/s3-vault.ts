/** A vault in S3 or a compatible store. Credentials, region, retries and checksums follow the AWS SDK's settings. */
import { Readable } from "node:stream";
import { paginateListObjectsV2, S3, type S3ServiceException } from "@aws-sdk/client-s3";
import { Upload } from "@aws-sdk/lib-storage";
import type { S3VaultSpec } from "../cluster-file/vault-url.js";
import type { Vault, VaultObject } from "./vault.js";

/** An upload has at most 10,000 parts, so this allows 78 GiB. */
const partSize = 8 << 20;

/** For `catch`: returns `answer` when the store has responded with this HTTP status. */
const ifStatus =
  <const T>(status: number, answer: T) =>
  (error: Partial<S3ServiceException>): T => {
    if (error.$metadata?.httpStatusCode !== status) throw error;
    return answer;
  };

export function s3Vault(spec: S3VaultSpec): Vault {
  const { bucket: Bucket, endpoint, region, profile, lockMs } = spec;
  // The SDK's version is pinned, so its notice about the Node versions of later releases would only mislead.
  process.env["AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED"] ??= "true";
  // Downloads are checked against signed digests. The SDK's check would report damage as a vault that cannot be read.
  const responseChecksumValidation = "WHEN_REQUIRED";
  const client = new S3({ endpoint, region, profile, forcePathStyle: spec.pathStyle, responseChecksumValidation });
  const root = spec.path === "" ? "" : `${spec.path}/`;
  const at = (name: string) => ({ Bucket, Key: root + name });
  const head = (name: string, abortSignal?: AbortSignal) =>
    client.headObject(at(name), { abortSignal }).catch(ifStatus(404, undefined));
  return {
    url: spec.url,
    async create(name, content, signal) {
      const lock = lockMs !== undefined && {
        ObjectLockMode: "COMPLIANCE" as const,
        ObjectLockRetainUntilDate: new Date(Date.now() + lockMs),
      };
      const params = { ...at(name), ...lock, IfNoneMatch: "*", Body: Readable.from(content, { objectMode: false }) };
      const upload = new Upload({ client, params, partSize, queueSize: 2 });
      signal?.addEventListener("abort", () => void upload.abort());
      const result = await upload.done().then(() => "created" as const, ifStatus(412, "exists"));
      if (result === "exists" && upload.uploadId !== undefined)
        await client.abortMultipartUpload({ ...at(name), UploadId: upload.uploadId }).catch(ifStatus(404, undefined));
      return result;
    },
    async *read(name, abortSignal) {
      yield* (await client.getObject(at(name), { abortSignal })).Body as AsyncIterable<Uint8Array>;
    },
    async list(folder, abortSignal) {
      const found: VaultObject[] = [];
      for await (const page of paginateListObjectsV2({ client }, { Bucket, Prefix: root + folder }, { abortSignal }))
        for (const { Key = "", Size: size = 0, LastModified = new Date() } of page.Contents ?? [])
          found.push({ name: Key.slice(root.length), size, modifiedAt: LastModified.getTime() });
      return found;
    },
    async isLocked(name, signal) {
      const found = await head(name, signal);
      return found?.ObjectLockLegalHoldStatus === "ON" || Number(found?.ObjectLockRetainUntilDate) > Date.now();
    },
    async remove(name, abortSignal) {
      const found = await head(name, abortSignal);
      // Without the version, a bucket with versions would only hide the object, even a locked one.
      if (found !== undefined) await client.deleteObject({ ...at(name), VersionId: found.VersionId }, { abortSignal });
    },
    async sweep(folder, ageMs, abortSignal) {
      const { Uploads = [] } = await client.listMultipartUploads({ Bucket, Prefix: root + folder }, { abortSignal });
      for (const { Key, UploadId, Initiated } of Uploads)
        if (Math.max(0, Date.now() - Number(Initiated)) >= ageMs)
          await client.abortMultipartUpload({ Bucket, Key, UploadId }, { abortSignal });
    },
    close: async () => client.destroy(),
  };
}
