/** The jobs that a cluster file can schedule, in the order in which they run when several are due. */
import type { BackupSpec } from "../../../cluster-file/backup-spec.ts";
import { specBehind, type Connection } from "../../../cluster-file/connection.ts";
import { renews } from "../../../cluster-file/maintenance.ts";
import { scheduleOf } from "../../../data/backup/schedule.ts";
import { issuerOf, platformKeeps } from "../../../platforms/of-cluster.ts";
import { dueBackup, dueCopies, dueProof } from "../runs/backup-tasks.ts";
import { renewal, scheduledDrill } from "../runs/goal-tasks.ts";
import { rehearsalCommand, rehearsalTask } from "../runs/rehearsal-task.ts";
import { ownPerson } from "../../../adapters/pki/person.ts";
import type { Task } from "../runs/task.ts";
import type { Job } from "../state.ts";
import type { Watched } from "../watched.ts";

export interface JobKind {
  readonly job: Job;
  /** What does the same on the command line. */
  readonly command: string;
  task(watched: Watched): Task;
  /** It changes the cluster or loads its disks, so it starts only in the maintenance window. */
  readonly inWindow?: true;
  /** undefined: the file does not schedule it. */
  everyMs(connection: Connection): number | undefined;
  /** The policy whose times of backups are also this job's. */
  follows?(connection: Connection): BackupSpec | undefined;
  /** It is observed to have nothing to do, so its last failure no longer matters. */
  isNeedless?(watched: Watched): boolean;
  /** When anybody last did it, as observed: 0 for never, undefined when it has to wait for an observation. */
  doneAt(watched: Watched): number | undefined;
  /** It stays due, and does not start now. */
  isHeld?(watched: Watched): boolean;
  /** @returns the time at which it is due, whatever the window says, if it would be too late at `plannedAt` */
  urgentAt?(watched: Watched, plannedAt: number): number | undefined;
}

const hourMs = 3_600_000;

/** The certificates that a renewal covers, as last observed, each with the time from which it is due. */
function renewable({ spec, hosts }: Watched): { readonly dueAt: number; readonly notAfter: number }[] {
  if (spec?.tls === undefined || issuerOf(spec)?.canIssue !== true) return [];
  const person = ownPerson(spec);
  if (person?.hasCaKey === false) return [];
  const { renewAt } = spec.tls;
  const uses = spec.members.flatMap(({ name }) => [`${name} server`, `${name} peer`]);
  const ofClients = spec.clients?.map(({ name }) => name) ?? [];
  return (hosts.value?.certificates ?? [])
    .filter(
      ({ use, places }) =>
        uses.includes(use) ||
        use === `client ${person?.name ?? "root"}` ||
        places.some((one) => ofClients.includes(one)),
    )
    .map(({ notBefore, notAfter }) => ({ notAfter, dueAt: Math.ceil(notAfter - renewAt * (notAfter - notBefore)) }));
}

/** For healing alone, it waits until one is due: while a host is down, even a renewal with nothing to do fails. */
const isRenewalWanted = (watched: Watched): boolean =>
  watched.spec?.maintenance?.renew === true || renewable(watched).some(({ dueAt }) => dueAt <= Date.now());

/** Healing does not let a certificate expire while its renewal waits. */
function renewalBeforeExpiry(watched: Watched, plannedAt: number): number | undefined {
  const late =
    watched.spec?.heal?.mode === "on" ? renewable(watched).filter(({ notAfter }) => notAfter <= plannedAt) : [];
  return late.length === 0 ? undefined : Math.min(...late.map(({ dueAt }) => dueAt));
}

const hasIncident = ({ healer }: Watched): boolean => healer.incidents.open !== undefined;

/** It waits for the first backup and its test restore. A record that cannot be read fails the job. */
function rehearsedAt({ rehearsals, backups }: Watched): number | undefined {
  const records = rehearsals.value?.state;
  const vaults = backups.value;
  if (records === undefined || vaults?.state?.latest === undefined) return undefined;
  if (vaults.state.latestProven === undefined && vaults.due === "proof") return undefined;
  return records.last?.find(({ repair }) => repair === "restore")?.at ?? 0;
}

export const jobs: readonly JobKind[] = [
  {
    job: "backup",
    command: "quorate backup",
    task: () => dueBackup,
    everyMs: ({ backup }) => scheduleOf(backup)?.everyMs,
    follows: ({ backup }) => backup,
    doneAt: ({ backups }) => backups.value && (backups.value.state?.latest?.at ?? 0),
  },
  {
    job: "proof",
    command: "quorate backup verify",
    task: () => dueProof,
    everyMs: ({ backup }) =>
      backup?.verifyEveryMs ?? (backup?.verify === true ? scheduleOf(backup)?.everyMs : undefined),
    follows: ({ backup }) => (backup?.verifyEveryMs === undefined ? backup : undefined),
    doneAt: ({ backups: { value } }) => (value?.due === "proof" ? 0 : value?.state?.latestProven?.provenAt),
  },
  {
    job: "copy",
    command: "quorate backup copy",
    task: () => dueCopies,
    everyMs: ({ backup }) => ((backup?.to.length ?? 0) > 1 ? scheduleOf(backup)?.tick.everyMs : undefined),
    doneAt: ({ backups }) => ((backups.value?.lacking?.length ?? 0) > 0 ? 0 : undefined),
    isNeedless: ({ backups: { value } }) => value?.lacking?.length === 0 && value.error === undefined,
  },
  {
    job: "renewal",
    command: "quorate certs renew",
    task: renewal,
    inWindow: true,
    everyMs: (connection) =>
      renews(connection) && specBehind(connection)?.tls !== undefined && !platformKeeps(connection, "certificates")
        ? hourMs
        : undefined,
    doneAt: (watched) => (isRenewalWanted(watched) ? 0 : undefined),
    urgentAt: renewalBeforeExpiry,
  },
  {
    job: "drill",
    command: "quorate drill",
    task: () => scheduledDrill,
    inWindow: true,
    everyMs: (connection) => specBehind(connection)?.drill?.everyMs,
    doneAt: ({ drills, memory }) => drills && Math.max(drills[0]?.at ?? 0, memory.drilledAt ?? 0),
  },
  {
    job: "rehearsal",
    command: rehearsalCommand,
    inWindow: true,
    task: (watched) => rehearsalTask(watched, () => hasIncident(watched)),
    everyMs: ({ backup }) => backup?.rehearseEveryMs,
    doneAt: rehearsedAt,
    // An incident begins only after its trouble has lasted for a while.
    isHeld: (watched) => hasIncident(watched) || watched.api.fresh?.health !== "healthy",
  },
];
