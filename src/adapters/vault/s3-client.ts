/** The AWS SDK's client, adjusted to what compatible stores accept. */
import { createHash } from "node:crypto";
import { S3 } from "@aws-sdk/client-s3";
import type { S3VaultSpec } from "../../cluster-file/vault-url.ts";
import { ifNotImplemented, ifStatus, messageOf, statusOf } from "./s3-errors.ts";

/** What most compatible stores accept when they have no regions. */
const usualRegion = "us-east-1";

const operationOf = (commandName = ""): string => commandName.replace(/Command$/, "");

export function s3Client(spec: S3VaultSpec): S3 {
  const { endpoint, profile } = spec;
  // The SDK's version is pinned, so its notice about the Node versions of later releases would only mislead.
  process.env["AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED"] ??= "true";
  const isCompatible =
    (endpoint ?? process.env["AWS_ENDPOINT_URL_S3"] ?? process.env["AWS_ENDPOINT_URL"]) !== undefined;
  const usesMd5 = isCompatible && process.env["AWS_REQUEST_CHECKSUM_CALCULATION"] === undefined;
  const client = new S3({
    endpoint,
    profile,
    region: spec.region ?? configuredRegion(profile, isCompatible),
    forcePathStyle: spec.pathStyle,
    requestChecksumCalculation: usesMd5 ? "WHEN_REQUIRED" : undefined,
    // Downloads are checked against signed digests. The SDK's check would report damage as a vault that cannot be read.
    responseChecksumValidation: "WHEN_REQUIRED",
  });
  if (usesMd5) useMd5(client);
  replaceMissingCondition(client);
  explainErrors(client);
  return client;
}

function configuredRegion(profile: string | undefined, isCompatible: boolean): () => Promise<string> {
  let found: Promise<string> | undefined;
  const orDefault = (cause: unknown): string => {
    if (isCompatible) return usualRegion;
    throw new Error("no region is set; add ?region=NAME to the backup location, or set AWS_REGION", { cause });
  };
  return () => (found ??= new S3({ profile }).config.region().catch(orDefault));
}

/** Several stores refuse the SDK's CRC32 headers. Content-MD5 is older, and also what Object Lock accepts. */
function useMd5(client: S3): void {
  client.middlewareStack.add(
    (next) => (args) => {
      const { headers, body } = args.request as { headers: Record<string, string>; body?: unknown };
      if (typeof body === "string" || body instanceof Uint8Array) {
        delete headers["x-amz-sdk-checksum-algorithm"];
        delete headers["x-amz-checksum-crc32"];
        headers["content-md5"] = createHash("md5").update(body).digest("base64");
      }
      return next(args);
    },
    { step: "build", priority: "low" },
  );
}

/** Where a store does not implement `If-None-Match`, a name is looked up right before it is written. */
function replaceMissingCondition(client: S3): void {
  let isImplemented = true;
  client.middlewareStack.add(
    (next, context) => async (args) => {
      const { IfNoneMatch, ...input } = args.input as { Bucket: string; Key: string; IfNoneMatch?: string };
      const givesName = ["PutObject", "CompleteMultipartUpload"].includes(operationOf(context.commandName));
      if (IfNoneMatch === undefined || !givesName) return next(args);
      const conditional = isImplemented ? await next(args).catch(ifNotImplemented) : undefined;
      if (conditional !== undefined) return conditional;
      const found = await client.headObject({ Bucket: input.Bucket, Key: input.Key }).catch(ifStatus([404], undefined));
      if (found !== undefined) throw Object.assign(new Error("it exists"), { $metadata: { httpStatusCode: 412 } });
      const result = await next({ ...args, input });
      isImplemented = false;
      return result;
    },
    { step: "initialize" },
  );
}

function explainErrors(client: S3): void {
  client.middlewareStack.add(
    (next, context) => (args) =>
      next(args).catch((error: Error) => {
        if (statusOf(error) !== undefined)
          error.message = messageOf(error, operationOf(context.commandName), args.input);
        throw error;
      }),
    { step: "initialize", priority: "low" },
  );
}
