/** New hosts show nothing of the cluster that they replace. Only the operator knows whether a backup is that cluster's. */
import { namesText, onlyIf } from "../../../../base/errors/advice.ts";
import { known, line, say } from "../../../../platforms/words.ts";
import type { Judge } from "../../finding.ts";
import { nameEveryHost } from "../../members/advised-repair.ts";
import { ofEmptyStart, ofLoss, ofPeers } from "../../members/after-loss.ts";
import { hasPlaceIn } from "../../members/state-in-evidence.ts";
import { statesIn, type Seated } from "../../members/wreck-in-evidence.ts";

const consequences = [...ofEmptyStart, ...ofPeers, ...ofLoss, "voter-never-started", "peer-down", "started-empty"];

const lacksKeys = ({ state, seen: { api, data } }: Seated): boolean =>
  state === "empty" || (api?.state === "serving" ? api.revision <= 1 : data?.files?.hasKeys === false);

export const hostsReplaced: Judge = {
  id: "hosts-replaced",
  texts: [],
  cause: "the members have no keys, and this machine has a backup of members with the same names",
  remedy:
    "if these hosts replace those of the cluster in the backup, restore that backup, and give its name in the command",
  judge(evidence) {
    const { namesakeBackup: backup, verdict } = evidence;
    if (backup === undefined) return [];
    const all = statesIn(evidence);
    const placed = all.filter(({ seen }) => hasPlaceIn(evidence, seen));
    if (placed.length === 0 || !placed.every(lacksKeys)) return [];
    const members = placed.map(({ name }) => name);
    const unseen = backup.members.map(({ name }) => name).filter((name) => name !== "" && !members.includes(name));
    const gone = all.filter((one) => !placed.includes(one)).flatMap(({ name }) => ["--gone", known(name, "MEMBER")]);
    const restore = line(
      "quorate",
      "restore",
      known(backup.name, "BACKUP"),
      "--vault",
      known(backup.vault, "LOCATION"),
      ...gone,
    );
    const listed = backup.members.map(({ name, peerUrls }) => `${name} at ${peerUrls.join()}`);
    return [
      {
        members,
        symptom: `${namesText(members)} ${members.length === 1 ? "has" : "have"} no keys`,
        ...(verdict?.state === "healthy"
          ? { impact: "risk", certainty: "possible" }
          : { impact: "down", certainty: "likely" }),
        what: "etcd has started without data, and this machine has a backup of members with the same names",
        test: "a new cluster whose members have these names looks the same",
        evidence: [`backup ${backup.name} has ${listed.join(", ")}`],
        remedies: [
          ...(unseen.length === 0 ? [] : [nameEveryHost(unseen)]),
          onlyIf(
            "these members replace that cluster, whose hosts are all gone",
            say`run ${{ ...restore, flags: "quorate" }}`,
          ),
        ],
        explains: consequences.map((id) => ({ id })),
      },
    ];
  },
};
