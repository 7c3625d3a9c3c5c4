/**
 * A file request can wait in Node's thread pool while all threads sleep, until the next request wakes one. Before 2.41,
 * glibc can lose such a wake-up (its bug 25847). A run that waits for nothing else would hang.
 */
import { access } from "node:fs";

const everyMs = 5_000;

/** Make a request now and then. It does not keep the process alive. */
export function keepThreadPoolAwake(): void {
  setInterval(() => access("/", () => undefined), everyMs).unref();
}
