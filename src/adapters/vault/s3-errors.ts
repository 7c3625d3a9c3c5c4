/** What the errors of an S3 store mean. */
import type { S3ServiceException } from "@aws-sdk/client-s3";

export const statusOf = (error: unknown): number | undefined =>
  (error as Partial<S3ServiceException>).$metadata?.httpStatusCode;

/** For `catch`: returns `answer` when the store has responded with one of these HTTP statuses. */
export const ifStatus =
  <const T>(statuses: readonly number[], answer: T) =>
  (error: unknown): T => {
    if (!statuses.includes(statusOf(error) ?? 0)) throw error;
    return answer;
  };

/** For `catch`. Most stores say this with HTTP 501, and Alibaba's OSS with 400. */
export const ifNotImplemented = (error: unknown): undefined =>
  ifStatus(error instanceof Error && error.name === "NotImplemented" ? [400, 501] : [501], undefined)(error);

/** How stores answer a request that they do not know, or that the account may not make. */
export const unavailable: readonly number[] = [400, 403, 405, 501];

const permissions: Readonly<Record<string, string>> = {
  ListObjectsV2: "s3:ListBucket",
  GetObject: "s3:GetObject",
  HeadObject: "s3:GetObject",
  PutObject: "s3:PutObject",
  CreateMultipartUpload: "s3:PutObject",
  UploadPart: "s3:PutObject",
  CompleteMultipartUpload: "s3:PutObject",
  DeleteObject: "s3:DeleteObject",
  ListMultipartUploads: "s3:ListBucketMultipartUploads",
  ListParts: "s3:ListMultipartUploadParts",
  AbortMultipartUpload: "s3:AbortMultipartUpload",
};

function permissionsFor(operation: string, input: object): string | undefined {
  if ("VersionId" in input && input.VersionId !== undefined)
    return "s3:DeleteObjectVersion, and an object without a lock";
  return "ObjectLockMode" in input ? "s3:PutObject and s3:PutObjectRetention" : permissions[operation];
}

/** The store's own message, and what it leaves out. @param operation such as "PutObject" */
export function messageOf(error: Error & { StorageClass?: string }, operation: string, input: object): string {
  const status = statusOf(error);
  if (status === undefined) return error.message;
  if (error.name === "InvalidObjectState")
    return `it is offline in ${error.StorageClass ?? "an archive class"}; restore it with the store's own tools first`;
  // The answer to HEAD has no body.
  const isBare = error.message === "UnknownError" || error.message === "";
  const said = isBare ? `the store answered ${operation} with HTTP ${status}` : error.message;
  const needed = permissionsFor(operation, input);
  const isDenied = error.name === "AccessDenied" || (isBare && status === 403);
  if (isDenied && needed !== undefined) return `${said} (this needs ${needed})`;
  return status === 501 && !isBare ? `${said} (the store answered ${operation} with HTTP 501)` : said;
}
