/** `quorate restore --rehearse`, for the page and for its schedule. */
import type { Rehearsal } from "../../../adapters/records/rehearsal.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { sha256Of } from "../../../base/files/digest.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { readChain } from "../../../data/archive/chain.ts";
import { isUsable } from "../../../data/backup/backup.ts";
import { readCatalogue } from "../../../data/backup/catalogue.ts";
import { asFailure } from "../../../data/backup/failure.ts";
import { lockedBy } from "../../../engine/apply/lock.ts";
import type { Context } from "../../../jobs/connect/context.ts";
import { rehearse } from "../../../jobs/rehearse/rehearse.ts";
import type { BackupChoice } from "../../../jobs/connect/snapshot/source-choice.ts";
import { outcomeText } from "../../../render/last-rehearsals-text.ts";
import { titleOf } from "../../../render/rehearsal-text.ts";
import { lockHolders } from "../../../jobs/unlock/unlock.ts";
import type { OpenCluster } from "../../../jobs/watch/open-cluster.ts";
import type { StepView } from "../state.ts";
import type { Watched } from "../watched.ts";
import { journalled } from "./journalled.ts";
import { repairContext } from "./repair-context.ts";
import type { Ended, PlannedTask, RunContext, Task } from "./task.ts";

export const rehearsalCommand = "quorate restore --rehearse";

/** @param mustYield asked while it runs; true interrupts it, so that it holds up no repair */
export function rehearsalTask(watched: Watched, mustYield: () => boolean = () => false): Task {
  return {
    async plan({ connection }) {
      const context = repairContext(watched, connection, { command: "quorate serve" });
      return planOf(await context.readSpec(), await testedBackup(context));
    },
    async run(cluster, run, admit) {
      const context = repairContext(watched, cluster.connection, { command: run.command, text: run.file });
      const yielding = new AbortController();
      function look(): void {
        if (mustYield()) yielding.abort(new QuorateError("E_CHANGED", "the rehearsal gave way to an incident"));
      }
      const timer = setInterval(look, watched.shared.paces.api);
      try {
        const source = await testedBackup(context);
        if (!admit(planOf(await context.readSpec(), source))) return undefined;
        await demandUnlocked(context);
        return await rehearseInJournal(cluster, context, run, yielding, source);
      } finally {
        clearInterval(timer);
        watched.wake("rehearsals");
      }
    },
  };
}

/**
 * An obstacle is a result and has its own alert, so the job counts as done.
 * @throws QuorateError E_LOCKED, or the reason of `yielding`: there is no result, and the journal ends as interrupted
 */
async function rehearseInJournal(
  cluster: OpenCluster,
  context: Context,
  run: RunContext,
  yielding: AbortController,
  source: BackupChoice,
): Promise<Ended> {
  const signal = AbortSignal.any([run.signal, yielding.signal]);
  let result: Rehearsal | undefined;
  const ended = await journalled(cluster, { ...run, signal }, async (note) => {
    result = await rehearse(context, { ...source, signal }).catch((error: unknown) => {
      if (error instanceof QuorateError && error.code === "E_LOCKED") yielding.abort(error);
      throw error;
    });
    for (const line of linesOf(result)) note(line);
    const [first] = result.obstacles;
    return first && new QuorateError(first.code, first.message, { next: first.next });
  });
  if (result !== undefined) return { ...ended, ok: true, message: `a restore ${outcomeText(result)}` };
  yielding.signal.throwIfAborted();
  return ended;
}

/**
 * A rehearsal takes the lock only after it has fetched and started the backup, which is too much to repeat until the
 * lock is free. A host that cannot be asked is left to the rehearsal. @throws QuorateError E_LOCKED
 */
async function demandUnlocked(context: Context): Promise<void> {
  const [held] = await lockHolders(context).catch(() => []);
  if (held !== undefined) throw lockedBy(held.member, held.holder);
}

/** The plan names it, so the rehearsal takes no other. Where there is none, the rehearsal itself reports why. */
async function testedBackup(context: Context): Promise<BackupChoice> {
  const found = await context
    .inWorld({ observing: true }, async (_, world): Promise<BackupChoice> => {
      const { backups } = await readCatalogue(await world.backups(), { recent: true });
      const tested = backups.find((backup) => isUsable(backup) && backup.proof !== undefined);
      if (tested === undefined) return {};
      const hasArchive = (await readChain(tested)).segments.length > 0;
      return { backup: tested.name, ...(hasArchive && { revision: "latest" }) };
    })
    .catch(asFailure);
  return found instanceof QuorateError ? {} : found;
}

function planOf({ name, members }: Spec, { backup, revision }: BackupChoice): PlannedTask {
  const step = (member: string, title: string): StepView => ({
    member,
    title,
    sign: "~",
    risk: "none",
    removes: [],
    diffs: [],
  });
  const which = backup === undefined ? "" : `, ${backup},${revision === undefined ? "" : " with its archive"}`;
  const steps = [
    step(name, `start the latest restore-tested backup${which} in a throw-away etcd on this machine`),
    ...members.map((member) => step(member.name, "try what a restore needs, stage the data, and remove it again")),
  ];
  const quorum = "the quorum is not affected";
  const stages = [{ title: "rehearse a restore", quorum, steps }];
  return {
    plan: { summary: "No member stops, and no key is written.", refused: false, quorum, stages, problems: [] },
    digest: sha256Of(JSON.stringify(steps)),
  };
}

const linesOf = (rehearsal: Rehearsal): string[] => [
  ...rehearsal.tried.map(({ what }) => `tried: ${what}`),
  ...rehearsal.untried.map((what) => `not tried: ${what}`),
  `the ${titleOf(rehearsal)} ${outcomeText(rehearsal)}`,
];
