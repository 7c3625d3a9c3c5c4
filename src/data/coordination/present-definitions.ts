/** Reads Patroni's definitions from a running cluster, and asks whether its history continues the old data. */
import type { Member } from "../../adapters/etcd/cluster.ts";
import { keyText, parseKey } from "../keys/key-text.ts";
import { compareLineage, reasonText } from "../lineage/compare.ts";
import { anchorDigest, type Anchor, type DataIdentity } from "../lineage/identity.ts";
import { changedValue, type DefinitionName, type DefinitionValues } from "./definitions.ts";

export type PresentValue = DefinitionValues["present"];

/** @param deadline milliseconds for each request @throws EtcdError, also when the member has no quorum */
export async function presentValues(
  member: Member,
  names: readonly DefinitionName[],
  deadline: number,
): Promise<PresentValue[]> {
  await member.proveQuorum(deadline);
  const { kv } = await member.keys();
  const v2 = names.some(({ api }) => api === "v2") ? await member.v2Keys?.(deadline) : undefined;
  async function read({ key, api }: DefinitionName): Promise<PresentValue> {
    if (api === "v3") return (await kv.range(parseKey(key), {}, { deadline })).kvs[0] ?? "absent";
    if (v2 === undefined) return "unknown";
    const value = v2.find(({ path }) => keyText(Buffer.from(path)) === key)?.value;
    return value === undefined ? "absent" : { value: Buffer.from(value) };
  }
  return Promise.all(names.map(read));
}

export interface Histories {
  /** That of the old data. */
  readonly revision: bigint;
  /** What a manifest says of the old data. Without it, the definitions themselves must show one history. */
  readonly recorded: DataIdentity | undefined;
  readonly live: DataIdentity;
}

/** @returns why the present values are not known to be the later ones; undefined when they are */
export function whyBroken(
  all: readonly DefinitionValues[],
  { revision, recorded, live }: Histories,
): string | undefined {
  const sampleOf = (side: "old" | "present"): DataIdentity["sample"] => ({
    revision,
    anchors: all.flatMap((one) => anchorsOf(one.key, one[side])),
    isWhole: true,
  });
  const byKeys = compareLineage({ revision, sample: sampleOf("old") }, { ...live, sample: sampleOf("present") });
  // Two clusters that were set up alike have the same revisions, with other values.
  const isTwin = all.some((one) => (changedValue(one)?.modRevision ?? Infinity) <= revision);
  const byValues = isTwin ? ({ kind: "other-keys", revision } as const) : undefined;
  const reason = (recorded && compareLineage(recorded, live).reason) ?? byKeys.reason ?? byValues;
  if (reason !== undefined) return `the cluster does not continue the old data: ${reasonText(reason)}`;
  if (recorded !== undefined || byKeys.relation === "continues") return undefined;
  return "nothing shows that the cluster continues the old data";
}

function anchorsOf(key: string, value: PresentValue | undefined): Anchor[] {
  if (typeof value !== "object" || value.createRevision === undefined || value.modRevision === undefined) return [];
  return [{ digest: anchorDigest(parseKey(key)), created: value.createRevision, modified: value.modRevision }];
}
