import { byHand, namesText } from "../../../../base/errors/advice.ts";
import type { Judge } from "../../finding.ts";
import { waiting } from "./consequences.ts";
import { isShared, slowDisks } from "./disks.ts";

export const sharedStorage: Judge = {
  id: "shared-storage",
  texts: ["slow fdatasync", "etcdserver: request timed out"],
  cause: "the syncs of several members are slow at the same time",
  remedy: "give each member fast storage that it shares with no other",
  judge(evidence) {
    const all = slowDisks(evidence);
    const disks = all.filter((disk) => isShared(disk, all));
    if (disks.length === 0) return [];
    const members = disks.map(({ member }) => member.name);
    const isPast = disks.every((disk) => disk.isPast === true);
    const are = isPast ? "were" : "are";
    const starts = disks.flatMap(({ since }) => since ?? []);
    const ends = disks.flatMap(({ until }) => until ?? []);
    return [
      {
        members,
        symptom: "writes are slow on several members at once",
        what: `the disks of ${namesText(members)} ${are} slow together, as on shared storage`,
        impact: "slow",
        certainty: "likely",
        evidence: disks.flatMap((disk) => disk.evidence).slice(0, 3),
        remedies: [
          byHand`find what else loads this storage (backups, snapshots, a database), or move each member to its own SSD`,
        ],
        prevent: "keep the members on separate storage",
        isPast,
        since: starts.length === 0 ? undefined : Math.min(...starts),
        until: ends.length === 0 ? undefined : Math.max(...ends),
        restoreIsUseless: true,
        explains: waiting,
      },
    ];
  },
};
