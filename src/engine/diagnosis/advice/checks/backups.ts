/** Backups that are overdue, damaged or out of reach. */
import { byHand, command, quorate } from "../../../../base/errors/advice.ts";
import type { Check, Draft } from "../advice.ts";
import type { AdvisedCluster } from "../input.ts";

const source = "etcd.io/docs, op-guide/recovery";

export const backups: Check = ({ backup }) => (backup === undefined ? [] : adviseOnBackups(backup));

export const adviseOnBackups = ({ overdue, problems }: NonNullable<AdvisedCluster["backup"]>): Draft[] => [
  ...overdue.map((what): Draft => ({
    id: "backup-overdue",
    severity: "critical",
    what,
    source,
    why: "if the cluster is lost now, more writes may be lost than the cluster file allows for",
    do: [byHand`run ${quorate("backup")}, and see ${quorate("backup", "schedule", "--show")}`],
  })),
  ...problems.map(({ vault, code, message }): Draft => ({
    id: "vault-problem",
    severity: "warn",
    what: `${vault}: ${message}`,
    source,
    why: "a restore may not get the newest backup from this backup location",
    do: [byHand`see ${quorate("backups")} and ${command("quorate", "explain", code)}`],
  })),
];
