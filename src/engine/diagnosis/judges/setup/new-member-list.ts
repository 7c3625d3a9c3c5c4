/** etcd changes a peer URL only with a quorum. Once too many members have new addresses, the list is written anew. */
import { byHand, command, withBlank } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import { known, line, say } from "../../../../platforms/words.ts";
import { hasRepairs } from "../../evidence/access.ts";
import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";
import { dataDirOf, platformOf } from "../../site-of.ts";
import { survivorIn } from "../ending/others.ts";
import { rosterOf } from "../peers/roster.ts";

const showRevision = withBlank(command("quorate", "backup", "verify", "--snapshot", "DATA_DIR", "--skip-hash-check"));

/** Whether these steps write the list by a restore, against which their finding must then not warn. */
export const restoresForNewList = (evidence: ClusterEvidence): boolean =>
  !hasRepairs(evidence.access) && platformOf(evidence).repairsItself !== true;

/**
 * The members' settings and certificates have the new addresses before these steps.
 * @param cluster the value of --initial-cluster; undefined where only the operator knows the new URLs
 */
export function withNewMemberList(evidence: ClusterEvidence, cluster: string | undefined): Remedy[] {
  const survivor = rosterOf(evidence).find(({ name }) => name === survivorIn(evidence));
  if (hasRepairs(evidence.access)) return [{ kind: "recover" }];
  if (!restoresForNewList(evidence)) return [{ kind: "recover", survivor: survivor?.name }];
  const source = ["--snapshot", known(survivor && dataDirOf(survivor.seen), "DATA_DIR"), "--skip-hash-check"];
  const target = ["--to-dir", "restored", "--initial-cluster", known(cluster, "NAME=NEW_URL,...")];
  return [
    { kind: "stop", members: [] },
    ...(survivor === undefined
      ? [byHand`run ${showRevision} on each host: the newest data has the highest revision`]
      : []),
    say`on the host of ${survivor?.name ?? "the member with the newest data"}, run ${line("quorate", "restore", ...source, ...target)}`,
    byHand`for each member, move its data directory aside, copy its new directory from the directory "restored" to that path, and give the copy the same owner as the old data`,
    { kind: "start", members: [] },
  ];
}
