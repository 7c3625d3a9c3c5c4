/**
 * Undoing a run, by means of the cluster file that was applied before it. Every run records the text of its file. The
 * plan leads from the present state to that file, so it keeps the quorum like any other.
 */
import type { RevokedCertificate } from "../../adapters/pki/authority.ts";
import { again, byHand, joined, quorate, withBlank } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { differingSections, withSections } from "../../cluster-file/text/sections.ts";
import { parseJournal } from "../../engine/apply/journal.ts";
import type { Plan } from "../../engine/plan/plan.ts";
import { recovers } from "../../engine/steps/note-recovery.ts";
import type { World } from "../../world/world.ts";
import { applied } from "../run/journals.ts";
import { runNamed } from "../logs/log.ts";

export interface PastRun {
  readonly run: string;
  /** What the operator typed. */
  readonly command: string;
  /** Text of the cluster file that the run applied. */
  readonly file: string;
}

export interface WayBack {
  /** The run whose cluster file is to be applied again. */
  readonly past: PastRun;
  /** The cluster file that was applied last. */
  readonly last: string;
  /** The runs that this undoes, oldest first. */
  readonly undone: readonly PastRun[];
  /** The runs since then that have done what no cluster file takes back, oldest first. */
  readonly lasting?: readonly LastingRun[];
}

export type LastingRun = Pick<PastRun, "run" | "command"> & LastingEffect;

/** They take effect without a run, so they are no part of what a run has changed. */
const withoutRun: readonly string[] = ["backup", "drill", "consumers", "maintenance", "heal"];

const editedSections = (one: string, other: string): string[] =>
  differingSections(one, other).filter((name) => !withoutRun.includes(name));

/**
 * The cluster file that takes back the edits of these runs, and no others.
 * @param present the text of the cluster file now
 * @throws QuorateError E_NO_WAY_BACK when it has edits that no run has applied, and that would be lost
 */
export function earlierFile({ past, last }: WayBack, present: string, where: string): string {
  const notYetBack = editedSections(past.file, present);
  const unapplied = editedSections(last, present).filter((name) => notYetBack.includes(name));
  if (unapplied.length === 0) return withSections(past.file, present, withoutRun);
  throw new QuorateError(
    "E_NO_WAY_BACK",
    "the cluster file has edits that no run has applied, and undo would drop them",
    {
      where,
      found: `edits of ${unapplied.join(", ")}`,
      remedies: [
        byHand`take these edits out`,
        again,
        joined("; ", byHand`or change the cluster file by hand, and see ${quorate("plan")}`),
      ],
    },
  );
}

/** A run that has applied a cluster file, or has added a user to it. */
interface Applied {
  readonly past: PastRun;
  readonly changesFile: boolean;
  readonly effect: LastingEffect | undefined;
}

/**
 * Find the cluster file from before a run. To undo the run, plan and apply that file.
 * @param runName name of the run or the beginning of it; "" for the last run that changed the cluster file
 * @throws QuorateError E_NO_RUN; E_NO_WAY_BACK when the records have no earlier cluster file, or when the run has not
 * changed the file, and no file takes back what it did
 */
export async function wayBack(world: World, runName: string): Promise<WayBack> {
  const names = await world.ledger.runs();
  const all = await appliedRuns(world, names);
  const last = all.findLast(({ changesFile }) => changesFile)?.past.run;
  const name = runNamed(runName === "" ? names.filter((one) => one === last) : names, runName);
  const before = all.findLast(({ past }) => past.run < name);
  if (before === undefined)
    throw new QuorateError("E_NO_WAY_BACK", `no cluster file from before ${name} is on record`, {
      where: name,
      remedies: [byHand`change the cluster file by hand, and see ${quorate("plan")}`],
    });
  const since = all.filter(({ past }) => past.run >= name);
  demandEditOfFile(name, since);
  const lasting = since.flatMap(({ past: { run, command }, effect }) => (effect ? [{ run, command, ...effect }] : []));
  const undone = since.filter(({ effect }) => effect === undefined).map(({ past }) => past);
  return {
    past: before.past,
    last: (since.at(-1) ?? before).past.file,
    undone,
    ...(lasting.length > 0 && { lasting }),
  };
}

/** Otherwise the command would revert some other edit of the file, and leave what the operator wants to be rid of. */
function demandEditOfFile(name: string, since: readonly Applied[]): void {
  const named = since.find(({ past }) => past.run === name);
  const cannot = `undo takes back edits of the cluster file, and the run ${name} has made none`;
  if (named?.effect !== undefined && !named.changesFile)
    throw new QuorateError("E_NO_WAY_BACK", `${cannot}: ${named.effect.text}`, {
      where: name,
      remedies: [named.effect.remedy],
    });
  if (named === undefined && !since.some(({ changesFile }) => changesFile))
    throw new QuorateError("E_NO_WAY_BACK", cannot, {
      where: name,
      remedies: [
        byHand`${quorate("log", name)} shows what it did, and ${quorate("up")} starts members that are stopped`,
      ],
    });
}

