export interface CallOptions {
  /** Milliseconds from now for the whole call; unary calls should have one. Sent to the server and enforced here. */
  readonly deadline?: number | undefined;
  /** Instead of a deadline: milliseconds without any part of the response after which the call fails. */
  readonly idleMs?: number | undefined;
  /** Cancels the call: it rejects with status CANCELLED and the signal's reason as cause. */
  readonly signal?: AbortSignal | undefined;
  /** Further request headers, such as etcd's `token`. */
  readonly metadata?: Readonly<Record<string, string>> | undefined;
}
