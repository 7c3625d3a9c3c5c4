/** Reads the identity of a member's data through its API. What it does not answer stays unknown. */
import { ifEtcdFails, type Member } from "../../adapters/etcd/cluster.ts";
import type { KeyValue } from "../../adapters/etcd/keys/api.ts";
import { storedFormOf } from "../kubernetes/decode/stored-form.ts";
import { bytesAt, wireFields } from "../kubernetes/decode/wire.ts";
import { objectAt, parseJson, textAt } from "../kubernetes/json.ts";
import { anchorDigest, type DataIdentity, type KeySample, type KubeSystem } from "./identity.ts";

export const kubeSystemKey = "/registry/namespaces/kube-system";
export const sampledKeys = 32;

/** @param deadline milliseconds for each request */
export async function evidenceOf(
  member: Member,
  deadline: number,
): Promise<Pick<DataIdentity, "kubeSystem" | "sample">> {
  const [kubeSystem, sample] = await Promise.all([
    kubeSystemOf(member, deadline),
    sampleOf(member, deadline).catch(ifEtcdFails(undefined)),
  ]);
  return { kubeSystem, sample };
}

/** It needs no quorum, and reads one key. */
export async function kubeSystemOf(member: Member, deadline: number): Promise<DataIdentity["kubeSystem"]> {
  const answer = await member
    .keys()
    .then(({ kv }) => kv.range(kubeSystemKey, { serializable: true }, { deadline }))
    .catch(ifEtcdFails(undefined));
  return answer && kubeSystemIn(answer.kvs[0]?.value);
}

async function sampleOf(member: Member, deadline: number): Promise<KeySample | undefined> {
  const { kv } = await member.keys();
  const first = { rangeEnd: "\0", limit: BigInt(sampledKeys), keysOnly: true, serializable: true };
  const { header, kvs, more } = await kv.range("\0", first, { deadline });
  return header && { ...sampleIn(kvs, header.revision), isWhole: !more };
}

/** @param kvs in etcd's order: all keys, or more than `sampledKeys` of the first */
export function sampleIn(kvs: readonly KeyValue[], revision: bigint): KeySample {
  const anchors = kvs.slice(0, sampledKeys).map(({ key, createRevision, modRevision }) => ({
    digest: anchorDigest(key),
    created: createRevision,
    modified: modRevision,
  }));
  return { revision, anchors, isWhole: kvs.length <= sampledKeys };
}

/** @param value of `kubeSystemKey`; undefined when there is no such key @returns undefined when it cannot be decoded */
export function kubeSystemIn(value: Uint8Array | undefined): DataIdentity["kubeSystem"] {
  if (value === undefined) return "none";
  const stored = storedFormOf(value);
  try {
    if (stored.form === "protobuf") return withUid(inProtobuf(stored.message));
    return stored.form === "json" ? withUid(inJson(value)) : undefined;
  } catch {
    return undefined;
  }
}

const withUid = (found: KubeSystem): KubeSystem | undefined => (/^[\w-]{1,64}$/.test(found.uid) ? found : undefined);

/** The field numbers are those of ObjectMeta and Time, so the table of all types need not be loaded. */
function inProtobuf(message: Uint8Array): KubeSystem {
  const metadata = wireFields(bytesAt(wireFields(message), 1));
  const varint = bytesAt(wireFields(bytesAt(metadata, 8)), 1);
  const seconds = varint.reduceRight((sum, byte) => sum * 128 + (byte & 127), 0);
  return { uid: bytesAt(metadata, 5).toString(), createdAt: seconds * 1_000 || undefined };
}

function inJson(value: Uint8Array): KubeSystem {
  const metadata = objectAt(parseJson(Buffer.from(value).toString()), "metadata");
  return { uid: textAt(metadata, "uid"), createdAt: Date.parse(textAt(metadata, "creationTimestamp")) || undefined };
}
