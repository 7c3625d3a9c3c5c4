/** All benches, in the order in which they run. */
import { copy } from "./cases/copy.ts";
import type { Figure } from "./measure.ts";
import { backup } from "./cases/backup.ts";
import { commands } from "./cases/commands.ts";
import { defragment } from "./cases/defragment.ts";
import { doctor } from "./cases/doctor.ts";
import { doctorHosts } from "./cases/doctor-hosts.ts";
import { archive } from "./cases/archive.ts";
import { archiveMonth } from "./cases/archive-month.ts";
import { cat, du } from "./cases/files.ts";
import { namespace } from "./cases/namespace.ts";
import { doctorLogs } from "./cases/doctor-logs.ts";
import { drills } from "./cases/drills.ts";
import { farBackup } from "./cases/far-backup.ts";
import { farRecover } from "./cases/far-recover.ts";
import { farRestore } from "./cases/far-restore.ts";
import { farUp } from "./cases/far-up.ts";
import { formation } from "./cases/formation.ts";
import { heal } from "./cases/heal.ts";
import { healOffer } from "./cases/heal-offer.ts";
import { health } from "./cases/health.ts";
import { help } from "./cases/help.ts";
import { hosts } from "./cases/hosts.ts";
import { keys } from "./cases/keys.ts";
import { controlPlane, kubeadm } from "./cases/kubeadm.ts";
import { large } from "./cases/large.ts";
import { listing } from "./cases/listing.ts";
import { page } from "./cases/page.ts";
import { planning } from "./cases/planning.ts";
import { pods } from "./cases/pods.ts";
import { podsQuorum } from "./cases/pods-quorum.ts";
import { recover } from "./cases/recover.ts";
import { renew } from "./cases/renew.ts";
import { replace } from "./cases/replace.ts";
import { restore } from "./cases/restore.ts";
import { rolling } from "./cases/rolling.ts";
import { upgradeCheck } from "./cases/upgrade-check.ts";
import { serve } from "./cases/serve.ts";
import { scaling } from "./cases/scaling.ts";
import { adopt, migrate } from "./cases/take-over.ts";
import { allLost } from "./cases/all-lost.ts";

export interface Case {
  readonly name: string;
  readonly title: string;
  /** Requires root and the packages of the lab. */
  readonly needsLab: boolean;
  /** Installs other programs that the case needs. @returns why they cannot be had, or nothing */
  readonly provide?: () => string | undefined;
  /** With `--release`, the case measures that build. Other cases are skipped then. */
  readonly followsRelease?: true;
  /** Removes what the case shares with others, after the last of them. */
  readonly cleanUp?: () => Promise<void>;
  /** Default number of runs of each side. */
  readonly runs: number;
  measure(runs: number): Promise<readonly Figure[]>;
}

export const cases: readonly Case[] = [
  help,
  formation,
  health,
  doctor,
  doctorHosts,
  page,
  planning,
  rolling,
  replace,
  heal,
  healOffer,
  recover,
  renew,
  archive,
  archiveMonth,
  defragment,
  backup,
  copy,
  listing,
  restore,
  allLost,
  large,
  upgradeCheck,
  drills,
  du,
  cat,
  namespace,
  keys,
  ...commands,
  doctorLogs,
  hosts,
  kubeadm,
  controlPlane,
  pods,
  podsQuorum,
  adopt,
  migrate,
  scaling,
  serve,
  farUp,
  farRecover,
  farRestore,
  farBackup,
];
