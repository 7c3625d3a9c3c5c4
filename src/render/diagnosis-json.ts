/** A diagnosis as JSON. Numbers of 64 bits are decimal texts, and what is unknown is left out. */
import type { Diagnosed } from "../engine/recovery/diagnosis.ts";
import { commitOf } from "../engine/copies/rank.ts";
import type { SetAside } from "../engine/copies/set-aside.ts";
import type { Survivor } from "../engine/recovery/survivor.ts";

type Column =
  | "member"
  | "memberId"
  | "source"
  | "term"
  | "lastTerm"
  | "lastIndex"
  | "commit"
  | "consistentIndex"
  | "revision";

export function survivorJson(one: Survivor): Record<Column, string | undefined> & { hash: number | undefined } {
  const { name: member, id: memberId, log, store } = one;
  return {
    ...{ member, memberId, source: store?.source ?? (log && "disk"), term: log?.term.toString() },
    ...{
      lastTerm: log?.lastTerm.toString(),
      lastIndex: log?.lastIndex.toString(),
      commit: (log ?? store) && String(commitOf(one)),
    },
    ...{
      consistentIndex: store?.consistentIndex.toString(),
      revision: store?.revision.toString(),
      hash: store?.hash?.hash,
    },
  };
}

const decimal = (_key: string, value: unknown): unknown => (typeof value === "bigint" ? String(value) : value);

export const setAsideJson = (setAside: readonly SetAside[]): unknown => JSON.parse(JSON.stringify(setAside, decimal));

export function diagnosisJson(cluster: string, { diagnosis, survivors }: Diagnosed): object {
  const { summary, members, choice, record } = diagnosis;
  return {
    ...{ type: "diagnosis", cluster, case: diagnosis.case, summary, members },
    survivors: survivors.map((one) => ({ ...survivorJson(one), damage: one.damage, isUnchecked: one.isUnchecked })),
    setAside: diagnosis.setAside && setAsideJson(diagnosis.setAside),
    coordination: diagnosis.coordination,
    userDifferences: diagnosis.userDifferences,
    enabledAuth: diagnosis.enabledAuth,
    hasUnlistedLeases: diagnosis.hasUnlistedLeases,
    choice: choice && {
      survivor: choice.survivor,
      why: choice.why,
      saved: choice.saved?.toString(),
      bumpTo: record?.bumpTo,
      term: record?.term,
      ...JSON.parse(JSON.stringify({ ...choice.loss, mending: choice.source.mending }, decimal)),
    },
  };
}
