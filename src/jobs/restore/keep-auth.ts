/** Decides who the users of a restored cluster are: old data neither brings access back nor switches authentication off. */
import type { UserChanges } from "../../adapters/pki/user-changes.ts";
import { byHand, otherwise, quorate, repeating, withFile } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { amendedUsers } from "../../data/salvage/amended-users.ts";
import type { Amended } from "../../data/salvage/order.ts";
import type { AuthData } from "../../data/salvage/stored-users.ts";
import { userDifferences } from "../../data/salvage/user-differences.ts";
import { highest } from "../../engine/observe/observation.ts";
import type { RestoreRecord } from "../../engine/observe/restore-record.ts";
import type { AuthOutcome, RestoredUsers } from "../../engine/plan/restoration.ts";
import { hashesOf } from "./hash-passwords.ts";
import { presentAuth, type AuthSearch, type PresentAuth, type PresentUsers } from "./present-auth.ts";
import { isOfOtherCluster } from "./whose-data.ts";

export interface AuthKeeping extends AuthSearch {
  /** Whether the restored data has authentication enabled. */
  readonly wasEnabled: boolean;
  readonly version: string;
  readonly acceptNoAuth: boolean;
  readonly authFromBackup: boolean;
  /** The words that ask `quorate restore` for the same data. */
  readonly words: readonly string[];
}

export interface KeptAuth {
  readonly isEnabled: boolean;
  /** undefined: it is as in the restored data, and nothing says that it should be otherwise. */
  readonly outcome: AuthOutcome | undefined;
  /** It replaces the users and roles of the restored data; absent when these and their auth revision stay. */
  readonly data: AuthData | undefined;
  /** For the plan; absent when no known user or role differs from the restored data's. */
  readonly users: RestoredUsers | undefined;
  readonly source: RestoreRecord["users"];
  /** Users who cannot log in with a password yet, since theirs cannot be read. */
  readonly unset: readonly string[];
  /** The auth revision of the running cluster, if its users are kept. */
  readonly servedRevision: bigint | undefined;
}

/** @throws QuorateError E_AUTH_OFF, E_SCRATCH_ETCD; RangeError for damaged data */
export async function keepAuth(keeping: AuthKeeping): Promise<KeptAuth> {
  const { surveyed, world, stored, wasEnabled, authFromBackup } = keeping;
  const { auth: file } = surveyed.spec;
  const present = await presentAuth(keeping);
  const isWanted = wasEnabled || (file?.enabled ?? present?.isEnabled === true);
  const seen = await present?.readUsers({ needsRoot: isWanted, takesAnyEnabled: isWanted && !wasEnabled });
  const hasUsers = stored.users.size + (seen?.data.users.size ?? 0) > 0;
  const isOther = hasUsers && (wasEnabled || !isWanted) && (await isOfOtherCluster(keeping, seen?.data));
  const latest = isOther ? undefined : seen;
  const changes = await world.passwords.changes();
  const kept = await amended(keeping, latest, isOther ? new Map() : changes, isWanted);
  const chosen = authFromBackup ? await ofBackup(keeping, isWanted) : kept;
  const used = authFromBackup ? undefined : latest;
  const isEnabled = isWanted && (wasEnabled || file !== undefined || used !== undefined);
  const isSame = isEnabled === wasEnabled && userDifferences(stored, chosen.data).length === 0;
  const differences = userDifferences(stored, kept.data);
  const known = [
    stored.revision,
    present?.highestRevision() ?? 0n,
    ...Array.from(changes.values(), ({ revision = "0" }) => BigInt(revision)),
  ];
  // A signed token counts as long as its auth revision is the present one.
  const isAsKnown = userDifferences(seen?.data ?? stored, chosen.data).length === 0;
  const revision = highest(known) + (isAsKnown ? 0n : 1n);
  const source = authFromBackup ? "backup" : isOther ? "other" : used && "present";
  return {
    isEnabled,
    outcome: outcomeOf(keeping, present, used, isEnabled),
    data: isSame && revision === stored.revision ? undefined : { ...chosen.data, revision },
    users:
      differences.length > 0 || isOther
        ? { source: source ?? "records", witness: latest?.witness, differences, unset: chosen.unset }
        : undefined,
    source,
    unset: chosen.unset,
    servedRevision: used?.isServed === true ? used.data.revision : undefined,
  };
}

/** Data without authentication has no users to give, so a cluster file names them. */
const ofBackup = async (keeping: AuthKeeping, isEnabled: boolean): Promise<Amended> => {
  if (keeping.wasEnabled || keeping.surveyed.spec.auth?.enabled !== true) return { data: keeping.stored, unset: [] };
  return amended(keeping, undefined, new Map(), isEnabled);
};

function amended(
  { surveyed: { spec }, world, fetched, version, stored, wasEnabled }: AuthKeeping,
  latest: PresentUsers | undefined,
  changes: UserChanges,
  isEnabled: boolean,
): Promise<Amended> {
  return amendedUsers({
    stored,
    isSwitchedOn: isEnabled && !wasEnabled,
    latest,
    age: latest === undefined ? { at: fetched.at } : latest.isServed ? "now" : "stopped",
    changes,
    file: spec.auth,
    hashesOf: (users) => hashesOf(users, { spec, world, version }),
  });
}

function outcomeOf(
  keeping: AuthKeeping,
  present: PresentAuth | undefined,
  used: PresentUsers | undefined,
  isEnabled: boolean,
): AuthOutcome | undefined {
  const { auth: file, login } = keeping.surveyed.spec;
  if (keeping.wasEnabled) return undefined;
  if (isEnabled) return used?.isEnabled === true || file === undefined ? "present-users" : "file-users";
  if (file !== undefined) return "off-by-file";
  if (present?.isEnabled === false) return undefined;
  if (present === undefined && login?.user === undefined) return "off-unknown";
  if (keeping.acceptNoAuth) return "off-accepted";
  throw wouldSwitchOff(present, keeping);
}

function wouldSwitchOff(
  present: PresentAuth | undefined,
  { fetched, words, authFromBackup }: AuthKeeping,
): QuorateError {
  const sign = present === undefined ? "this command logs in as a user" : `${present.witness} has it enabled`;
  const accepting = quorate("restore", ...words, ...(authFromBackup ? ["--auth-from-backup"] : []), "--accept-no-auth");
  const why = authFromBackup
    ? "--auth-from-backup gives up the present users"
    : "the present users and roles cannot be read";
  return new QuorateError("E_AUTH_OFF", `${fetched.title} has no authentication, but ${sign}`, {
    found: `${why}; nothing was changed`,
    remedies: [
      withFile(repeating`name the users and roles under \`auth\` in the cluster file, and run the same command again`),
      otherwise(byHand`to give every client full access, add --accept-no-auth, as in ${accepting}`),
    ],
  });
}
