/** Data that lives only as long as its container or its pod. */
import { namesText } from "../../../base/errors/advice.ts";
import type { UnsafeData } from "../../../cluster-file/unsafe-data.ts";
import { isInPod } from "../../../platforms/signs.ts";
import type { Judge } from "../finding.ts";
import { siteOf } from "../site-of.ts";

export const dataOnNoVolume: Judge = {
  id: "data-on-no-volume",
  texts: [],
  cause:
    "the directory that etcd uses is inside its container, in an `emptyDir` or in a tmpfs, as when an entry script overrides `ETCD_DATA_DIR`",
  remedy: "save the data; then mount a volume at that directory",
  isCertain: true,
  judge(evidence) {
    const unsafe = evidence.members.flatMap(({ name, unsafeData }) => (unsafeData ? [{ name, ...unsafeData }] : []));
    const [first] = unsafe;
    if (first === undefined) return [];
    const members = unsafe.map(({ name }) => name);
    const end = endText(first, siteOf(evidence).members.some(isInPod));
    return [
      {
        members,
        symptom: `the data of ${namesText(members)} is on no volume`,
        what: `${namesText(members)} ${members.length === 1 ? "loses its" : "each lose their"} data when ${end}`,
        impact: "risk",
        certainty: "certain",
        evidence: unsafe.map(
          ({ name, directories }) => `${name} uses ${namesText(directories)}, and no lasting volume is mounted there`,
        ),
        remedies: [{ kind: "add-volume", members }],
      },
    ];
  },
};

function endText({ isLostAt }: UnsafeData, isPod: boolean): string {
  if (isLostAt === "stop") return "the container stops or restarts";
  return isPod ? "the pod is deleted or evicted" : "the container is removed or replaced";
}
