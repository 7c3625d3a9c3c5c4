/** The status of an RPC, as gRPC sends it in headers or trailers. */
import type { IncomingHttpHeaders } from "node:http2";

/** gRPC status codes that quorate refers to by name. */
export const grpcStatus = {
  OK: 0,
  CANCELLED: 1,
  UNKNOWN: 2,
  INVALID_ARGUMENT: 3,
  DEADLINE_EXCEEDED: 4,
  NOT_FOUND: 5,
  PERMISSION_DENIED: 7,
  RESOURCE_EXHAUSTED: 8,
  FAILED_PRECONDITION: 9,
  OUT_OF_RANGE: 11,
  UNIMPLEMENTED: 12,
  INTERNAL: 13,
  UNAVAILABLE: 14,
  DATA_LOSS: 15,
  UNAUTHENTICATED: 16,
} as const;

export interface Status {
  readonly code: number;
  readonly message: string;
}

/** The status in these headers or trailers; undefined when they hold none. */
export function statusIn(headers: IncomingHttpHeaders): Status | undefined {
  const text = headers["grpc-status"];
  if (text === undefined) return undefined;
  return { code: codeOf(String(text)), message: percentDecode(String(headers["grpc-message"] ?? "")) };
}

function codeOf(text: string): number {
  return /^\d{1,9}$/.test(text) ? Number(text) : grpcStatus.UNKNOWN;
}

/** The status for a response without a gRPC status. Source: grpc/doc/http-grpc-status-mapping.md. */
export function statusOfHttp(httpStatus: number): Status {
  const codes: Record<number, number> = {
    400: grpcStatus.INTERNAL,
    401: grpcStatus.UNAUTHENTICATED,
    403: grpcStatus.PERMISSION_DENIED,
    404: grpcStatus.UNIMPLEMENTED,
    429: grpcStatus.UNAVAILABLE,
    502: grpcStatus.UNAVAILABLE,
    503: grpcStatus.UNAVAILABLE,
    504: grpcStatus.UNAVAILABLE,
  };
  return {
    code: codes[httpStatus] ?? grpcStatus.UNKNOWN,
    message: `the server answered with HTTP status ${httpStatus}`,
  };
}

/** The status for a stream that the server has reset. Source: grpc/doc/PROTOCOL-HTTP2.md, Errors. */
export function statusOfReset(http2Code: number): Status {
  const codes: Record<number, number> = {
    7: grpcStatus.UNAVAILABLE,
    8: grpcStatus.CANCELLED,
    11: grpcStatus.RESOURCE_EXHAUSTED,
    12: grpcStatus.PERMISSION_DENIED,
  };
  return {
    code: codes[http2Code] ?? grpcStatus.INTERNAL,
    message: `the server reset the call with HTTP/2 code ${http2Code}`,
  };
}

/** Decodes grpc-message, which is percent-encoded UTF-8. Text with an invalid encoding is returned unchanged. */
export function percentDecode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** Milliseconds as a grpc-timeout header: at most eight digits and a unit. */
export function timeoutHeader(milliseconds: number): string {
  const whole = Math.max(1, Math.ceil(milliseconds));
  return whole < 1e8 ? `${whole}m` : `${Math.min(Math.ceil(whole / 1000), 99_999_999)}S`;
}
