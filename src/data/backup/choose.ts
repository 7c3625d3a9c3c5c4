import { byHand, joined, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { isAfterBreak, isStale, type Backup, type Catalogue, type Refused } from "./backup.ts";
import { errorOf, type VaultProblem } from "./failure.ts";
import { rivalsIn } from "./histories.ts";
import { isLabel } from "./label.ts";
import { highestFirst, minuteOf, numberOf } from "./names.ts";
import { namesakesIn, wasTakenAt } from "./namesakes.ts";
import { inOrder } from "./order.ts";
import { ownAndEarlier, ownAndOthers } from "./owner.ts";
import { flagsTextOf } from "./taken-elsewhere.ts";

/**
 * "proven" and "latest" refuse when a newer backup may exist that cannot be read. Otherwise whoever can damage or cut
 * off a vault could choose an old state for the operator. They also refuse to choose between two histories, and to
 * take the backup of a cluster that is not known to be this one.
 * @param which "proven": the newest proven backup. "latest": the newest. Otherwise a name, the number at its start or
 * a label, which are the only ways to choose a stale copy
 * @throws QuorateError E_BACKUP_ABSENT, E_BACKUP_BREAK, or why a backup or a vault in the catalogue could not be read
 */
export function chooseBackup(catalogue: Catalogue, which = "proven"): Backup {
  if (which === "proven" || which === "latest") return chooseNewest(catalogue, which);
  return isLabel(which.normalize()) ? chooseLabelled(catalogue, which.normalize()) : chooseNamed(catalogue, which);
}

/** Clusters that share a vault may use the same labels, so another cluster's never counts. */
function chooseLabelled(catalogue: Catalogue, label: string): Backup {
  const fits = ({ pin }: Backup): boolean => pin?.label === label;
  const { backups, refused, unreachable } = ownAndEarlier(catalogue);
  const found = backups.filter(fits);
  demandOne(
    label,
    found.map(({ name }) => name),
  );
  if (found[0] !== undefined) return found[0];
  const [doubt] = [...unreachable, ...(backups.length === 0 ? refused : [])];
  if (doubt !== undefined) throw errorOf({ ...doubt, message: `${label} cannot be looked up: ${doubt.message}` });
  const pinned = [...new Set([...backups, ...(catalogue.others?.backups.filter(fits) ?? [])])].flatMap((one) =>
    one.pin === undefined ? [] : `${one.pin.label ?? "a pin without a trusted label"}: ${summaryOf(one)}`,
  );
  const unread = refused.length === 0 ? "" : " among those that this machine can read and trusts";
  throw new QuorateError("E_BACKUP_ABSENT", `there is no backup ${label}${unread}`, {
    found: pinned.slice(0, mostListed).join("; ") || undefined,
  });
}

function chooseNamed(catalogue: Catalogue, which: string): Backup {
  const fits = ({ name }: { name: string }): boolean => name === which || numberOf(name) === Number(which);
  const { backups, refused, unreachable } = catalogue.backups.some(fits) ? catalogue : ownAndOthers(catalogue);
  const found = backups.filter(fits);
  demandOne(
    which,
    found.map(({ name }) => name),
  );
  if (found[0] !== undefined) return found[0];
  const [doubt] = [...refused.filter(fits), ...unreachable];
  throw doubt === undefined ? absent(`there is no backup ${which}`, catalogue) : errorOf(doubt);
}

function chooseNewest(catalogue: Catalogue, which: "proven" | "latest"): Backup {
  const { backups, refused, unreachable } = ownAndEarlier(catalogue);
  const { present, contenders = [] } = catalogue.successors ?? {};
  const counted = backups.filter((backup) => !isStale(backup));
  const found = counted.filter(({ manifest }) => manifest.cluster === (present ?? manifest.cluster));
  const earlier = new Set(catalogue.isOfOnePlace ? found : catalogue.earlier?.backups);
  demandOne(
    "latest",
    found.filter((backup) => !earlier.has(backup)).map(({ manifest }) => manifest.cluster),
    newestOfEach(found),
  );
  const chosen = found.find(({ proof }) => which === "latest" || proof !== undefined);
  const passedOver = found.slice(0, chosen && found.indexOf(chosen));
  const unread = refused.filter((one) => chosen === undefined || mayBeNewer(one, chosen));
  const [doubt] = [...unread, ...passedOver.flatMap(damageOf), ...unreachable];
  if (doubt !== undefined) {
    const error = errorOf(doubt);
    if (chosen !== undefined)
      error.advise([...error.instructions.remedies, joined("; ", byHand`or name the backup ${chosen.name}`)]);
    throw error;
  }
  if (found[0] === undefined) throw noneCounts(backups, catalogue);
  demandNoContender(found[0], contenders, catalogue);
  demandOneHistory({ backups, refused }, found[0]);
  if (chosen !== undefined) return chosen;
  throw new QuorateError("E_BACKUP_ABSENT", "no backup is restore-tested", {
    remedies: [byHand`run ${quorate("backup", "verify")}, or name the backup ${found[0].name}`],
  });
}

function demandOne(which: string, names: readonly string[], shown: readonly Backup[] = []): void {
  const choices = [...new Set(names)];
  if (choices.length <= 1) return;
  throw new QuorateError("E_BACKUP_ABSENT", `"${which}" is ambiguous: ${choices.join(", ")}`, {
    found: summariesOf(shown),
    remedies: [byHand`give the whole name of a backup; ${quorate("backups")} lists them`],
  });
}

/** What a refused manifest says of itself can add a doubt, but never remove one. */
function mayBeNewer({ name, claim }: Refused, chosen: Backup): boolean {
  if (highestFirst(name, chosen.name) < 0) return true;
  if (claim !== undefined) return inOrder([claim, chosen])[0] === claim;
  // A writer that names no series may have been followed by one that began again at 1.
  return chosen.manifest.series === undefined && minuteOf(name) > minuteOf(chosen.name);
}

const damageOf = ({ copies }: Backup): VaultProblem[] =>
  copies.every(({ damage }) => damage !== undefined)
    ? copies.map(({ vault, damage = "" }) => ({ vault: vault.url, code: "E_BACKUP_DAMAGED", message: damage }))
    : [];

/** The most backups that an error lists. */
const mostListed = 5;

function summaryOf({ name, signed, manifest: { cluster, revision, source } }: Backup): string {
  const keys = `${source.keys} ${source.keys === 1 ? "key" : "keys"}`;
  return `${name} of ${cluster} (revision ${revision}, ${keys}${signed ? "" : ", not trusted without its --signing-key"})`;
}

const summariesOf = (backups: readonly Backup[]): string | undefined =>
  backups.slice(0, mostListed).map(summaryOf).join("; ") || undefined;

const newestOfEach = (backups: readonly Backup[]): Backup[] => namesakesIn(backups, undefined).map(({ last }) => last);

const howToName = "as the argument, or with --from where the argument is a key";

function demandNoContender(newest: Backup, contenders: readonly Backup[], { endpoints }: Catalogue): void {
  if (contenders.length === 0) return;
  const message = `a cluster with later backups may have replaced ${newest.manifest.cluster}, or may be a copy of it`;
  const described = [newest, ...contenders].slice(0, mostListed).map((backup) => {
    if (backup.manifest.lineage?.endpoints === undefined) return summaryOf(backup);
    return `${summaryOf(backup)}, taken at ${wasTakenAt(backup, endpoints) ? "these" : "other"} endpoints`;
  });
  throw new QuorateError("E_BACKUP_ABSENT", message, {
    found: described.join("; "),
    remedies: [byHand`name the backup that has the right data (${howToName}); ${quorate("backups")} lists all`],
  });
}

function demandOneHistory(catalogue: Pick<Catalogue, "backups" | "refused">, newest: Backup): void {
  const rivals = rivalsIn(catalogue).filter(({ backup }) => backup.manifest.cluster === newest.manifest.cluster);
  if (rivals[0] === undefined) return;
  const accept = quorate("backup", "--accept-break");
  throw new QuorateError("E_BACKUP_BREAK", rivals[0].message, {
    found: summariesOf([newest, ...rivals.map(({ backup }) => backup)]),
    remedies: [
      byHand`name the backup that has the right data (${howToName}); if the running cluster has the right data, run ${accept}`,
    ],
  });
}

/** @param stale all that this cluster has */
function noneCounts(stale: readonly Backup[], catalogue: Catalogue): QuorateError {
  const { backups = [], refused = [] } = catalogue.others ?? {};
  const counted = newestOfEach(backups);
  // The data from before a break is likely to be what the operator wants, and not the copy after it.
  if (stale[0] !== undefined && !(stale.some(isAfterBreak) && counted.length > 0))
    return new QuorateError(
      "E_BACKUP_ABSENT",
      "there are only stale copies, which may lack writes or have wrong data",
      {
        next: `to use the newest of them, name the backup ${stale[0].name}`,
      },
    );
  if (backups.length > 0)
    return new QuorateError("E_BACKUP_ABSENT", "no backup is known to be of this cluster", {
      found: summariesOf(counted.length > 0 ? counted : backups),
      remedies: [
        byHand`to use the backup of another cluster ID or host, name it (${howToName}); ${quorate("backups")} lists all`,
      ],
    });
  return refused[0] ? errorOf(refused[0]) : absent("there is no backup", catalogue);
}

function absent(message: string, { elsewhere = [], takenElsewhere }: Catalogue): QuorateError {
  if (takenElsewhere !== undefined)
    return new QuorateError("E_BACKUP_ABSENT", `${message} in the default location`, {
      found: `this machine has stored a backup in another location at ${takenElsewhere.takenAt}`,
      next: `add ${flagsTextOf(takenElsewhere)} to the command`,
    });
  if (elsewhere[0] === undefined) return new QuorateError("E_BACKUP_ABSENT", message);
  return new QuorateError("E_BACKUP_ABSENT", `${message} in the default location of these members`, {
    found: `backups of members with the same name on another host or in another directory: ${elsewhere.join(", ")}`,
    remedies: [byHand`see ${quorate("backups", "--vault", elsewhere[0])}, and name a backup with the same --vault`],
  });
}
