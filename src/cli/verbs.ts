/** All verbs of the command line. The module of a verb is loaded when the verb is called. */
import type { Verb } from "./verb.js";

export interface VerbEntry {
  readonly name: string;
  readonly alias?: string;
  readonly summary: string;
  readonly load: () => Promise<{ readonly verb: Verb }>;
}

const entry = (names: string, summary: string, load: VerbEntry["load"]): VerbEntry => {
  const [name = "", alias] = names.split(", ");
  return { name, summary, load, ...(alias !== undefined && { alias }) };
};

export const verbs: readonly VerbEntry[] = [
  entry("init", "write a cluster file", () => import("./verbs/init.js")),
  entry("adopt", "take over a running cluster that quorate did not create", () => import("./verbs/adopt.js")),
  entry("plan", "show what `up` would do", () => import("./verbs/plan.js")),
  entry("up, apply", "create or change the cluster as the file says, and check it", () => import("./verbs/up.js")),
  entry("upgrade", "upgrade or downgrade etcd", () => import("./verbs/upgrade.js")),
  entry("undo", "go back to the cluster file from before a run", () => import("./verbs/undo.js")),
  entry("restart", "restart members as they are, one after the other", () => import("./verbs/restart.js")),
  entry("stop", "stop every member; the data is kept", () => import("./verbs/stop.js")),
  entry("destroy", "remove the cluster and its data", () => import("./verbs/destroy.js")),
  entry("health", "check that every member can commit", () => import("./verbs/health.js")),
  entry("status", "show all members: role, version, size, alarms", () => import("./verbs/status.js")),
  entry("logs", "print the last lines of a member's log", () => import("./verbs/logs.js")),
  entry("advise", "list problems and risks of the cluster, and what to do", () => import("./verbs/advise.js")),
  entry("hash-check", "check that all members have the same data", () => import("./verbs/hash-check.js")),
  entry("defrag", "defragment the database files", () => import("./verbs/defrag.js")),
  entry("compact", "compact the history", () => import("./verbs/compact.js")),
  entry(
    "recover-space",
    "make a cluster with a NOSPACE alarm writable again",
    () => import("./verbs/recover-space.js"),
  ),
  entry("rebuild", "replace a member's data by that of the others", () => import("./verbs/rebuild.js")),
  entry("drill", "inflict one fault under load, and check what clients get", () => import("./verbs/drill.js")),
  entry("drills", "list the reports of drills, or show one", () => import("./verbs/drills.js")),
  entry("backup", "take, prove, prune or schedule backups, or read one", () => import("./verbs/backup.js")),
  entry("archive", "store every change, for a restore to any moment", () => import("./verbs/archive.js")),
  entry("backups", "list backups: age, size, proof, RTO, RPO", () => import("./verbs/backups.js")),
  entry("restore", "restore the cluster from a backup", () => import("./verbs/restore.js")),
  entry("recover", "repair a lost quorum or a damaged member", () => import("./verbs/recover.js")),
  entry("certs", "show, issue, renew and revoke certificates", () => import("./verbs/certs.js")),
  entry("serve", "monitor clusters, run their schedules, serve a web page", () => import("./verbs/serve.js")),
  entry("log", "list past runs, or show one", () => import("./verbs/log.js")),
  entry("unlock", "show who holds the lock, or release it", () => import("./verbs/unlock.js")),
  entry("state", "export, import or rebuild this machine's records", () => import("./verbs/state.js")),
  entry("export", "print settings for other programs, or keys", () => import("./verbs/export.js")),
  entry("import", "write exported keys into the cluster", () => import("./verbs/import.js")),
  entry("explain", "explain an error code", () => import("./verbs/explain.js")),
  entry("completion", "print a completion script for a shell", () => import("./verbs/completion.js")),
];
