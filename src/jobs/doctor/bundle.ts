/** The evidence in a file, so that it can be judged elsewhere. */
import { byHand, withoutCluster } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { mebibyte, readBounded, whyUnreadable } from "../../base/files/bounded-file.ts";
import { parseRecord, recordText } from "../../base/files/record-format.ts";
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { platformInReleased } from "../../platforms/kubeadm/released.ts";

const kind = "bundle of doctor";
const mostBytes = 32 * mebibyte;

export const bundleText = (evidence: ClusterEvidence): string => recordText(kind, { kind, evidence });

/** @throws QuorateError E_BUNDLE; E_RECORD_FORMAT when a newer quorate has written it */
export async function readBundle(path: string): Promise<ClusterEvidence> {
  const text = textOf(path);
  if (!/"kind":\s*"bundle of doctor"/.test(text))
    throw new QuorateError("E_BUNDLE", `${path} is not a bundle of doctor`, {
      where: path,
      remedies: [otherFlag(path)],
    });
  const { value } = parseRecord(kind, text, path);
  if (value === undefined) throw damagedBundle(path, "it is cut, nested too deeply, or not JSON");
  const { evidence } = value as { readonly evidence?: unknown };
  const { evidenceShape } = await import("./bundle-shape.ts");
  const [issue] = evidenceShape.safeParse(evidence).error?.issues ?? [];
  if (issue !== undefined) throw damagedBundle(path, `${["evidence", ...issue.path].join(".")}: ${issue.message}`);
  return withPlatform(evidence as ClusterEvidence);
}

/** Earlier releases knew one platform, and had a flag for it. */
function withPlatform(evidence: ClusterEvidence): ClusterEvidence {
  const { access } = evidence;
  const platform = platformInReleased(access);
  return platform === undefined ? evidence : { ...evidence, access: { ...access, platform } };
}

export const damagedBundle = (path: string, found: string): QuorateError =>
  new QuorateError("E_BUNDLE", `${path} is damaged`, { where: path, found, next: "copy it again, or save a new one" });

const otherFlag = (path: string): Remedy => byHand`if it is a log, run ${withoutCluster("doctor", "--logs", path)}`;

function textOf(path: string): string {
  try {
    return readBounded(path, mostBytes).toString();
  } catch (cause) {
    const why = whyUnreadable(cause);
    const ofFolder = byHand`if it is a data directory, run ${withoutCluster("doctor", "--data-dir", path)}`;
    const { code, errno } = cause as NodeJS.ErrnoException;
    const remedy = code === "EISDIR" ? ofFolder : errno === undefined ? otherFlag(path) : byHand`check the path`;
    throw new QuorateError("E_BUNDLE", `${path} cannot be read as a bundle: ${why}`, {
      where: path,
      remedies: [remedy],
      cause,
    });
  }
}
