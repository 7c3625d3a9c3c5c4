/** The keys and values of a workload. Pure. */

/** Number of keys that only one writer writes. */
const partition = 4;
/** Every n-th write also writes the key that all writers share. */
const sharedEvery = 4;
const digits = 10;

export const sharedKey = (prefix: string): string => `${prefix}shared/register`;
export const sharedPrefix = (prefix: string): string => `${prefix}shared/`;
export const ownPrefix = (prefix: string, writer: string): string => `${prefix}${writer}/`;
export const leaseKey = (prefix: string): string => `${prefix}lease`;

export function ownKeys(prefix: string, writer: string): string[] {
  return Array.from({ length: partition }, (_, index) => `${ownPrefix(prefix, writer)}${index}`);
}

/** A writer's own key comes first: it shows whether the write has already been applied. @param sequence from 1 */
export function keysOfWrite(prefix: string, writer: string, sequence: number): [string, ...string[]] {
  const own = `${ownPrefix(prefix, writer)}${sequence % partition}`;
  return sequence % sharedEvery === 0 ? [own, sharedKey(prefix)] : [own];
}

/** Values grow with the sequence in etcd's order, which compares byte by byte. */
export function valueOf(writer: string, sequence: number): string {
  return `${String(sequence).padStart(digits, "0")}.${writer}`;
}

/** Greater than every other value. */
export const lastValue = `${"9".repeat(digits)}.end`;

/** The value as it is stored: padded to a number of bytes. */
export const padded = (value: string, bytes: number): string => `${value} `.padEnd(bytes, ".");

/** The value without its padding. */
export function unpadded(stored: string): string {
  const end = stored.indexOf(" ");
  return end === -1 ? stored : stored.slice(0, end);
}
