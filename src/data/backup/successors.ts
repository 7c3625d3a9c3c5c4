/** Which of the clusters under one name has the present data. It needs only the manifests, and no record. Pure. */
import { isStale, type Backup, type Catalogue, type Successors } from "./backup.ts";
import { hasReplaced, maySucceed, namesakesIn, succeeds, wasTakenAt, type Namesake } from "./namesakes.ts";
import { ownAndEarlier, ownAndOthers } from "./owner.ts";
import type { Store, StoreTarget } from "./store.ts";

/** As if the cluster did not serve its own history. A cluster file's name has all its IDs, and so has no successor. */
export function successorsIn(catalogue: Catalogue, { cluster, target, isOfOnePlace }: Store): Successors | undefined {
  if (isOfOnePlace === true || (target === undefined && cluster !== undefined)) return undefined;
  const namesakes = namesakesIn(ownAndOthers(catalogue).backups, target?.name);
  const known = ownAndEarlier(catalogue).backups.filter((backup) => !isStale(backup));
  const isCertain = cluster !== undefined && [catalogue, catalogue.earlier].some((one) => one?.backups.some(counts));
  const start = isCertain ? known[0] : onlyRemaining(namesakes, known, target);
  // The source of a copy has lived on, so its successors are not those of the copy.
  if (start === undefined || !namesakes.some(({ last }) => last === start)) return undefined;
  const { present, contenders } = followed(start, namesakes, target);
  return {
    ...((present !== start || !isCertain) && { present: present.manifest.cluster }),
    contenders,
    related: relatedTo(start, namesakes, target),
  };
}

const counts = (backup: Backup): boolean => !isStale(backup);

/** For a target whose ID is unknown or has no backup. @param known the backups that would count for it otherwise */
function onlyRemaining(
  namesakes: readonly Namesake[],
  known: readonly Backup[],
  target: StoreTarget | undefined,
): Backup | undefined {
  const lasts = namesakes.map(({ last }) => last);
  const atEndpoints = target?.isNamed === true ? lasts.filter((last) => wasTakenAt(last, target.endpoints)) : [];
  const candidates = atEndpoints.length > 0 ? atEndpoints : namesakesIn(known, undefined).map(({ last }) => last);
  const [only, ...others] = withoutReplaced(candidates, target);
  return others.length === 0 ? only : undefined;
}

const withoutReplaced = (lasts: readonly Backup[], target: StoreTarget | undefined): Backup[] =>
  lasts.filter((last) => !lasts.some((later) => hasReplaced(later, last, target?.endpoints)));

const possibleAfter = (earlier: Backup, namesakes: readonly Namesake[], target: StoreTarget | undefined): Backup[] =>
  namesakes.filter((one) => maySucceed(one, earlier, target?.isNamed === true)).map(({ last }) => last);

function followed(
  present: Backup,
  namesakes: readonly Namesake[],
  target: StoreTarget | undefined,
): { present: Backup; contenders: Backup[] } {
  const others = namesakes.filter(({ last }) => last !== present);
  const contenders = withoutReplaced(possibleAfter(present, others, target), target);
  const [next, fork] = contenders;
  const isProven = next !== undefined && fork === undefined && hasReplaced(next, present, target?.endpoints);
  return isProven ? followed(next, others, target) : { present, contenders };
}

function relatedTo(start: Backup, namesakes: readonly Namesake[], target: StoreTarget | undefined): string[] {
  const found = new Set([start]);
  // The loop also visits what it adds.
  for (const earlier of found) for (const later of possibleAfter(earlier, namesakes, target)) found.add(later);
  const before = namesakes.map(({ last }) => last).filter((last) => succeeds(start, last));
  return [...found, ...before].map(({ manifest }) => manifest.cluster);
}
