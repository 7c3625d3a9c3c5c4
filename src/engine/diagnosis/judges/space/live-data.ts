import { count } from "../../../../base/errors/count.ts";
import { byHand, joined, otherwise, quorate, withFile } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import { size } from "../../../../base/files/size-text.ts";
import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";
import type { Judge } from "../../finding.ts";
import { contentOf } from "./content.ts";
import { aboutQuota, liveSign, shrink, spaceExceeded } from "./wording.ts";

export const liveData: Judge = {
  id: "live-data",
  texts: [spaceExceeded],
  cause: "live values are near the size in use: real data, or keys that a client never deletes",
  remedy: "find them with `quorate du`, export and delete them, or raise `quota-backend-bytes`",
  judge(evidence) {
    const content = contentOf(evidence);
    if (content === undefined || !content.fillers.includes("live data")) return [];
    const save = quorate("export", "keys", "--out", "keys-before-deletion.jsonl");
    const history = content.isAlarmed
      ? ", and old revisions; a client that watches from an old revision must list its keys again"
      : "";
    const either: Remedy[] = [
      byHand`save the keys with ${save}, and delete those that are not needed (see ${quorate("du")})`,
      otherwise({ kind: "change-settings", members: [], change: "raise quota-backend-bytes" }),
      withFile(otherwise(joined(", and ", { kind: "restart", members: [] }))),
    ];
    return [
      {
        ...aboutQuota(evidence, content),
        what: "the keys that exist fill it, so compacting alone frees little",
        evidence: [liveSign(evidence, content), ...largestPrefix(evidence)],
        remedies: content.isAlarmed ? [...either, ...shrink(evidence, content)] : either,
        loses: `the keys that you delete, which the export then has${history}`,
        prevent: "attach a lease to temporary keys, so that they expire",
      },
    ];
  },
};

function largestPrefix({ usage }: ClusterEvidence): string[] {
  const [largest] = usage?.prefixes.toSorted((a, b) => b.bytes - a.bytes) ?? [];
  if (largest === undefined || largest.keys < 2) return [];
  return [
    `${largest.name} has ${usage?.isWhole === true ? "" : "at least "}${count(largest.keys, "key")}, ${size(largest.bytes)}`,
  ];
}
