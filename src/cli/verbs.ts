/**
 * All verbs of the command line, by task. The module of a verb is loaded when the verb is called. Loading takes longer
 * than most verbs do, so the libraries for X.509, YAML and tar are loaded late too.
 */
import type { Verb, VerbGroup } from "./verb.js";

export interface VerbEntry {
  readonly name: string;
  readonly alias?: string;
  readonly summary: string;
  readonly load: () => Promise<{ readonly verb: Verb | VerbGroup }>;
}

const entry = (names: string, summary: string, load: VerbEntry["load"]): VerbEntry => {
  const [name = "", alias] = names.split(", ");
  return { name, summary, load, ...(alias !== undefined && { alias }) };
};

export const verbs: readonly VerbEntry[] = [
  entry("init", "write a cluster file", () => import("./verbs/init.js")),
  entry("adopt", "take over a cluster that quorate did not create", () => import("./verbs/adopt.js")),
  entry("plan", "show what `up` would do", () => import("./verbs/plan.js")),
  entry("up, apply", "create or change the cluster as the file says", () => import("./verbs/up.js")),
  entry("upgrade", "upgrade or downgrade etcd", () => import("./verbs/upgrade.js")),
  entry("migrate", "move from Bitnami's chart to etcd's official image", () => import("./verbs/migrate.js")),
  entry("undo", "go back to the cluster file from before a run", () => import("./verbs/undo.js")),
  entry("restart", "restart members as they are, one after the other", () => import("./verbs/restart.js")),
  entry("stop", "stop every member, or one; the data is kept", () => import("./verbs/stop.js")),
  entry("destroy", "remove the cluster and its data", () => import("./verbs/destroy.js")),

  entry("status", "show health, members, leader, versions, sizes and alarms", () => import("./verbs/status.js")),
  entry("health", "check that every member can commit", () => import("./verbs/health.js")),
  entry("doctor", "say why a cluster is down or slow, and what to do", () => import("./verbs/doctor.js")),
  entry("advise", "list problems and risks, and what to do about them", () => import("./verbs/advise.js")),
  entry("hash-check", "check that all members have the same data", () => import("./verbs/hash-check.js")),
  entry("keys", "list, read, compare, restore and undelete keys", () => import("./verbs/keys.js")),
  entry("du", "show sizes by prefix, large and often rewritten keys", () => import("./verbs/du.js")),
  entry("logs", "print or follow etcd's log on a member", () => import("./verbs/logs.js")),
  entry("log", "list quorate's own past runs, or show one", () => import("./verbs/log.js")),
  entry("serve", "monitor clusters, run their schedules, serve a web page", () => import("./verbs/serve.js")),

  entry("recover", "repair a lost quorum or a damaged member", () => import("./verbs/recover.js")),
  entry("restore", "restore the cluster or a namespace from a backup", () => import("./verbs/restore.js")),
  entry(
    "recover-space",
    "make a cluster with a NOSPACE alarm writable again",
    () => import("./verbs/recover-space.js"),
  ),
  entry("rebuild", "replace a member's data with a copy from the others", () => import("./verbs/rebuild.js")),
  entry("unlock", "show who holds the lock, or release it", () => import("./verbs/unlock.js")),

  entry("backup", "take, test, pin, copy, prune or schedule backups", () => import("./verbs/backup.js")),
  entry("backups", "list backups: age, size, test restore, RTO, RPO", () => import("./verbs/backups.js")),
  entry("archive", "store every change, for point-in-time recovery", () => import("./verbs/archive.js")),

  entry("certs", "show, issue, renew and revoke certificates", () => import("./verbs/certs.js")),
  entry("compact", "compact the history", () => import("./verbs/compact.js")),
  entry("defrag", "defragment the database files", () => import("./verbs/defrag.js")),
  entry("drill", "inflict one fault under load, and check what clients get", () => import("./verbs/drill.js")),
  entry("drills", "list the reports of drills, or show one", () => import("./verbs/drills.js")),

  entry("export", "print settings for other programs, or keys", () => import("./verbs/export.js")),
  entry("import", "write exported keys into the cluster", () => import("./verbs/import.js")),
  entry("state", "export, import or rebuild this machine's records", () => import("./verbs/state.js")),

  entry("explain", "explain an error code", () => import("./verbs/explain.js")),
  entry("completion", "print a completion script for a shell", () => import("./verbs/completion.js")),
];

export const verbNamed = (word: string): VerbEntry | undefined =>
  verbs.find(({ name, alias }) => name === word || alias === word);
