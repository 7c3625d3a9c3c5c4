/** For whom a new backup is encrypted, given what was decided later than this machine's file. Pure. */
import { byHand, joined, namesText } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import type { Backup, Catalogue } from "./backup.ts";
import type { Manifest } from "./manifest.ts";
import { inOrder } from "./order.ts";
import type { Store } from "./store.ts";

/** Stands for a passphrase among the recipients. */
export const byPassphrase = "passphrase";

export type Policy = NonNullable<Manifest["policy"]>;

/** A policy that a backup or the applied file has set. */
export interface LaterPolicy extends Policy {
  /** Such as "backup NAME in LOCATION". */
  readonly source: string;
  /** Also true where the recipients are unknown, as in a backup of an earlier release. */
  readonly isEncrypted: boolean;
  /** Only a policy that an operator has signed supplies recipients. Any other can only refuse. */
  readonly isSigned: boolean;
  /** This machine's list of recipients is known to be older, also if none of them was taken out. */
  readonly supersedes?: boolean;
}

export interface ChosenPolicy {
  readonly policy: Policy;
  /** Why the recipients are not this machine's own; absent when they are. */
  readonly deviation?: string;
}

const mostTakenOut = 100;

/** The policy of each location's last backup, the newest first. One under an unknown key hides no trusted one. */
export function policiesIn({ backups, refused, earlier }: Catalogue): LaterPolicy[] {
  const trusted = [...backups, ...(earlier?.backups ?? [])];
  const all = inOrder([...trusted, ...refused.flatMap(({ claim }) => claim ?? [])]);
  const urls = new Set(all.flatMap(({ copies }) => copies.map(({ vault }) => vault.url)));
  const lasts = [...urls].flatMap((url) => {
    const there = all.filter(({ copies }) => copies.some(({ vault }) => vault.url === url));
    const lastTwo = new Set([there[0], there.find(({ signed }) => signed)]);
    return [...lastTwo].flatMap((backup) => (backup === undefined ? [] : { backup, url }));
  });
  return lasts
    .sort((a, b) => all.indexOf(a.backup) - all.indexOf(b.backup))
    .map(({ backup, url }) => policyOf(backup, url));
}

const policyOf = ({ name, manifest, signed }: Backup, url: string): LaterPolicy => ({
  source: `backup ${name} in ${url}`,
  isEncrypted: manifest.parts.snapshot.name.endsWith(".age"),
  isSigned: signed,
  recipients: manifest.policy?.recipients ?? [],
  takenOut: manifest.policy?.takenOut ?? [],
});

/**
 * @param own the recipients of this machine's file or flags; none for a backup in clear
 * @param later the one that wins comes first
 * @param isMeant the operator has accepted that `own` takes these back
 * @throws QuorateError E_BACKUP_POLICY
 */
export function choosePolicy(own: readonly string[], later: readonly LaterPolicy[], isMeant = false): ChosenPolicy {
  const signed = later.filter(({ isSigned }) => isSigned);
  function policyFor(recipients: readonly string[]): Policy {
    // A backup in clear takes nobody out, so encryption can return without a flag.
    const earlier = signed.flatMap((one) => [...one.takenOut, ...(recipients.length > 0 ? one.recipients : [])]);
    const takenOut = [...new Set(earlier)].filter((recipient) => !recipients.includes(recipient));
    return { recipients, takenOut: takenOut.slice(-mostTakenOut) };
  }
  const [objection] = isMeant ? [] : later.flatMap((one) => objectionTo(own, one) ?? []);
  const overruling = signed.filter(
    (one) => !isMeant && (one.supersedes === true || objectionTo(own, one) !== undefined),
  );
  const recipients = overruling
    .map((one) => one.recipients.filter((recipient) => !later.some(({ takenOut }) => takenOut.includes(recipient))))
    .find((left) => left.length > 0 && !left.includes(byPassphrase));
  if (recipients !== undefined) {
    const why = objection ?? `${overruling[0]?.source} has other recipients`;
    return { policy: policyFor(recipients), deviation: `${why}; so it is encrypted for ${namesText(recipients)}` };
  }
  if (objection === undefined) return { policy: policyFor(own) };
  throw new QuorateError("E_BACKUP_POLICY", `nothing is stored, since ${objection}`, { remedies: policyRemedies });
}

/** The store, which encrypts each new object as the policy of that moment says. */
export const encryptingAs = (store: Store, chosen: () => ChosenPolicy | undefined): Store => ({
  ...store,
  keys: {
    ...store.keys,
    envelope: () => store.keys.envelope(chosen()?.deviation === undefined ? undefined : chosen()?.policy.recipients),
  },
});

/** For a run that has stored data for other recipients than its own. */
export const deviationText = (deviation: string): string =>
  `${deviation}. Update \`backup.encrypt\` here, or if it is meant, take one backup with --accept-revert`;

const policyRemedies: readonly Remedy[] = [
  byHand`update \`backup.encrypt\` in this machine's file`,
  joined("; ", byHand`if the change is meant, take one backup with --accept-revert`),
];

function objectionTo(own: readonly string[], { source, isEncrypted, takenOut }: LaterPolicy): string | undefined {
  if (own.length === 0)
    return isEncrypted ? `this machine would store data in clear, but ${source} is encrypted` : undefined;
  const removed = own
    .filter((one) => takenOut.includes(one))
    .map((one) => (one === byPassphrase ? "the passphrase" : one));
  return removed.length === 0
    ? undefined
    : `this machine would encrypt for ${namesText(removed)}, which ${source} has taken out`;
}
