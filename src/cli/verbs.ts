/**
 * All verbs of the command line, by task. The module of a verb is loaded when the verb is called. Loading takes longer
 * than most verbs do, so the libraries for X.509, YAML and tar are loaded late too.
 */
import type { Verb, VerbGroup } from "./verb.ts";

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
  entry("init", "write a cluster file", () => import("./verbs/init.ts")),
  entry("adopt", "take over a cluster that quorate did not create", () => import("./verbs/adopt.ts")),
  entry("plan", "show what `up` would do", () => import("./verbs/plan.ts")),
  entry("up, apply", "create or change the cluster as the file says", () => import("./verbs/up.ts")),
  entry("upgrade", "upgrade or downgrade etcd", () => import("./verbs/upgrade.ts")),
  entry("migrate", "move from Bitnami's chart to etcd's official image", () => import("./verbs/migrate.ts")),
  entry("undo", "go back to the cluster file from before a run", () => import("./verbs/undo.ts")),
  entry("restart", "restart members as they are, one after the other", () => import("./verbs/restart.ts")),
  entry("stop", "stop every member, or one; the data is kept", () => import("./verbs/stop.ts")),
  entry("destroy", "remove the cluster and its data", () => import("./verbs/destroy.ts")),

  entry("status", "show health, members, leader, versions, sizes and alarms", () => import("./verbs/status.ts")),
  entry("health", "check that every member can commit", () => import("./verbs/health.ts")),
  entry("doctor", "say why a cluster is down or slow, and what to do", () => import("./verbs/doctor.ts")),
  entry("advise", "list problems and risks, and what to do about them", () => import("./verbs/advise.ts")),
  entry("hash-check", "check that all members have the same data", () => import("./verbs/hash-check.ts")),
  entry("keys", "list, read, compare, restore and undelete keys", () => import("./verbs/keys.ts")),
  entry("du", "show sizes by prefix, large and often rewritten keys", () => import("./verbs/du.ts")),
  entry("logs", "print or follow etcd's log on a member", () => import("./verbs/logs.ts")),
  entry("log", "list quorate's own past runs, or show one", () => import("./verbs/log.ts")),
  entry("serve", "monitor clusters, run their schedules, serve a web page", () => import("./verbs/serve.ts")),

  entry("recover", "repair a lost quorum or a damaged member", () => import("./verbs/recover.ts")),
  entry("restore", "restore the cluster or a namespace from a backup", () => import("./verbs/restore.ts")),
  entry(
    "recover-space",
    "make a cluster with a NOSPACE alarm writable again",
    () => import("./verbs/recover-space.ts"),
  ),
  entry("rebuild", "replace a member's data with a copy from the others", () => import("./verbs/rebuild.ts")),
  entry("unlock", "show who holds the lock, or release it", () => import("./verbs/unlock.ts")),

  entry("backup", "take, test, pin, copy, prune or schedule backups", () => import("./verbs/backup.ts")),
  entry("backups", "list backups: age, size, test restore, RTO, RPO", () => import("./verbs/backups.ts")),
  entry("archive", "store every change, for point-in-time recovery", () => import("./verbs/archive.ts")),

  entry("certs", "show, issue, renew and revoke certificates", () => import("./verbs/certs.ts")),
  entry("compact", "compact the history", () => import("./verbs/compact.ts")),
  entry("defrag", "defragment the database files", () => import("./verbs/defrag.ts")),
  entry("drill", "inflict one fault under load, and check what clients get", () => import("./verbs/drill.ts")),
  entry("drills", "list the reports of drills, or show one", () => import("./verbs/drills.ts")),

  entry("export", "print settings for other programs, or keys", () => import("./verbs/export.ts")),
  entry("import", "write exported keys into the cluster", () => import("./verbs/import.ts")),
  entry("state", "export, import or rebuild this machine's records", () => import("./verbs/state.ts")),

  entry("explain", "explain an error code", () => import("./verbs/explain.ts")),
  entry("completion", "print a completion script for a shell", () => import("./verbs/completion.ts")),
];

export const verbNamed = (word: string): VerbEntry | undefined =>
  verbs.find(({ name, alias }) => name === word || alias === word);
