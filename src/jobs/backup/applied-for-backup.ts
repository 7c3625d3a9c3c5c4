/** What a backup takes from the applied file, where this machine's cluster file is older. */
import type { Spec } from "../../cluster-file/spec.ts";
import { byPassphrase, type LaterPolicy } from "../../data/backup/policy.ts";
import type { HostSite } from "../../world/upkeep-world.ts";
import type { Context } from "../connect/context.ts";
import { appliedSpec, appliedText } from "../run/applied/applied-context.ts";
import { latestApplied, noteSeen, takenBackBy } from "../run/applied/compare-file.ts";
import { olderText, originText } from "../run/applied/older-file.ts";

export interface AppliedForBackup {
  /** The members to compare and to copy from. */
  readonly members?: Spec["members"] | undefined;
  /** The text to store, since a restore on a new machine takes its cluster file from the backup. */
  readonly clusterFile?: string | undefined;
  readonly policy?: LaterPolicy | undefined;
}

function recipientIn(field: string, value: string | null): string[] {
  if (value === null) return [];
  if (field === "backup.encrypt.passphrase-file") return [byPassphrase];
  return field === "backup.encrypt.recipients"
    ? [value]
    : (/^backup\.encrypt\.recipients\[(.*)\]$/.exec(field)?.slice(1) ?? []);
}

/** The world has read the shared records. */
export async function appliedForBackup(context: Context, { spec, world }: HostSite): Promise<AppliedForBackup> {
  const written = await context.readText();
  const latest = await latestApplied(world);
  if (written === undefined || latest === undefined) return {};
  const site = { spec, world, env: context.options.env };
  await noteSeen(written, latest, site);
  const older = await takenBackBy(written, latest, site);
  const counting = await world.ledger.appliedFile();
  const ofMembers = older.filter(({ name }) => name.startsWith("members."));
  const members =
    ofMembers.length > 0 && counting ? appliedSpec(counting, written, site, context)?.spec.members : undefined;
  const behind = counting ? await takenBackBy(written, counting, site) : [];
  const clusterFile = counting && behind.length > 0 ? appliedText(counting, written, site) : undefined;
  const uses = [
    ...(members === undefined ? [] : ["uses the applied members"]),
    ...(clusterFile === undefined ? [] : ["stores the applied file"]),
  ];
  if (uses.length > 0)
    context.options.warn?.(`${olderText(older.length > 0 ? older : behind)}. The backup ${uses.join(", and ")}`);
  const ofEncryption = older.filter(({ name }) => name.startsWith("backup.encrypt."));
  if (ofEncryption[0] === undefined) return { members, clusterFile };
  const named = Object.entries(latest.fields).flatMap(([name, value]) => recipientIn(name, value));
  const policy: LaterPolicy = {
    source: `the file that was applied by ${originText(ofEncryption[0].by)}`,
    isEncrypted: named.length > 0,
    isSigned: world.shared?.isSigned === true && counting?.serial === latest.serial,
    supersedes: true,
    // A variable has its value only on the machine that has applied the file.
    recipients: named.some((one) => one.includes("$")) ? [] : named,
    takenOut: ofEncryption
      .flatMap(({ name, here }) => recipientIn(name, here))
      .filter((one) => named.length > 0 && !named.includes(one)),
  };
  return { members, clusterFile, policy };
}
