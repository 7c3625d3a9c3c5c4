/** The version that a check is for, and the members that it concerns. */
import { QuorateError } from "../../base/errors/errors.ts";
import { newestKnownLine } from "../../base/versions/known-versions.ts";
import { lineAfter } from "../../base/versions/hops.ts";
import { isExactVersion, lineOf, minorsApart, withoutTagPrefix } from "../../base/versions/versions.ts";
import type { SeenMember, SeenUpgrade } from "./check.ts";

/** @returns an exact version or a minor version @throws QuorateError E_RELEASE_VERSION */
export function askedVersion(text: string): string {
  const plain = withoutTagPrefix(text.trim());
  if (isExactVersion(plain) || isExactVersion(`${plain}.0`)) return plain;
  throw new QuorateError("E_RELEASE_VERSION", "--to names no version of etcd", {
    found: JSON.stringify(text.slice(0, 100)),
    next: "write a minor version such as 3.6, or a released version such as 3.6.16",
  });
}

/** @param lowest the oldest version among the members @throws QuorateError E_USAGE */
export function targetAfter(lowest: string, asked: string | undefined): string {
  const line = lineOf(lowest);
  if (asked !== undefined && minorsApart(line, asked) < 0)
    throw new QuorateError("E_USAGE", `--check is for upgrades, and ${asked} is older than ${line}`, {
      next: "name a newer version, or leave --to out",
    });
  if (asked !== undefined) return asked;
  if (minorsApart(line, newestKnownLine) > 0) return lineAfter(`${line}.0`, 1);
  throw new QuorateError("E_USAGE", `this is etcd ${line}, and this quorate knows no newer minor version`, {
    next: "name a version with --to",
  });
}

/** Without a program, the rules are those of a patch that may not exist. */
export const shownTarget = ({ program, asked, to }: SeenUpgrade): string => ("version" in program ? to : asked);

/** Its exact version, or else the one in its data, such as "3.5.0". */
export const versionOf = ({ version, database }: SeenMember): string | undefined => version ?? database?.clusterVersion;

/** The members that run this minor version and are to leave it. */
export const leaving = ({ members, to }: SeenUpgrade, line: string): SeenMember[] =>
  members.filter((member) => lineOf(versionOf(member) ?? "") === line && minorsApart(line, to) === 1);

export const namesOf = (members: readonly SeenMember[]): string[] => members.map(({ name }) => name);
