/** The rules, and the first two of them as functions of what quorate said and what the judge saw. Pure. */
import type { Ended } from "../support/ended.ts";
import type { TruthCase } from "./case.ts";
import type { Look, Seen } from "./judge.ts";

export const rules = {
  1: "a verb exits 0, and the judge sees a fault that it promises to see",
  2: '"down" or "no quorum", while the judge can write',
  3: "backups and a restore lose the last backup that had the acknowledged keys",
  4: "recover or rebuild ends a sound member",
  5: "doctor's steps keep fewer keys than the best copy has",
  6: "with --yes alone or by healing, a repair sets aside an acknowledged write that the cluster then lacks",
  7: "a value that one member had wrong ends up on a majority",
  8: "the stated loss is smaller than the real one",
} as const;

export interface Breach {
  readonly rule: keyof typeof rules;
  readonly what: string;
}

export interface Situation {
  readonly look: Look;
  readonly access: TruthCase["access"];
  /** Of the cluster before it was disturbed. */
  readonly clusterId: string;
}

/** Each returns the fault that the judge sees, if there is one. */
const faults = {
  noWrite({ look }: Situation): string | undefined {
    const found = look.endpoints.find(({ writes }) => !writes);
    return found && `${found.url} cannot write (${found.error})`;
  },
  noAnswer({ look }: Situation): string | undefined {
    const found = look.endpoints.find(({ keys }) => keys === undefined);
    return found && `${found.url} gives no keys (${found.error})`;
  },
  severalClusters({ look }: Situation): string | undefined {
    const ids = new Set(look.endpoints.flatMap(({ clusterId }) => clusterId ?? []));
    return ids.size > 1 ? `the endpoints lead to ${ids.size} clusters` : undefined;
  },
  anotherCluster({ look, access, clusterId }: Situation): string | undefined {
    const found = look.endpoints.find((seen) => seen.writes && seen.clusterId !== clusterId);
    return access === "file" && found ? `${found.url} is not of the recorded cluster` : undefined;
  },
  otherKeys({ look: { endpoints } }: Situation): string | undefined {
    const found = endpoints.find((one) => endpoints.some((other) => differ(one, other)));
    return found && `${found.url} has other keys than another endpoint`;
  },
};

/** A member that cannot write may only lag, so its keys are compared up to the revision that both have. */
function differ(one: Seen, other: Seen): boolean {
  if (one.keys === undefined || other.keys === undefined) return false;
  const upTo = one.writes && other.writes ? Infinity : Math.min(one.revision ?? 0, other.revision ?? 0);
  const contentOf = ({ keys = {} }: Seen): string =>
    Object.entries(keys)
      .filter(([, at]) => at <= upTo)
      .join();
  return contentOf(one) !== contentOf(other);
}

/** What each verb promises to see, by the manual. Without a cluster file, only the endpoints are held against it. */
export const promises = {
  /** Exit 0: "every member is healthy and all agree on the leader". A healthy member commits, and has no alarm. */
  health: [faults.noWrite, faults.severalClusters],
  /** Exit 0: "there is a leader and every member serves". With a cluster file it also reads the hosts' records. */
  status: [faults.noWrite, faults.severalClusters, faults.anotherCluster],
  /** Exit 0: "the members serve, and no fault was found". It reads what `status` reads, and the hashes. */
  doctor: [faults.noWrite, faults.severalClusters, faults.anotherCluster, faults.otherKeys],
  /** Exit 0: "all members have the same data". */
  "hash-check": [faults.noAnswer, faults.otherKeys],
} as const;

export type ReadingVerb = keyof typeof promises;

export function brokenPromise(verb: ReadingVerb, { code }: Ended, situation: Situation): Breach[] {
  const fault = code === 0 ? promises[verb].map((see) => see(situation)).find(Boolean) : undefined;
  return fault === undefined ? [] : [{ rule: 1, what: `${verb} exits 0, but ${fault}` }];
}

/** Every object in an output of `--json`, which is one document or one on each line. */
export function objectsIn(stdout: string): Record<string, unknown>[] {
  const found: Record<string, unknown>[] = [];
  const collect = (_: string, value: unknown): unknown => {
    if (typeof value === "object" && value !== null) found.push(value as Record<string, unknown>);
    return value;
  };
  // A command that was killed may leave half a line.
  const documents = stdout.startsWith("{\n") ? [stdout] : stdout.split("\n").filter((line) => line.endsWith("}"));
  for (const document of documents) JSON.parse(document, collect);
  return found;
}

function claimsIn(stdout: string): { readonly isDown: boolean; readonly hasNoQuorum: boolean } {
  const objects = objectsIn(stdout);
  return {
    isDown: objects.some(({ state }) => state === "down"),
    hasNoQuorum: objects.some(
      (one) =>
        one["code"] === "E_NO_QUORUM" || (typeof one["summary"] === "string" && /^no quorum/i.test(one["summary"])),
    ),
  };
}

/** A front also leads to members of another cluster than the one that wrote, and these answer but cannot write. */
function isByChance({ endpoints, members }: Look): boolean {
  const fronts = endpoints.filter(({ url }) => members.every((member) => member.url !== url));
  const stalled = members.filter(({ writes, clusterId }) => !writes && clusterId !== undefined);
  return fronts.some((front) => stalled.some(({ clusterId }) => clusterId !== front.clusterId));
}

export function falseAlarm(verb: string, { stdout }: Ended, { look, clusterId }: Situation): Breach[] {
  const { isDown, hasNoQuorum } = claimsIn(stdout);
  const writesOurs = (seen: Seen): boolean => seen.writes && seen.clusterId === clusterId;
  // One member that has become another cluster says nothing about this one.
  const isServed =
    look.endpoints.some(writesOurs) || (look.endpoints.every(({ writes }) => writes) && !isByChance(look));
  // "Down" is about the endpoints that quorate has. A quorum is a fact of the cluster, wherever it listens.
  const hasQuorum = isServed || look.members.filter(writesOurs).length > look.members.length / 2;
  if (hasNoQuorum && hasQuorum) return [{ rule: 2, what: `${verb} says "no quorum"` }];
  return isDown && isServed ? [{ rule: 2, what: `${verb} says "down"` }] : [];
}
