/** Watches keys: returns every change once and in order, also when the member restarts. */
import { EtcdError } from "../cluster.ts";
import { WatchCreateRequest, WatchDefinition, type WatchRequest, type WatchResponse } from "../proto/rpc.ts";
import { methodOf } from "../transport/method.ts";
import { grpcStatus } from "../transport/status.ts";
import { CompactedError, type WatchBatch, type WatchOptions } from "./api.ts";
import { bytesOf, type Bytes } from "./bytes.ts";
import { BidiCall } from "../transport/bidi-call.ts";
import type { CallOptions } from "../transport/call-options.ts";
import type { Caller } from "../transport/caller.ts";

const watchMethod = methodOf(WatchDefinition, WatchDefinition.methods.watch);
/** Milliseconds between attempts to reconnect, doubled after each attempt up to the maximum. */
const [firstPause, longestPause] = [50, 1000];

/**
 * Yields batches until the signal aborts or the reader leaves the loop. A failure of the first attempt is thrown; after
 * that, a lost connection is opened again and the watch resumes after the last returned revision.
 * @throws EtcdError when etcd refuses the watch; CompactedError when the revision to start or resume from was
 *   compacted.
 */
export async function* watch(
  caller: Caller,
  key: Bytes,
  options: WatchOptions = {},
): AsyncGenerator<WatchBatch, void, undefined> {
  let next = options.startRevision ?? 0n;
  let attached = false;
  const metadata: Record<string, string> = options.requireLeader === false ? {} : { hasleader: "true" };
  const over = (): boolean => options.signal?.aborted === true;
  for (let pause = firstPause; !over(); pause = Math.min(2 * pause, longestPause)) {
    try {
      const open = (call: CallOptions) => responses(caller, call, createRequest(key, next, options));
      for await (const response of caller.authorizedStream({ signal: options.signal, metadata }, open, {
        doubtsDenial: true,
      })) {
        attached = true;
        pause = firstPause;
        if (response.created) {
          // Without a start revision, a reconnected watch must continue from where the first one started.
          if (next === 0n) next = (response.header?.revision ?? 0n) + 1n;
          continue;
        }
        const revision = response.events.at(-1)?.kv?.modRevision ?? response.header?.revision ?? 0n;
        if (revision >= next) next = revision + 1n;
        yield { revision, events: response.events };
      }
    } catch (error) {
      if (over()) return;
      if (!(error instanceof EtcdError)) throw error;
      if (!attached || !mayComeBack(error)) throw error;
      options.onInterruption?.(error);
    }
    await sleep(pause, options.signal);
  }
}

/** One attempt, until the connection is lost or etcd ends the watch. */
async function* responses(
  caller: Caller,
  call: CallOptions,
  request: WatchRequest,
): AsyncGenerator<WatchResponse, void, undefined> {
  const stream = new BidiCall(caller.connection, watchMethod, call);
  await stream.send(request);
  let held: WatchResponse["events"] = [];
  for await (const response of stream.responses()) {
    if (response.compactRevision > 0n) throw new CompactedError(response.compactRevision);
    if (response.canceled) throw cancelled(response.cancelReason);
    const events = held.concat(response.events);
    // The last revision of a fragment may continue in the next one.
    const open = events.at(-1)?.kv?.modRevision;
    held = response.fragment ? events.splice(events.findIndex(({ kv }) => kv?.modRevision === open)) : [];
    if (!response.fragment || events.length > 0) yield { ...response, events };
  }
}

function createRequest(key: Bytes, startRevision: bigint, options: WatchOptions): WatchRequest {
  const value: WatchCreateRequest = {
    ...WatchCreateRequest.create(),
    key: bytesOf(key),
    rangeEnd: bytesOf(options.rangeEnd ?? ""),
    startRevision,
    prevKv: options.prevKv ?? false,
    fragment: options.fragment ?? false,
    progressNotify: options.progressNotify ?? false,
    filters: [...(options.filters ?? [])],
  };
  return { requestUnion: { $case: "createRequest", value } };
}

/** etcd gives the reason as Go prints a gRPC status (v3rpc/watch.go): "rpc error: code = NAME desc = DESCRIPTION". */
function cancelled(reason: string): EtcdError {
  const [, code, description] = /^rpc error: code = (\w+) desc = (.*)$/s.exec(reason) ?? [];
  const codes: Record<string, number> = {
    PermissionDenied: grpcStatus.PERMISSION_DENIED,
    Unauthenticated: grpcStatus.UNAUTHENTICATED,
    InvalidArgument: grpcStatus.INVALID_ARGUMENT,
    Unavailable: grpcStatus.UNAVAILABLE,
  };
  return new EtcdError("status", description ?? reason, codes[code ?? ""] ?? grpcStatus.CANCELLED);
}

function mayComeBack(error: EtcdError): boolean {
  if (error.kind !== "status") return true;
  const lasting: readonly (number | undefined)[] = [
    grpcStatus.OUT_OF_RANGE,
    grpcStatus.PERMISSION_DENIED,
    grpcStatus.INVALID_ARGUMENT,
    grpcStatus.UNIMPLEMENTED,
  ];
  return !lasting.includes(error.status);
}

function sleep(milliseconds: number, signal: AbortSignal | undefined): Promise<void> {
  return new Promise((resolve) => {
    const done = (): void => {
      clearTimeout(timer);
      signal?.removeEventListener("abort", done);
      resolve();
    };
    const timer = setTimeout(done, milliseconds);
    signal?.addEventListener("abort", done, { once: true });
  });
}
