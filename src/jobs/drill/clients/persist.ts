/** A request of an ordinary client with retries: short attempts, each at another endpoint, until a timeout. */
import type { CallOptions, KeyClient } from "../../../adapters/etcd/keys/api.ts";
import { EtcdError } from "../../../adapters/etcd/cluster.ts";
import { etcdErrorName } from "../../../adapters/etcd/keys/error-names.ts";
import type { Retry } from "../history.ts";
import type { Endpoint, Endpoints } from "./endpoints.ts";

/** Milliseconds. */
export interface Persistence {
  /** Timeout of one attempt. */
  readonly attempt: number;
  /** Timeout of the request with all its attempts. */
  readonly overall: number;
  /** Number of the endpoint that is tried first, while it answers; undefined: all are used in turn. */
  readonly home?: number | undefined;
}

export interface Persisted<T> {
  /** Undefined when it failed. */
  readonly answer: T | undefined;
  readonly via: string | undefined;
  readonly failure: string | undefined;
  readonly retries: readonly Retry[] | undefined;
}

/** Status codes after which a retry is useless: INVALID_ARGUMENT, NOT_FOUND, PERMISSION_DENIED, UNIMPLEMENTED. */
const final: readonly (number | undefined)[] = [3, 5, 7, 12];
/**
 * Errors with these codes after which a retry can succeed, because users changed during the request. etcd's own client
 * retries after the first (clientv3/retry_interceptor.go). The second occurs while authentication is being enabled.
 */
const temporary: readonly (string | undefined)[] = ["AuthOldRevision", "UserEmpty"];
/** Maximum number of retries that are recorded per request. */
const retriesKept = 8;
/** Milliseconds between attempts, doubling from the second retry on; the first follows at once. */
const [firstPause, longestPause] = [10, 100];

/**
 * The call must be safe to send more than once. Errors of etcd and the network are returned, not thrown.
 * @param clock milliseconds, for the times of the retries
 */
export async function persist<T>(
  endpoints: Endpoints,
  { attempt, overall, home }: Persistence,
  clock: () => number,
  call: (client: KeyClient, options: CallOptions) => Promise<T>,
): Promise<Persisted<T>> {
  const end = clock() + overall;
  const retries: Retry[] = [];
  const reported = (): readonly Retry[] | undefined => (retries.length === 0 ? undefined : retries);
  let endpoint: Endpoint | undefined;
  for (let pause = 0; ; pause = Math.min(Math.max(firstPause, 2 * pause), longestPause)) {
    endpoint = endpoints.next(endpoint, home);
    const { url } = endpoint;
    try {
      const deadline = Math.max(1, Math.min(attempt, end - clock()));
      const answer = await call(endpoint.client, { deadline });
      return { answer, via: url, failure: undefined, retries: reported() };
    } catch (error) {
      if (!(error instanceof EtcdError)) throw error;
      endpoints.reportError(endpoint, error);
      if (retries.length < retriesKept) retries.push({ via: url, at: clock(), why: error.message });
      const isFinal = final.includes(error.status) && !temporary.includes(etcdErrorName(error));
      if (clock() >= end || isFinal)
        return { answer: undefined, via: undefined, failure: error.message, retries: reported() };
    }
    if (pause > 0) await new Promise((resolve) => setTimeout(resolve, pause));
  }
}
