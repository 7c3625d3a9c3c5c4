/** Whose data this is, and which history has made it. Each part can be unknown. Pure. */
import * as z from "zod/mini";
import type { MemberStatus } from "../../adapters/etcd/cluster.ts";
import { sha256Of } from "../../base/files/digest.ts";

export interface DataIdentity {
  readonly clusterId?: string | undefined;
  readonly memberId?: string | undefined;
  readonly revision?: bigint | undefined;
  readonly raftTerm?: bigint | undefined;
  readonly raftIndex?: bigint | undefined;
  /** "none": the data is known to lack that namespace. */
  readonly kubeSystem?: KubeSystem | "none" | undefined;
  readonly sample?: KeySample | undefined;
  /** Comparable only with one of the same revision. */
  readonly checkpoint?: Checkpoint | undefined;
}

/** Kubernetes creates this namespace once, at its first start on empty data, and never deletes it. */
export interface KubeSystem {
  readonly uid: string;
  /** Milliseconds since the epoch. */
  readonly createdAt?: number | undefined;
}

/** The first keys, in etcd's order. Their revisions outlast every compaction. */
export interface KeySample {
  readonly revision: bigint;
  readonly anchors: readonly Anchor[];
  /** There are no other keys. */
  readonly isWhole: boolean;
}

export interface Anchor {
  /** Of the key's name, which may be private. */
  readonly digest: string;
  readonly created: bigint;
  readonly modified: bigint;
}

/** What the data had at one revision. */
export interface Checkpoint {
  readonly revision: bigint;
  readonly keys: number;
  readonly hash?: { readonly value: number; readonly compactRevision: bigint; readonly version: string } | undefined;
}

export const anchorDigest = (key: Uint8Array): string => sha256Of(key).slice(0, 12);

/** What a status shows of a member's data. Without the member's ID, so that it compares with every member's. */
export const identityInStatus = ({ clusterId, revision, raftTerm, raftIndex }: MemberStatus): DataIdentity => ({
  clusterId,
  revision,
  raftTerm,
  raftIndex,
});

const decimal = z.string().check(z.regex(/^\d{1,20}$/));

/** The evidence that lasts, as manifests and markers store it. */
export const evidenceShape = z.object({
  /** The UID of the namespace. */
  kubeSystem: z.optional(z.string()),
  sample: z.optional(
    z.object({
      revision: decimal,
      /** Each is "DIGEST CREATED MODIFIED". */
      anchors: z.array(z.string().check(z.regex(/^[0-9a-f]{12} \d{1,20} \d{1,20}$/))),
      isWhole: z.boolean(),
    }),
  ),
});

export type StoredEvidence = z.infer<typeof evidenceShape>;

export function storedEvidence({ kubeSystem, sample }: DataIdentity): StoredEvidence {
  return {
    ...(typeof kubeSystem === "object" && { kubeSystem: kubeSystem.uid }),
    ...(sample !== undefined && {
      sample: {
        revision: `${sample.revision}`,
        anchors: sample.anchors.map(({ digest, created, modified }) => `${digest} ${created} ${modified}`),
        isWhole: sample.isWhole,
      },
    }),
  };
}

export function evidenceIn({ kubeSystem, sample }: StoredEvidence = {}): Pick<DataIdentity, "kubeSystem" | "sample"> {
  return {
    kubeSystem: kubeSystem === undefined ? undefined : { uid: kubeSystem },
    sample: sample && {
      revision: BigInt(sample.revision),
      anchors: sample.anchors.map(anchorIn),
      isWhole: sample.isWhole,
    },
  };
}

/** What a marker records of a member's data. */
export const historyShape = z.extend(evidenceShape, {
  revision: decimal,
  raftTerm: decimal,
  raftIndex: decimal,
  /** When the directory was created, in milliseconds since the epoch. */
  madeAt: z.optional(z.int()),
});

export type StoredHistory = z.infer<typeof historyShape>;

export const storedHistory = (status: MemberStatus, evidence: DataIdentity): StoredHistory => ({
  revision: `${status.revision}`,
  raftTerm: `${status.raftTerm}`,
  raftIndex: `${status.raftIndex}`,
  ...storedEvidence(evidence),
});

export const identityInHistory = (history: StoredHistory): DataIdentity => ({
  revision: BigInt(history.revision),
  raftTerm: BigInt(history.raftTerm),
  raftIndex: BigInt(history.raftIndex),
  ...evidenceIn(history),
});

function anchorIn(text: string): Anchor {
  const [digest = "", created = "0", modified = "0"] = text.split(" ");
  return { digest, created: BigInt(created), modified: BigInt(modified) };
}
