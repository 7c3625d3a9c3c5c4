/** Keys and their differences, one line each. Columns have fixed widths, so that lines can be printed as they come. */
import type { KeyDifference, KeyState } from "../data/keys/differences.ts";
import { leaseText } from "../data/keys/key-set.ts";
import { bytesField, keyText } from "../data/keys/key-text.ts";
import { size } from "./size.ts";
import type { Style } from "./style.ts";

const row = (bytes: string, created: string, modified: string, version: string, lease: string, key: string): string =>
  `${bytes.padStart(8)} ${created.padStart(10)} ${modified.padStart(10)} ${version.padStart(7)}  ${lease.padEnd(16)}  ${key}`;

export const keyHeading = row("SIZE", "CREATED", "MODIFIED", "VERSION", "LEASE", "KEY");

export const keyLine = (key: Uint8Array, { bytes, createRevision, modRevision, version, lease }: KeyState): string =>
  row(
    size(bytes),
    String(createRevision),
    String(modRevision),
    String(version),
    lease === 0n ? "-" : leaseText(lease),
    keyText(key),
  );

export const differenceSign = (change: KeyDifference["change"], style: Style): string => {
  if (change === "added") return style.green("+");
  return change === "removed" ? style.red("-") : style.yellow("~");
};

export function differenceLine({ key, change, before, after }: KeyDifference, style: Style): string {
  const states = [before, after].flatMap((state) => (state === undefined ? [] : [stateText(state)]));
  return `${differenceSign(change, style)} ${keyText(key)}  ${style.dim(`${change === "lease" ? "same value: " : ""}${states.join(" -> ")}`)}`;
}

/** The keys of an export have no revision. */
const stateText = ({ bytes, modRevision, lease }: KeyState): string =>
  `${size(bytes)}${modRevision === 0n ? "" : `, revision ${modRevision}`}${lease === 0n ? "" : `, lease ${leaseText(lease)}`}`;

export const keyJson = (key: Uint8Array, state: KeyState): object => ({
  ...bytesField("key", key),
  ...stateJson(state),
});

const stateJson = ({ bytes, createRevision, modRevision, version, lease }: KeyState): object => ({
  bytes,
  createRevision: String(createRevision),
  modRevision: String(modRevision),
  version: String(version),
  lease: lease === 0n ? null : leaseText(lease),
});

export const differenceJson = ({ key, change, before, after }: KeyDifference): object => ({
  type: "key-difference",
  ...bytesField("key", key),
  change,
  before: before === undefined ? null : stateJson(before),
  after: after === undefined ? null : stateJson(after),
});
