/** The evidence in a file, so that it can be judged elsewhere. */
import { QuorateError } from "../../base/errors/errors.js";
import { mebibyte, readBounded } from "../../base/files/bounded-file.js";
import { replaceFile } from "../../base/files/durable-file.js";
import { parseRecord, recordText } from "../../base/files/record-format.js";
import type { ClusterEvidence } from "../../engine/observe/evidence/cluster-evidence.js";

const kind = "bundle of doctor";
const mostBytes = 32 * mebibyte;

export async function writeBundle(path: string, evidence: ClusterEvidence): Promise<void> {
  await replaceFile(path, recordText(kind, { kind, evidence }), 0o600);
}

export async function readBundle(path: string): Promise<ClusterEvidence> {
  const { value } = parseRecord(kind, readBounded(path, mostBytes).toString(), path);
  const evidence = (value as { readonly evidence?: ClusterEvidence } | undefined)?.evidence;
  if (evidence === undefined) throw new QuorateError("E_USAGE", `${path} is not a bundle of doctor`, { where: path });
  return evidence;
}
