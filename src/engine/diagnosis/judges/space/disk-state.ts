/** What a host shows of a member's disk, although etcd's log has no error about it. */
import { size } from "../../../../base/files/size-text.ts";
import { diskTrouble } from "../../../observe/disk-room.ts";
import type { Found, Judge } from "../../finding.ts";
import { outageOf, startOf } from "../ending/ending.ts";
import { lastingEnd } from "../ending/runs.ts";
import { diskThatIs, freeSpace, isDown, mendAlike, unwritableDisk, waysAround } from "./sick-disks.ts";

export const diskReadOnly: Judge = {
  id: "disk-read-only",
  texts: [],
  cause: "the host has the disk of the data mounted read-only, as the kernel does after an error of the disk",
  remedy: "repair it and mount it writable, or give the member another disk or host",
  outranksSlowness: true,
  judge: (evidence) =>
    evidence.members.flatMap((member): Found[] => {
      const disk = unwritableDisk(evidence, member);
      // The judge of that ending says the same, and quotes the log.
      if (disk?.state !== "read-only" || lastingEnd(member)?.kind === "disk-failing") return [];
      const { name } = member;
      const found = {
        members: [name],
        certainty: "certain",
        what: `the file system of ${name} is read-only`,
        evidence: [`host of ${name}: ${disk.mount} is mounted read-only`],
      } as const;
      const [mend, around] = [mendAlike(evidence, member, disk), waysAround(evidence, member, disk)];
      if (!isDown(member)) {
        const symptom = `${name} cannot start again on its disk`;
        return [{ ...found, symptom, impact: "risk", breaksRestart: true, remedies: [...mend, ...around] }];
      }
      const outage = outageOf(evidence, member);
      const stops = ["not-running", "stopped-on-request", "process-failed", "stopped-by-signal"].map((id) => ({
        id,
        members: [name],
      }));
      const explains = [...(outage.explains ?? []), ...stops];
      return [{ ...found, ...outage, explains, remedies: [...mend, startOf(member), ...around] }];
    }),
};

export const diskLow: Judge = {
  id: "disk-low",
  texts: [],
  cause: "the disk of the data has less than 512 MiB free, or less than the database plus 256 MiB",
  remedy: "free space there, so that a defragmentation or a repair fits",
  judge: ({ members }) =>
    members.flatMap((member): Found[] => {
      const disk = diskThatIs("low", member);
      if (disk === undefined) return [];
      const { name } = member;
      return [
        {
          members: [name],
          symptom: `${name} has little free disk space`,
          impact: "note",
          certainty: "certain",
          what: `${diskTrouble(name, disk)}, and should have ${size(disk.wantedBytes)}`,
          evidence: [`host of ${name}: the disk is mounted at ${disk.mount}`],
          remedies: [freeSpace(member, disk)],
        },
      ];
    }),
};
