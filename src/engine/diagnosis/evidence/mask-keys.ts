/** Hides the names of keys. Each part between slashes becomes a number, so keys keep their common prefixes. Pure. */
import type { NamedAmountEvidence } from "./api-evidence.ts";
import type { ClusterEvidence } from "./cluster-evidence.ts";
import { maskKeys } from "./log/mask-keys.ts";

export function withMaskedKeys(evidence: ClusterEvidence): ClusterEvidence {
  const numbers = new Map<string, number>();
  const mask = (key: string): string =>
    key.replaceAll(/[^/]+/g, (part) => {
      const number = numbers.get(part) ?? numbers.size + 1;
      numbers.set(part, number);
      return `k${number}`;
    });
  const masked = (rows: readonly NamedAmountEvidence[]): NamedAmountEvidence[] =>
    rows.map((row) => ({ ...row, name: mask(row.name) }));
  const { usage, members } = evidence;
  return {
    ...evidence,
    areKeysMasked: true,
    usage: usage && {
      ...usage,
      prefixes: masked(usage.prefixes),
      largest: masked(usage.largest),
      mostRewritten: masked(usage.mostRewritten),
    },
    members: members.map((member) => ({ ...member, log: member.log && maskKeys(member.log, mask) })),
  };
}
