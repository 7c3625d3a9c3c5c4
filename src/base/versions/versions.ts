/** etcd version numbers. A user writes exact versions (three numbers); a member may also run 3.6.0-rc.1. */
import { QuorateError } from "../errors/errors.ts";

interface Version {
  readonly major: number;
  readonly minor: number;
  readonly patch: number;
}

const exact = /^(0|[1-9]\d{0,5})\.(0|[1-9]\d{0,5})\.(0|[1-9]\d{0,5})$/;
const prerelease = /^\d+\.\d+\.\d+-(alpha|beta|rc)[.\d]*$/;

/** Parses an exact version such as "3.5.30". @throws QuorateError E_RELEASE_VERSION, with advice. */
export function parseVersion(text: string): Version {
  const found = exact.exec(text);
  if (found !== null) return { major: Number(found[1]), minor: Number(found[2]), patch: Number(found[3]) };
  throw new QuorateError("E_RELEASE_VERSION", `${JSON.stringify(text)} is not an exact etcd version`, {
    expected: "three numbers, for example 3.5.30",
    found: JSON.stringify(text),
    next: adviceFor(text),
  });
}

/** A version or a line without the `v` that etcd's tags and images have: v3.5.30 → 3.5.30. */
export const withoutTagPrefix = (text: string): string => text.replace(/^v(?=\d)/i, "");

/** Whether this is a version that parseVersion accepts. */
export function isExactVersion(text: string): boolean {
  return exact.test(text);
}

/** Whether this names a release that is not final, such as 3.8.0-alpha.0. */
export function isPrerelease(text: string): boolean {
  return prerelease.test(text);
}

/** Pads each number with zeros, so that versions can be compared as text. */
const sortable = (version: string): string => version.replaceAll(/\d+/g, (digits) => digits.padStart(9, "0"));

/** Negative when a is older than b, positive when newer, 0 when equal. Fits Array.sort for oldest first. */
export function compareVersions(a: string, b: string): number {
  const [left, right] = [sortable(a), sortable(b)];
  return left === right ? 0 : left < right ? -1 : 1;
}

/** The line that a version belongs to: "3.5" for 3.5.30 and for 3.5.0-rc.1. */
export const lineOf = (version: string): string => version.split(".").slice(0, 2).join(".");

/** Versions with the newest first, each once. */
export function newestFirst(versions: readonly string[]): string[] {
  return [...new Set(versions)].sort((a, b) => compareVersions(b, a));
}

/** Versions with the oldest first, each once. */
export const oldestFirst = (versions: readonly string[]): string[] => newestFirst(versions).reverse();

/** Minor versions from a to b, negative when b is older; infinite between major versions. */
export function minorsApart(a: string, b: string): number {
  const [[major = 0, minor = 0] = [], [toMajor = 0, toMinor = 0] = []] = [a, b].map((one) =>
    one.split(".").map(Number),
  );
  return major === toMajor ? toMinor - minor : (toMajor - major) * Number.POSITIVE_INFINITY;
}

/** Whether the version is in any of the ranges. `from` is part of a range, `below` is not. */
export function within(
  version: string,
  ranges: readonly { readonly from?: string; readonly below?: string }[],
): boolean {
  return ranges.some(
    ({ from, below }) =>
      (from === undefined || compareVersions(version, from) >= 0) &&
      (below === undefined || compareVersions(version, below) < 0),
  );
}

function adviceFor(text: string): string {
  const trimmed = text.trim().replace(/^v/i, "");
  if (exact.test(trimmed)) return `write ${trimmed}, with no "v" and no spaces`;
  if (prerelease.test(trimmed))
    return "use a final version: alpha, beta and rc releases are for testing, not for production data";
  if (/^\d+\.\d+$/.test(trimmed))
    return `write the patch as well, in the form ${trimmed}.N: it decides which known faults a cluster has`;
  if (/^(latest|stable|newest|current)$/i.test(trimmed))
    return "leave the version out, and the newest available one is used; or write one such as 3.5.30";
  return "write three numbers, for example 3.5.30, or leave the version out to get the newest available one";
}

/** It stands for the version of a database that names none, as one that a restore has written and no etcd has opened. */
export const unnamedVersion = "unnamed";