async function appliedRuns({ ledger, authority, clock }: World, names: readonly string[]): Promise<Applied[]> {
  const journals = await Promise.all(names.map((run) => ledger.read(run)));
  const starts: { past: PastRun; plan: Plan; at: string; hasEnded: boolean }[] = [];
  for (const [index, journal] of journals.entries()) {
    const run = names[index] ?? "";
    const past = pastOf(run, journal) ?? additionOf(run, journal, starts.at(-1)?.past);
    const [begun] = past === undefined ? [] : parseJournal(journal, run);
    if (past !== undefined && begun?.type === "run-started")
      starts.push({ past, plan: begun.plan, at: begun.at, hasEnded: hasComeToEnd(journal, run) });
  }
  const revocations = authority.describe?.({}, clock.now()).revocations ?? [];
  return starts.map(({ past, at, plan }, index): Applied => {
    const earlier = starts[index - 1];
    const changesFile = earlier === undefined || editedSections(earlier.past.file, past.file).length > 0;
    // A revocation is recorded first, and the next run takes it to the members.
    const since = starts.slice(0, index).findLast((one) => one.plan.goal !== "users-added")?.at ?? "";
    const revoked = revocations.filter((one) => plan.goal !== "users-added" && one.at > since && one.at <= at);
    // A later run has finished a repair that was interrupted.
    const hasEnded = starts.slice(index).some((later) => later.plan.goal === plan.goal && later.hasEnded);
    return { past, changesFile, effect: lastingEffectOf({ plan, hasEnded, changesFile }) ?? revocationEffect(revoked) };
  });
}

/**
 * The first run with another file since the last one that came to its end. To undo it leads back to a cluster file that has worked.
 * @returns undefined when there is none, or when the last run has applied that same file
 */
export async function firstUnfinishedRun({ ledger }: World): Promise<string | undefined> {
  const unfinished: PastRun[] = [];
  for (const run of (await ledger.runs()).toReversed()) {
    const journal = await ledger.read(run);
    const past = pastOf(run, journal);
    if (past === undefined) continue;
    if (hasComeToEnd(journal, run))
      return past.file === unfinished[0]?.file ? undefined : unfinished.findLast(({ file }) => file !== past.file)?.run;
    unfinished.push(past);
  }
  return undefined;
}

function hasComeToEnd(journal: string, run: string): boolean {
  const end = parseJournal(journal, run).find((event) => event.type === "run-finished");
  return end?.outcome === "done" || end?.outcome === "degraded";
}

function pastOf(run: string, journal: string): PastRun | undefined {
  const { command, file } = applied(journal) ?? {};
  return command === undefined || file === undefined ? undefined : { run, command, file };
}

/** Such a run applies only users, so the rest of its file counts as that of the run before. */
function additionOf(run: string, journal: string, before: PastRun | undefined): PastRun | undefined {
  const [begun] = parseJournal(journal, run);
  if (begun?.type !== "run-started" || begun.plan.goal !== "users-added") return undefined;
  if (before === undefined || begun.file === undefined) return undefined;
  const isOnlyEdit = differingSections(before.file, begun.file).every((name) => name === "auth");
  return {
    run,
    command: begun.command,
    file: isOnlyEdit ? begun.file : withSections(before.file, begun.file, ["auth"]),
  };
}

interface LastingEffect {
  readonly kind: "restore" | "recovery" | "ca" | "revocation";
  /** What stays, as a clause. */
  readonly text: string;
  /** What the operator can do about it. */
  readonly remedy: Remedy;
}

const restoreEarlier = withBlank(quorate("restore", "BACKUP"));
const issue = withBlank(quorate("certs", "issue", "NAME"));

const restore: LastingEffect = {
  kind: "restore",
  text: "the restored data stays",
  remedy: byHand`to go back to earlier data, run ${restoreEarlier}; each host keeps the data from before the restore in a directory named *.aside-restore-*`,
};

const recovery: LastingEffect = {
  kind: "recovery",
  text: "the recovered data stays, and the members that it has removed cannot return",
  remedy: byHand`to go back to earlier data, run ${restoreEarlier}`,
};

const ca: LastingEffect = {
  kind: "ca",
  text: "the new CA stays",
  remedy: byHand`give a client that is refused the new ca.pem, and a certificate from ${issue}`,
};

interface RecordedRun {
  readonly plan: Plan;
  /** It has come to its end, by itself or through a later run. A repair that has not was taken back, or still can be. */
  readonly hasEnded: boolean;
  /** Its cluster file differs from that of the run before, and so may have named another CA. */
  readonly changesFile: boolean;
}

/** What runs have done apart from the cluster file. An earlier file takes none of it back. */
function lastingEffectOf({ plan, hasEnded, changesFile }: RecordedRun): LastingEffect | undefined {
  const steps = plan.stages.flatMap((stage) => stage.steps);
  if (hasEnded && plan.goal === "restored") return restore;
  if (hasEnded && recovers(steps)) return recovery;
  return !changesFile && steps.some(({ kind }) => kind === "trust-cas" || kind === "forget-ca") ? ca : undefined;
}

function revocationEffect(revoked: readonly RevokedCertificate[]): LastingEffect | undefined {
  const names = [...new Set(revoked.map(({ name }) => name))];
  if (names.length === 0) return undefined;
  return {
    kind: "revocation",
    text: `the revoked certificates of ${names.join(", ")} stay revoked`,
    remedy: byHand`to give a client access again, issue a new certificate with ${issue}`,
  };
}
