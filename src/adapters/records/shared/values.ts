/** The records that are shared as one value each, of which the later one replaces the earlier. */
import { existsSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { sha256Of } from "../../../base/files/digest.ts";
import { homeOf, joinPlaces, onSameMachine } from "../../../cluster-file/former-members.ts";
import type { Replacement } from "../../../cluster-file/replacements.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import type { TrustAnchors } from "../../pki/authority.ts";
import type { Succession } from "../../pki/ca-succession.ts";
import { readPause, readReplacements, writePause, writeReplacements, type Pause } from "../healing.ts";
import type { ExportRecord, Formed, Ledger } from "../ledger.ts";
import { switchValue } from "./switch-value.ts";
import { usersValue } from "./users-value.ts";
import { appliedFileIn, joinChanges, type AppliedFile, type FileChange } from "../applied-file.ts";

export interface SharedValue<T = unknown> {
  /** @returns undefined when this machine has none */
  read(): Promise<T | undefined>;
  /** Takes another machine's value. */
  adopt(theirs: T | undefined): Promise<void>;
  /** Adds to the adopted value what only this machine had, for a list that both have changed. */
  keep?(ours: T): Promise<void>;
  /** `adopt` itself keeps what only this machine has, which the hosts then still lack. */
  readonly isJoined?: true;
}

/**
 * @param ownCa only where the CA is quorate's own. Any other key that signs may lie on a host, so the hosts' records
 *   then name no machine that this one does not know already
 */
export function sharedValues(
  spec: Spec,
  ledger: Ledger,
  ownCa: Succession | undefined,
  isSigned: boolean,
): Record<string, SharedValue> {
  const { stateDir } = spec;
  const namesMachines = ownCa !== undefined;
  return {
    formed: formedValue(ledger, namesMachines),
    version: value<string>({
      read: () => ledger.chosenVersion(),
      adopt: async (version) => (version === undefined ? undefined : ledger.recordVersion(version)),
    }),
    members: list(
      () => ledger.knownMembers(),
      async (members) => ledger.recordKnownMembers(await asSeenFromHere(members, spec, ledger, namesMachines)),
    ),
    exports: value<readonly ExportRecord[]>({
      ...list(
        () => ledger.exports(),
        (exports) => ledger.recordExports(exports),
      ),
      async keep(ours) {
        const theirs = await ledger.exports();
        await ledger.recordExports([...theirs, ...ours.filter((one) => !theirs.some(isSameExport(one)))]);
      },
    }),
    clients: list(
      () => ledger.clients(),
      (clients) => ledger.recordClients(clients),
    ),
    users: usersValue(spec, isSigned),
    authentication: switchValue(spec, isSigned),
    file: fileValue(ledger),
    pause: value<Pause>({ read: async () => readPause(stateDir), adopt: (pause) => writePause(stateDir, pause) }),
    ...(ownCa && {
      places: value<readonly MemberSpec[]>({
        ...list(
          () => ledger.places(),
          async (places) => ledger.recordPlaces(await asSeenFromHere(places, spec, ledger, true)),
        ),
        keep: async (ours) => ledger.recordPlaces(joinPlaces(await ledger.places(), ours)),
      }),
      unexpected: list(
        () => ledger.unexpectedMembers(),
        (members) => ledger.recordUnexpectedMembers(members),
      ),
      replacements: list<Replacement>(
        async () => readReplacements(stateDir),
        (replacements) => writeReplacements(stateDir, replacements),
      ),
      cas: casValue(ownCa),
    }),
  };
}

const value = <T>(shared: SharedValue<T>): SharedValue<T> => shared;

/** An empty list is no value. */
const list = <T>(
  read: () => Promise<readonly T[]>,
  write: (entries: readonly T[]) => Promise<void>,
): SharedValue<readonly T[]> => ({
  read: async () => {
    const entries = await read();
    return entries.length === 0 ? undefined : entries;
  },
  adopt: (entries) => write(entries ?? []),
});

const isSameExport =
  (one: ExportRecord) =>
  (other: ExportRecord): boolean =>
    one.client === other.client && one.scope === other.scope && one.etcdUser === other.etcdUser;

/** The changes that only this machine knew stay, since they may still show that a file is older. */
const fileValue = (ledger: Ledger): SharedValue<AppliedFile> => ({
  read: () => ledger.appliedFile(),
  async adopt(theirs) {
    const applied = appliedFileIn(theirs);
    const { changes = [] } = (await ledger.appliedFile()) ?? {};
    const isEarlier = ({ serial }: FileChange): boolean => applied !== undefined && serial < applied.serial;
    if (applied !== undefined)
      await ledger.recordAppliedFile({ ...applied, changes: joinChanges(changes.filter(isEarlier), applied.changes) });
  },
});

/** `unreported` is about the run of this machine's operator, so it stays here. */
function formedValue(ledger: Ledger, namesMachines: boolean): SharedValue<Formed> {
  const shared = ({ unreported: _own, members, recovery, ...rest }: Formed): Formed =>
    namesMachines ? { ...rest, ...(members && { members }), ...(recovery && { recovery }) } : rest;
  return {
    async read() {
      const formed = await ledger.formed();
      return formed && shared(formed);
    },
    async adopt(theirs) {
      const ours = await ledger.formed();
      if (theirs !== undefined)
        await ledger.recordFormed({ ...(ours?.clusterId === theirs.clusterId && ours), ...shared(theirs) });
    },
  };
}

/** Follows a change of the CA whose new CA this machine has imported. It adds no CA. */
function casValue(cas: Succession): SharedValue<Pick<TrustAnchors, "trusted" | "signing">> {
  return {
    async read() {
      const { trusted, signing } = await cas.trustAnchors();
      return trusted.length === 0 ? undefined : { trusted, signing };
    },
    async adopt(theirs) {
      const { desired, trusted, signing } = await cas.trustAnchors();
      const hasMovedOn = (ours: unknown, other: unknown): boolean =>
        isDeepStrictEqual(other, desired) && !isDeepStrictEqual(ours, desired);
      if (hasMovedOn(signing, theirs?.signing)) await cas.adopt();
      if (hasMovedOn(trusted, theirs?.trusted)) await cas.forget();
    },
  };
}

/** Each operator has a login and a key of their own for SSH. */
async function asSeenFromHere(
  members: readonly MemberSpec[],
  spec: Spec,
  ledger: Ledger,
  namesMachines: boolean,
): Promise<MemberSpec[]> {
  const known = [...(await ledger.knownMembers()), ...spec.members, ...(await ledger.places())];
  return members.flatMap((member) => {
    if (!namesMachines) return known.find((one) => homeOf(one) === homeOf(member)) ?? [];
    const host = [...spec.members, ...known].find((one) => onSameMachine(one, member))?.host;
    return { ...member, host: host ?? withOwnKey(member.host, spec) };
  });
}

function withOwnKey(host: MemberSpec["host"], { members: [first] }: Spec): MemberSpec["host"] {
  if (host.kind !== "ssh" || host.identity === undefined || existsSync(host.identity)) return host;
  return { ...host, identity: first?.host.kind === "ssh" ? first.host.identity : undefined };
}

/** A value as it is after a way through JSON, which has no undefined. */
export const plain = (one: unknown): unknown => JSON.parse(JSON.stringify(one ?? null));

export const digestOf = (one: unknown): string => sha256Of(JSON.stringify(one ?? null));
