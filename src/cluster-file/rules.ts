/** The rules for a cluster file. Each rule is pure and reports all problems that it finds. */
import type { Problem } from "./problem.js";
import type { Candidate } from "./resolve/resolve.js";
import { addresses } from "./rules/addresses.js";
import { auth } from "./rules/auth.js";
import { backup } from "./rules/backup.js";
import { consumers } from "./rules/consumers.js";
import { drill } from "./rules/drill.js";
import { heal } from "./rules/heal.js";
import { hosts } from "./rules/hosts.js";
import { kubeadm } from "./rules/kubeadm.js";
import { quota, snapshots, times } from "./rules/limits.js";
import { listenUrls } from "./rules/listen.js";
import { distinctMembers, memberCount, sharedMachine } from "./rules/members.js";
import { names } from "./rules/names.js";
import { paths } from "./rules/paths.js";
import { ports } from "./rules/ports.js";
import { references } from "./rules/references.js";
import { release } from "./rules/release.js";
import { settings } from "./rules/settings.js";
import { sharedPaths } from "./rules/shared-paths.js";
import { tls } from "./rules/tls.js";
import { acceptance, version } from "./rules/version.js";
import { listedClients } from "./rules/clients.js";

/** A problem or several; undefined in place of one that the file does not have. */
type Found = Problem | undefined | readonly (Problem | undefined)[];
export type Rule = (candidate: Candidate) => Found;

const rules: readonly Rule[] = [
  names,
  memberCount,
  distinctMembers,
  addresses,
  listenUrls,
  ports,
  hosts,
  kubeadm,
  paths,
  sharedPaths,
  sharedMachine,
  version,
  acceptance,
  settings,
  times,
  quota,
  snapshots,
  tls,
  auth,
  backup,
  references,
  drill,
  heal,
  release,
  consumers,
  listedClients,
];

export function judge(candidate: Candidate): Problem[] {
  return rules.flatMap((rule) => rule(candidate)).filter((problem) => problem !== undefined);
}
