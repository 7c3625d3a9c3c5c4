/** The last change that quorate has made to each of etcd's users, on whichever machine. Pure. */
import * as z from "zod/mini";

const changeShape = z.object({
  /** Milliseconds since the epoch, and later than the change before it. 0: an earlier release has made it. */
  at: z.number(),
  isCreated: z.optional(z.boolean()),
  isRemoved: z.optional(z.boolean()),
  /** When quorate has last set how the user logs in. */
  passwordAt: z.optional(z.number()),
  isGenerated: z.optional(z.boolean()),
  /** An auth revision (decimal) of etcd that has this change. While it is pending, that of the change before it. */
  revision: z.optional(z.string().check(z.regex(/^\d{1,19}$/))),
  /** What etcd has made of it was not read yet. */
  isPending: z.optional(z.boolean()),
  /** etcd's hash of a created user's password, in base64; "" for none. It belongs in no plan, bundle or export. */
  hash: z.optional(z.base64()),
  /** The user was removed, and only records that nobody has signed say that it was created again. */
  isUnconfirmed: z.optional(z.boolean()),
});

export type UserChange = z.infer<typeof changeShape>;

/** By the name of the user. */
export type UserChanges = ReadonlyMap<string, UserChange>;

const storedShape = z.array(z.extend(changeShape, { user: z.string() }));

export type StoredChanges = z.infer<typeof storedShape>;

/** @returns none for a value of another shape */
export const parseChanges = (stored: unknown): UserChanges =>
  new Map((storedShape.safeParse(stored).data ?? []).map(({ user, ...change }) => [user, change]));

/** In one order, so that machines which know the same write the same text. */
export const storedChanges = (changes: UserChanges): StoredChanges =>
  storedShape.parse(
    Array.from(changes, ([user, change]) => ({ ...change, user })).sort((a, b) => (a.user < b.user ? -1 : 1)),
  );

export const withoutHashes = (stored: unknown): StoredChanges =>
  storedChanges(parseChanges(stored)).map(({ hash: _hash, ...change }) => change);

/**
 * The later change of each user wins, and no user is forgotten.
 * @param areSigned otherwise their changes supply no hash, and lift no removal
 */
export function joinChanges(ours: UserChanges, theirs: UserChanges, areSigned: boolean): UserChanges {
  const joined = new Map(ours);
  for (const [user, offered] of theirs) {
    const own = ours.get(user);
    const wasRemoved = own?.isRemoved === true || own?.isUnconfirmed === true;
    const other = areSigned ? offered : { ...offered, hash: undefined, isUnconfirmed: wasRemoved || undefined };
    if (own === undefined || other.at > own.at) joined.set(user, other);
    else if (other.at === own.at) joined.set(user, moreComplete(own, other));
  }
  return joined;
}

/** Earlier releases have kept no time, so a removal may be the later one. */
function moreComplete(own: UserChange, other: UserChange): UserChange {
  if (own.isRemoved !== other.isRemoved) return own.isRemoved === true ? own : other;
  return own.hash === undefined && other.hash !== undefined ? other : own;
}

/** A time for the next change, even if the clock of the last one was ahead. */
export const timeAfter = (last: Pick<UserChange, "at"> | undefined, now: number): number =>
  Math.max((last?.at ?? 0) + 1, now);

export const needsReading = ({ isPending, isCreated, isRemoved, hash }: UserChange): boolean =>
  isPending === true || (isCreated === true && isRemoved !== true && hash === undefined);

/** What a serving member has. The hashes are in base64, by user. */
export interface SeenUsers {
  readonly revision: bigint;
  readonly hashes: ReadonlyMap<string, string>;
}

/** Completes the changes that need it with what etcd has made of them. */
export function settledChanges(changes: UserChanges, { revision, hashes }: SeenUsers, now: number): UserChanges {
  const settled = new Map(changes);
  for (const [user, change] of changes) {
    const earlier = BigInt(change.revision ?? 0);
    // Such a cluster has begun again, or has data from before the change.
    if (!needsReading(change) || (change.isPending !== true && revision < earlier)) continue;
    const hash = hashes.get(user);
    const at = timeAfter(change, now);
    const read = { at, revision: String(revision > earlier ? revision : earlier), isPending: undefined };
    if (change.isCreated !== true) settled.set(user, { ...change, ...read });
    else if (change.isRemoved === true || hash === undefined)
      settled.set(user, { ...read, isCreated: true, isRemoved: true });
    else settled.set(user, { ...change, ...(change.isPending === true && read), hash, isUnconfirmed: undefined });
  }
  return settled;
}
