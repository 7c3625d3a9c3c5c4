/**
 * The flags that an advised command can take over from the present one. The engine advises without the parser, so
 * test/cli/advised-command.test.ts compares this table with it.
 */

/** These say which cluster is meant. Without one of them, a command would act on another. */
export const targetFlags: readonly string[] = [
  "-f",
  "--endpoints",
  "--discovery-srv",
  "--preset",
  "--here",
  "--ssh",
  "--kube",
  "--container",
];

const backupKeys = ["--signing-key", "--identity", "--backup-passphrase-file"];
export const backupFlags: readonly string[] = ["--vault", ...backupKeys];
const sudo = "--sudo-password-file";
const caKey = "--passphrase-file";

/** These name backup locations and files with secrets. All other flags of the table are part of a connection. */
export const keyFlags: readonly string[] = [...backupFlags, sudo, caKey];

const user = ["--user", "--password-file"];
const certificates = ["--cacert", "--cert", "--key"];
const hosts = ["--unit", "--become"];
const kubectl = ["--context", "--kubeconfig"];
const containers = [...certificates, ...kubectl, "--helper-image"];
const endpoints = [
  ...containers,
  "--listen-metrics-urls",
  "--cluster",
  "--discovery-srv-name",
  "--insecure-discovery",
  "--insecure-transport",
  "--insecure-skip-tls-verify",
  "--dial-timeout",
  "--command-timeout",
  "--keepalive-time",
  "--keepalive-timeout",
];
const anyAccess = [...endpoints, ...hosts, ...user];

/** A subcommand without a row has that of its command. */
const rows: readonly (readonly [commands: readonly string[], flags: readonly string[]])[] = [
  [
    ["plan", "up", "undo", "export", "state rebuild"],
    [...user, sudo, caKey],
  ],
  [
    ["certs issue", "certs revoke", "certs rotate-ca", "certs export"],
    [...user, sudo, caKey],
  ],
  [["certs"], [...user, ...hosts, sudo, caKey]],
  [
    ["restart", "stop", "destroy", "logs", "log", "unlock", "state file"],
    [...user, sudo],
  ],
  [["init"], [...endpoints, ...user, "--become"]],
  [["health", "hash-check"], anyAccess],
  [
    ["status", "advise", "recover", "recover-space", "compact", "defrag", "import"],
    [...anyAccess, sudo],
  ],
  [["upgrade"], [...anyAccess, "--identity", sudo, caKey]],
  [["doctor"], [...anyAccess, ...backupFlags, sudo]],
  [
    ["backup", "backups", "archive", "keys", "du", "export keys"],
    [...anyAccess, ...backupFlags],
  ],
  [
    ["restore", "keys restore", "keys undelete"],
    [...anyAccess, ...keyFlags],
  ],
  [["backup prune"], [...anyAccess, ...backupKeys]],
  [
    ["backup schedule", "archive schedule"],
    [...endpoints, ...hosts, ...backupKeys],
  ],
  [["backup control-plane"], backupFlags],
  [["serve"], [...anyAccess, ...backupKeys, sudo, caKey]],
  [["migrate"], [...certificates, ...kubectl, ...user, ...backupFlags]],
  [
    ["rebuild", "drill"],
    [...containers, ...hosts, ...user, sudo],
  ],
  [["drills"], [...containers, ...hosts]],
  [["certs csr", "export etcdctl", "export env", "export grafana"], []],
];

const flagsOf = (name: string): readonly string[] | undefined => rows.find(([names]) => names.includes(name))?.[1];

/** @param args the words after `quorate` @returns the flags besides the target that mean the same in every command */
export const repeatedFlags = ([command = "", subcommand = ""]: readonly string[]): readonly string[] =>
  flagsOf(`${command} ${subcommand}`) ?? flagsOf(command) ?? [];
