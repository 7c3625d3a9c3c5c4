import { byHand, command, onlyIf } from "../../../../base/errors/advice.ts";
import { size } from "../../../../base/files/size-text.ts";
import type { Judge } from "../../finding.ts";

/** The judges of space say why the database is full, but need a member that answers. */
export const spaceAlarm: Judge = {
  id: "space-alarm",
  texts: ["database space exceeded"],
  cause: "the data directory has the alarm NOSPACE, which outlasts restarts",
  remedy: "start etcd, and run `quorate recover-space`",
  judge({ members }) {
    if (members.some(({ api }) => api?.state === "serving")) return [];
    const member = members.find(({ data }) => data?.files?.database?.alarms.some(({ kind }) => kind === "NOSPACE"));
    if (member?.data === undefined) return [];
    const { path, databaseBytes } = member.data;
    const file = databaseBytes === undefined ? "" : `; the database has ${size(databaseBytes)}`;
    return [
      {
        members: [],
        symptom: "writes are refused: the database has reached its quota",
        impact: "down",
        certainty: "likely",
        what: "the alarm NOSPACE is stored in the database, and outlasts restarts",
        evidence: [`files of ${member.name}: alarm NOSPACE${file}`],
        remedies: [
          byHand`see what fills it with ${command("quorate", "du", "--snapshot", path)}`,
          onlyIf("etcd runs again", { kind: "recover-space" }),
        ],
        restoreIsUseless: true,
        explains: [{ id: "quota-reached" }],
      },
    ];
  },
};
