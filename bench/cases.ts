/** All benches, in the order in which they run. */
import { copy } from "./cases/copy.js";
import type { Figure } from "./measure.js";
import { backup } from "./cases/backup.js";
import { commands } from "./cases/commands.js";
import { defragment } from "./cases/defragment.js";
import { doctor } from "./cases/doctor.js";
import { doctorHosts } from "./cases/doctor-hosts.js";
import { archive } from "./cases/archive.js";
import { archiveMonth } from "./cases/archive-month.js";
import { cat, du } from "./cases/files.js";
import { namespace } from "./cases/namespace.js";
import { doctorLogs } from "./cases/doctor-logs.js";
import { drills } from "./cases/drills.js";
import { farBackup } from "./cases/far-backup.js";
import { farRecover } from "./cases/far-recover.js";
import { farRestore } from "./cases/far-restore.js";
import { farUp } from "./cases/far-up.js";
import { formation } from "./cases/formation.js";
import { heal } from "./cases/heal.js";
import { healOffer } from "./cases/heal-offer.js";
import { health } from "./cases/health.js";
import { help } from "./cases/help.js";
import { hosts } from "./cases/hosts.js";
import { keys } from "./cases/keys.js";
import { controlPlane, kubeadm } from "./cases/kubeadm.js";
import { large } from "./cases/large.js";
import { listing } from "./cases/listing.js";
import { page } from "./cases/page.js";
import { planning } from "./cases/planning.js";
import { pods } from "./cases/pods.js";
import { podsQuorum } from "./cases/pods-quorum.js";
import { recover } from "./cases/recover.js";
import { renew } from "./cases/renew.js";
import { replace } from "./cases/replace.js";
import { restore } from "./cases/restore.js";
import { rolling } from "./cases/rolling.js";
import { upgradeCheck } from "./cases/upgrade-check.js";
import { serve } from "./cases/serve.js";
import { scaling } from "./cases/scaling.js";
import { adopt, migrate } from "./cases/take-over.js";
import { allLost } from "./cases/all-lost.js";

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
