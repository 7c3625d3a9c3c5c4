/** A small S3 store in memory, on loopback, with the quirks of real ones. It checks no signature. */
import { createHash, randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { setTimeout } from "node:timers/promises";

/** With these variables the SDK asks no metadata service and reads no file of the user. */
export const mockEnvironment = {
  AWS_ACCESS_KEY_ID: "tester",
  AWS_SECRET_ACCESS_KEY: "only-for-tests",
  AWS_EC2_METADATA_DISABLED: "true",
  AWS_CONFIG_FILE: "/dev/null",
  AWS_SHARED_CREDENTIALS_FILE: "/dev/null",
  AWS_REGION: undefined,
  AWS_PROFILE: undefined,
  AWS_SESSION_TOKEN: undefined,
};

export interface Stored {
  body: Buffer;
  at?: number;
  mark?: string | undefined;
  lockedUntil?: string | undefined;
  storageClass?: string;
  restored?: boolean;
}

export interface Quirks {
  versions?: boolean;
  /** The status with which If-None-Match is refused as NotImplemented. */
  noConditions?: 400 | 501 | undefined;
  noCrc32?: boolean;
  noInitiated?: boolean;
  /** Operations that get this status. */
  refuses?: Record<string, number>;
  /** The next request of this operation is carried out, and its connection is then cut. */
  losesAnswer?: string | undefined;
  pageSize?: number;
  pageMs?: number;
}

interface Request {
  key: string;
  query: URLSearchParams;
  headers: IncomingMessage["headers"];
  body: Buffer;
}
type Answer = { status?: number; headers?: Record<string, string | number>; body?: string | Buffer };

const tag = (name: string, ...content: unknown[]) => `<${name}>${content.flat().join("")}</${name}>`;
const failure = (status: number, code: string, ...more: string[]): Answer => ({
  status,
  body: tag("Error", tag("Code", code), tag("Message", code), more),
});
const time = (at = 0) => new Date(at).toISOString();
const isLocked = (stored?: Stored) => Date.parse(stored?.lockedUntil ?? "") > Date.now();

function operationOf(method: string, { key, query }: Request): string {
  if (query.has("delete")) return "DeleteObjects";
  if (query.has("versions")) return "ListObjectVersions";
  if (query.has("uploads")) return method === "GET" ? "ListMultipartUploads" : "CreateMultipartUpload";
  const ofUpload = { GET: "ListParts", PUT: "UploadPart", POST: "CompleteMultipartUpload", DELETE: "Abort" };
  const ofObject = { GET: "GetObject", PUT: "PutObject", HEAD: "HeadObject", DELETE: "DeleteObject" };
  const names: Record<string, string> = query.has("uploadId") ? ofUpload : ofObject;
  return key === "" ? "ListObjectsV2" : (names[method] ?? "");
}

export class MockS3 {
  readonly objects = new Map<string, Stored>();
  readonly uploads = new Map<string, Stored & { key: string; parts: Buffer[] }>();
  /** Keys that were deleted without their version, in a bucket with versions. */
  readonly hidden: string[] = [];
  requests: Record<string, number> = {};
  quirks: Quirks = {};
  #sorted: string[] = [];
  #isSorted = false;
  readonly #server = createServer(async (incoming, outgoing) => {
    const { pathname, searchParams: query } = new URL(incoming.url ?? "", "http://127.0.0.1");
    const body = await buffer(incoming).catch(() => undefined);
    if (body === undefined) return;
    const request = { key: pathname.split("/").slice(2).join("/"), query, headers: incoming.headers, body };
    const operation = operationOf(incoming.method ?? "", request);
    this.requests[operation] = (this.requests[operation] ?? 0) + 1;
    if (operation === "ListObjectsV2" && this.quirks.pageMs) await setTimeout(this.quirks.pageMs);
    const answer = this.#refusal(operation, request) ?? this.#operations[operation]?.(request) ?? {};
    if (this.quirks.losesAnswer !== operation)
      outgoing.writeHead(answer.status ?? 200, answer.headers).end(answer.body);
    else {
      this.quirks.losesAnswer = undefined;
      incoming.socket.destroy();
    }
  });

  static async start(): Promise<MockS3> {
    const store = new MockS3();
    await once(store.#server.listen(0, "127.0.0.1"), "listening");
    return store;
  }

  url = (prefix: string) =>
    `s3://bucket/${prefix}?endpoint=http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;

  get total(): number {
    return Object.values(this.requests).reduce((sum, count) => sum + count, 0);
  }

  put(key: string, stored: Stored): void {
    this.objects.set(key, stored);
    this.#isSorted = false;
  }

  stop(): void {
    this.#server.close().closeAllConnections();
  }

  #refusal(operation: string, { headers, body }: Request): Answer | undefined {
    const status = this.quirks.refuses?.[operation];
    if (status !== undefined) return failure(status, status === 403 ? "AccessDenied" : "NotImplemented");
    if (this.quirks.noConditions && headers["if-none-match"])
      return failure(this.quirks.noConditions, "NotImplemented");
    if (this.quirks.noCrc32 && Object.keys(headers).some((name) => /checksum-(crc32|algorithm)/.test(name)))
      return failure(400, "InvalidArgument");
    const digest = headers["content-md5"];
    if (digest === undefined && ["PutObject", "UploadPart", "DeleteObjects"].includes(operation))
      return failure(400, "MissingContentMD5");
    return digest && digest !== createHash("md5").update(body).digest("base64") ? failure(400, "BadDigest") : undefined;
  }

  /** The next keys with the prefix of the request, and whether more follow. */
  #page({ query }: Request, after: string): { keys: string[]; isTruncated: boolean } {
    if (!this.#isSorted) this.#sorted = [...this.objects.keys()].sort();
    this.#isSorted = true;
    const prefix = query.get("prefix") ?? "";
    let low = 0;
    for (let high = this.#sorted.length; low < high;) {
      const middle = (low + high) >> 1;
      const key = this.#sorted[middle] ?? "";
      if (key < prefix || key <= after) low = middle + 1;
      else high = middle;
    }
    const keys: string[] = [];
    for (let key; (key = this.#sorted[low++])?.startsWith(prefix);) {
      if (!this.objects.has(key)) continue;
      if (keys.length === (this.quirks.pageSize ?? 1000)) return { keys, isTruncated: true };
      keys.push(key);
    }
    return { keys, isTruncated: false };
  }

  #begin = ({ headers, body }: Request): Stored => ({
    body,
    at: Date.now(),
    mark: headers["x-amz-meta-quorate-upload"]?.toString(),
    lockedUntil: headers["x-amz-object-lock-retain-until-date"]?.toString(),
  });

  #create({ key, headers }: Request, stored: Stored): Answer {
    if (headers["if-none-match"] && this.objects.has(key)) return failure(412, "PreconditionFailed");
    this.put(key, stored);
    return {};
  }

  #delete(key: string, hasVersion: boolean): boolean {
    if (this.quirks.versions && !hasVersion) this.hidden.push(key);
    else if (isLocked(this.objects.get(key))) return false;
    this.objects.delete(key);
    return true;
  }

  #entry(key: string, { headers }: Request): string {
    const { body, at, storageClass = "STANDARD", restored } = this.objects.get(key) as Stored;
    const showsRestore = restored && headers["x-amz-optional-object-attributes"] === "RestoreStatus";
    const restore = showsRestore ? tag("RestoreStatus", tag("RestoreExpiryDate", time(Date.now() + 1e8))) : "";
    const fields = [tag("Key", key), tag("Size", body.length), tag("LastModified", time(at))];
    return tag("Contents", fields, tag("StorageClass", storageClass), restore);
  }

  readonly #operations: Record<string, (request: Request) => Answer> = {
    PutObject: (request) => this.#create(request, this.#begin(request)),
    GetObject: ({ key }) => {
      const stored = this.objects.get(key);
      if (stored?.storageClass === undefined || stored.restored) return stored ?? failure(404, "NoSuchKey");
      return failure(403, "InvalidObjectState", tag("StorageClass", stored.storageClass));
    },
    HeadObject: ({ key }) => {
      const stored = this.objects.get(key);
      const headers = {
        "content-length": 0,
        ...(stored?.mark && { "x-amz-meta-quorate-upload": stored.mark }),
        ...(stored?.lockedUntil && { "x-amz-object-lock-retain-until-date": stored.lockedUntil }),
        ...(this.quirks.versions && { "x-amz-version-id": "v1" }),
      };
      return { status: stored ? 200 : 404, headers };
    },
    DeleteObject: ({ key, query }) =>
      this.#delete(key, query.has("versionId")) ? { status: 204 } : failure(403, "AccessDenied"),
    DeleteObjects: ({ body }) => {
      const asked = [...body.toString().matchAll(/<Key>(.*?)<\/Key>(<VersionId>)?/g)];
      if (asked.length > 1000) return failure(400, "MalformedXML");
      const refused = asked.filter(([, key = "", version]) => !this.#delete(key, version !== undefined));
      const errors = refused.map(([, key]) => tag("Error", tag("Key", key), tag("Code", "AccessDenied")));
      return { body: tag("DeleteResult", errors) };
    },
    ListObjectsV2: (request) => {
      const { keys, isTruncated } = this.#page(request, request.query.get("continuation-token") ?? "");
      const next = isTruncated ? tag("NextContinuationToken", keys.at(-1)) : "";
      const entries = keys.map((key) => this.#entry(key, request));
      return { body: tag("ListBucketResult", tag("IsTruncated", isTruncated), next, entries) };
    },
    ListObjectVersions: (request) => {
      const { keys, isTruncated } = this.#page(request, request.query.get("key-marker") ?? "");
      const entries = keys.map((key) => tag("Version", tag("Key", key), tag("VersionId", "v1"), tag("IsLatest", true)));
      const next = isTruncated ? tag("NextKeyMarker", keys.at(-1)) : "";
      return { body: tag("ListVersionsResult", tag("IsTruncated", isTruncated), next, entries) };
    },
    CreateMultipartUpload: (request) => {
      const id = randomUUID();
      this.uploads.set(id, { ...this.#begin(request), key: request.key, parts: [] });
      return { body: tag("InitiateMultipartUploadResult", tag("UploadId", id)) };
    },
    UploadPart: ({ query, body }) => {
      const upload = this.uploads.get(query.get("uploadId") ?? "");
      if (upload === undefined) return failure(404, "NoSuchUpload");
      upload.parts[Number(query.get("partNumber")) - 1] = body;
      return { headers: { etag: '"part"' } };
    },
    CompleteMultipartUpload: (request) => {
      const upload = this.uploads.get(request.query.get("uploadId") ?? "");
      if (upload === undefined) return failure(404, "NoSuchUpload");
      const answer = this.#create(request, { ...upload, body: Buffer.concat(upload.parts) });
      if (answer.status !== undefined) return answer;
      this.uploads.delete(request.query.get("uploadId") ?? "");
      return { body: tag("CompleteMultipartUploadResult", tag("Key", request.key)) };
    },
    Abort: ({ query }) => (this.uploads.delete(query.get("uploadId") ?? "") ? {} : failure(404, "NoSuchUpload")),
    ListMultipartUploads: ({ query }) => {
      const entries = [...this.uploads]
        .filter(([, { key }]) => key.startsWith(query.get("prefix") ?? ""))
        .map(([id, { key, at }]) =>
          tag(
            "Upload",
            tag("Key", key),
            tag("UploadId", id),
            this.quirks.noInitiated ? "" : tag("Initiated", time(at)),
          ),
        );
      return { body: tag("ListMultipartUploadsResult", entries) };
    },
    ListParts: ({ query }) => {
      const { parts = [], at } = this.uploads.get(query.get("uploadId") ?? "") ?? {};
      return { body: tag("ListPartsResult", parts.length > 0 ? tag("Part", tag("LastModified", time(at))) : "") };
    },
  };
}
