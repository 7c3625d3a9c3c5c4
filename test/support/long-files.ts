/**
 * Slow test files, in groups of about equal duration. A sampled run (sample.ts) runs one group of each tier. Files
 * without a group always run.
 */

export const groups = {
  e2e: [
    ["changes/versions", "changes/restore", "backup/source"],
    ["drill/drill", "web/page", "trust/killed"],
    ["auth/changes", "cluster-file/translate", "maintenance/data", "vault/s3"],
    ["maintenance/killed", "monitor/monitor", "changes/look-ahead", "keys/keys"],
    ["auth/killed", "maintenance/alarm", "maintenance/start-check", "release/sources"],
    ["auth/auth", "recovery/killed", "trust/revoked", "archive/writer"],
    ["changes/killed", "trust/rotation", "trust/renewal", "trust/shared", "trust/plaintext"],
  ],
  lab: [
    ["lab/changes-upkeep", "lab/standby", "lab/disasters-member", "lab/auth"],
    ["lab/bad-luck", "lab/disasters-vaults", "lab/changes-addresses", "lab/not-connected"],
    ["lab/drill", "lab/changes-versions", "lab/disasters-five", "lab/serve-unit"],
    ["lab/changes-tls", "lab/changes-members", "lab/disasters-restore", "lab/disasters-archive"],
    ["lab/drift", "lab/disasters-forgeries", "lab/changes-hosts", "lab/clients", "lab/disasters-versions"],
    [
      "lab/changes-trust",
      "lab/changes-move",
      "lab/records",
      "lab/disasters-hosts",
      "lab/backup-schedule",
      "lab/vault-ssh",
    ],
    ["lab/changes-back", "lab/disasters-quorum", "lab/adopt"],
  ],
  /** Also in the lab tier. A sampled run runs one of these in addition. */
  layouts: [["lab/adopt-places"], ["lab/adopt-starts"], ["lab/adopt-layouts"], ["lab/adopt-containers"]],
} as const;

export type Tier = keyof typeof groups;

export const fileOf = (tier: Tier, name: string): string => `test/${name}.${tier === "e2e" ? "e2e" : "lab"}.test.ts`;
