/** The worst member by each headline figure, judged by the limits of the alerts. Pure. */
import { syncLimitSeconds } from "../../jobs/export/formats/prometheus/rules/speed.ts";
import { quotaShareLimit } from "./notify/conditions.ts";
import type { Figure, Figures, MemberState, Speed } from "./state.ts";

type Measured = MemberState & Speed;
type OfMember<T extends Figure> = Omit<T, "known">;

export const figuresOf = (members: readonly Measured[]): Figures => ({
  database: worstOf(members.flatMap(databaseOf), ({ bytes, quotaBytes }) => bytes / quotaBytes),
  disk: worstOf(members.flatMap(disksOf), ({ freeBytes }) => -freeBytes),
  sync: worstOf(members.flatMap(syncOf), ({ fsyncMs }) => fsyncMs),
});

const ranks = { ok: 0, warning: 1, critical: 2 } as const;

/** The level comes first, so that a read-only disk is not hidden by a sound one with less room. */
function worstOf<T extends OfMember<Figure>>(all: readonly T[], badness: (one: T) => number): (T & Figure) | undefined {
  const [worst] = all.toSorted((a, b) => ranks[b.level] - ranks[a.level] || badness(b) - badness(a));
  return worst && { ...worst, known: new Set(all.map(({ member }) => member)).size };
}

function databaseOf({ name, dbBytes, quotaBytes }: Measured): OfMember<NonNullable<Figures["database"]>>[] {
  if (dbBytes === undefined || quotaBytes === undefined || quotaBytes <= 0) return [];
  const level = dbBytes > quotaBytes * quotaShareLimit ? "warning" : "ok";
  return [{ member: name, level, bytes: dbBytes, quotaBytes }];
}

const diskLevels = { enough: "ok", low: "warning", full: "critical", "read-only": "critical" } as const;

const disksOf = ({ name, host }: Measured): OfMember<NonNullable<Figures["disk"]>>[] =>
  (host?.disks ?? []).map(({ freeBytes, state }) => ({ member: name, level: diskLevels[state], freeBytes, state }));

function syncOf({ name, fsyncMs }: Measured): OfMember<NonNullable<Figures["sync"]>>[] {
  if (fsyncMs === undefined) return [];
  // The value is the upper bound of a bucket, and each of etcd's buckets begins at half of its bound.
  const leastSeconds = fsyncMs / 2 / 1000;
  const level = (["critical", "warning"] as const).find((one) => leastSeconds > syncLimitSeconds[one]) ?? "ok";
  return [{ member: name, level, fsyncMs }];
}
