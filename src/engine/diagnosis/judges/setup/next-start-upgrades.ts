import { byHand, onlyIf, otherwise, quorate } from "../../../../base/errors/advice.ts";
import { versionAtNextStart } from "../../../../base/versions/next-start.ts";
import type { Found, Judge } from "../../finding.ts";
import { isServing } from "../ending/runs.ts";

export const nextStartUpgrades: Judge = {
  id: "next-start-upgrades",
  texts: [],
  cause: "another version of etcd lies on the disk than the one that runs, as after an update of the host's packages",
  remedy: "take a backup and restart one member at a time, or put the running version back",
  judge: (evidence) =>
    evidence.members.flatMap((member): Found[] => {
      const { name, version, nextVersion } = member;
      const change = isServing(member) ? versionAtNextStart(version, nextVersion) : undefined;
      if (change === undefined) return [];
      const members = [name];
      const back = { kind: "set-version", member: name, version } as const;
      const onward = [byHand`run ${quorate("backup")}`, { kind: "restart", members } as const];
      return [
        {
          members,
          symptom: `the next start of ${name} changes its version`,
          impact: change.isOtherMinor ? "risk" : "note",
          certainty: "certain",
          what: `${name} runs etcd ${version}, and ${change.clause}`,
          evidence: [`host of ${name}: the program that its unit starts is etcd ${nextVersion}`],
          ...(!change.isSupported && { breaksRestart: true }),
          remedies: change.isSupported
            ? [...onward.map((remedy) => onlyIf("that is meant", remedy)), otherwise(back)]
            : [back],
        },
      ];
    }),
};
