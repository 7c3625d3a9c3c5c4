import { share, size } from "../../../../base/files/size-text.ts";
import type { Judge } from "../../finding.ts";
import { contentOf } from "./content.ts";
import { aboutQuota, defragment, shrink, spaceExceeded } from "./wording.ts";

export const freePages: Judge = {
  id: "free-pages",
  texts: [spaceExceeded],
  cause: "the size in use is far below that of the file, which alone counts for the quota",
  remedy: "`quorate defrag`, or under the alarm `quorate recover-space`",
  judge(evidence) {
    const content = contentOf(evidence);
    if (content === undefined || !content.fillers.includes("free pages")) return [];
    const { databaseBytes } = content.status;
    return [
      {
        ...aboutQuota(evidence, content),
        what: `${share(databaseBytes - content.inUseBytes, databaseBytes)} of the file is free pages, which count too`,
        evidence: [`${size(content.inUseBytes)} of ${size(databaseBytes)} are in use`],
        remedies: content.isAlarmed ? shrink(evidence, content) : defragment(evidence, content),
        prevent: "a file keeps the size of its peak: compact more often, or raise quota-backend-bytes",
      },
    ];
  },
};
