/** The rules for a cluster file. Each rule is pure and reports all problems that it finds. */
import type { Problem } from "./problem.ts";
import type { Candidate } from "./resolve/resolve.ts";
import { addresses } from "./rules/addresses.ts";
import { auth } from "./rules/auth.ts";
import { backup } from "./rules/backup.ts";
import { consumers } from "./rules/consumers.ts";
import { drill } from "./rules/drill.ts";
import { heal } from "./rules/heal.ts";
import { hosts } from "./rules/hosts.ts";
import { kubeadm } from "./rules/kubeadm.ts";
import { quota, snapshots, times } from "./rules/limits.ts";
import { listenUrls } from "./rules/listen.ts";
import { distinctMembers, memberCount, sharedMachine } from "./rules/members.ts";
import { names } from "./rules/names.ts";
import { paths } from "./rules/paths.ts";
import { ports } from "./rules/ports.ts";
import { references } from "./rules/references.ts";
import { release } from "./rules/release.ts";
import { settings } from "./rules/settings.ts";
import { sharedPaths } from "./rules/shared-paths.ts";
import { tls } from "./rules/tls.ts";
import { acceptance, version } from "./rules/version.ts";
import { listedClients } from "./rules/clients.ts";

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
