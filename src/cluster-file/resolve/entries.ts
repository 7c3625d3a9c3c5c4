/** The members of a cluster file in one form, whether the file has a list or a mapping. */
import type { YamlPath } from "../problem.ts";
import type { ClusterFile } from "../shape/schema.ts";

type Written = Extract<ClusterFile["members"], readonly unknown[]>[number];

export interface MemberEntry extends Omit<Written, "name"> {
  readonly name: string;
  /** Path of the member in the file. */
  readonly at: YamlPath;
  /** Path of the member's name, and whether the name is a key. */
  readonly nameAt: { readonly path: YamlPath; readonly atKey: boolean };
}

export const spareEntriesOf = ({ heal }: ClusterFile): MemberEntry[] =>
  typeof heal === "object" ? memberEntries(heal.spares ?? [], [], ["heal", "spares"]) : [];

/**
 * @param skipped indexes in the original list of the members that were removed from `members`
 * @param path where they are in the file
 */
export function memberEntries(
  members: ClusterFile["members"],
  skipped: readonly number[] = [],
  path: YamlPath = ["members"],
): MemberEntry[] {
  if (Array.isArray(members)) {
    const written = Array.from({ length: members.length + skipped.length }, (_, index) => index).filter(
      (index) => !skipped.includes(index),
    );
    return members.map((member, index) => {
      const at = [...path, written[index] ?? index];
      return { ...member, at, nameAt: { path: [...at, "name"], atKey: false } };
    });
  }
  return Object.entries(members).map(([name, member]) => {
    const at = [...path, name];
    const fields = typeof member === "string" ? { address: member } : member;
    return { ...fields, name, at, nameAt: { path: at, atKey: true } };
  });
}
