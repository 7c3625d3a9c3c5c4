import { setFlagsFromString } from "node:v8";

/**
 * Each request leaves garbage that only a full collection frees, and by default V8 waits with that until the heap has
 * grown fourfold. Only these commands change that, since Node's own modules load more slowly once a flag is set.
 */
export function keepHeapTight(): void {
  setFlagsFromString("--heap-growing-percent=40");
}
