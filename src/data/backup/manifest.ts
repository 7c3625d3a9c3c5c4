/** The documents of a backup. Numbers of 64 bits are decimal strings, IDs are hex, and times are ISO 8601. */
import * as z from "zod/mini";
import { isObjectName } from "../../adapters/vault/vault.ts";
import { evidenceShape } from "../lineage/identity.ts";

const matching = (pattern: RegExp) => z.string().check(z.regex(pattern));
const int64 = matching(/^-?\d{1,20}$/);
const version = matching(/^\d+\.\d+\.\d+[\w.+-]*$/);
/** Of a cluster, a member or a file. */
export const namePattern = /^\w[\w.-]*$/;
const name = matching(namePattern);
const clusterId = matching(/^[0-9a-f]{1,16}$/);
const strings = z.readonly(z.array(z.string()));

/** `size` and `sha256` describe the object in the vault; `plainSize` is the size of its content. */
export const partShape = z.object({
  ...{ name: z.string().check(z.refine(isObjectName)), sha256: matching(/^[0-9a-f]{64}$/) },
  ...{ size: z.int(), plainSize: z.int() },
});

const series = matching(/^[0-9a-f]{16}$/);
/** The highest number of each of some series. */
const seriesNumbers = z.record(series, z.int());

/** Signed, but never encrypted: listing and retention need no identity. */
export const manifestShape = z.object({
  cluster: name,
  clusterId,
  takenAt: z.iso.datetime(),
  /** The source: its name and its version of etcd. */
  ...{ member: name, version },
  /** The version of quorate. */
  tool: version,
  /** The snapshot has the history from `compactRevision` ("0": all of it) to `revision`. */
  ...{ revision: int64, compactRevision: int64, raftTerm: int64, raftIndex: int64 },
  /** The source's HashKV and key count at `revision`; at a slightly earlier one if it was compacted meanwhile. */
  source: z.object({
    revision: int64,
    hashKv: z.int(),
    keys: z.int(),
    /** etcd before 3.3 has no HashKV, so `hashKv` is 0 and means nothing. */
    unhashed: z.optional(z.boolean()),
  }),
  /**
   * Without a cluster file: how many voters were shown to have this data, with the source, and how many there are.
   * `voters` is absent behind a proxy that hides the member list.
   */
  compared: z.optional(z.object({ members: z.int(), voters: z.optional(z.int()) })),
  /** Present in a copy of `--allow-stale`: why its source was not known to have the cluster's data. */
  stale: z.optional(z.string()),
  /** Present if it was taken beside the regular backups. Earlier releases neither write nor read this mark. */
  extra: z.optional(z.boolean()),
  /** The series of numbers that it continues. Absent in backups of earlier releases, whose signing key stands for it. */
  series: z.optional(series),
  /** The backups of other series that were stored before this one. */
  follows: z.optional(seriesNumbers),
  /** What shows whether later data continues this backup. Absent in stale copies, and in those of earlier releases. */
  lineage: z.optional(
    z.extend(evidenceShape, {
      /** The last backup before the latest accepted break. The backups of one history have the same. */
      after: z.optional(z.string()),
      /** The backups of other series that were stored before that break. */
      accepts: z.optional(seriesNumbers),
      /** The backup that this one does not continue. It then has `stale`, which earlier releases understand too. */
      breaksFrom: z.optional(z.string()),
      /** The first backup with the same `cluster`, unless that is this one. Earlier releases lack these three. */
      since: z.optional(z.string()),
      /** Without a cluster file: digests of the endpoints through which it was taken. */
      endpoints: z.optional(strings),
      /** The IDs of the clusters from which this one goes on, each with the number of its last backup at that time. */
      succeeds: z.optional(z.record(clusterId, z.int())),
    }),
  ),
  /** Why the keys of the v2 API are missing, although the source may have had some. */
  v2Missing: z.optional(z.string()),
  /** Why the files of the control plane are missing, although the cluster file asks for them. */
  controlPlaneMissing: z.optional(z.string()),
  /** The file with the token of k3s or RKE2. A new host needs it to use the data, and the backup does not have it. */
  neededToken: z.optional(z.string()),
  /**
   * For whom it is encrypted, and who was taken out before it. "passphrase" stands for one. Absent in backups of
   * earlier releases.
   */
  policy: z.optional(z.object({ recipients: strings, takenOut: strings })),
  parts: z.object({
    snapshot: partShape,
    context: partShape,
    caKeys: z.optional(partShape),
    /** The keys of the v2 API, if the source had any. */
    v2: z.optional(partShape),
    /** The files that the nodes of kubeadm's control plane share. */
    controlPlane: z.optional(partShape),
  }),
});

const grant = z.object({ kind: z.enum(["read", "write", "readwrite"]), key: z.string(), end: z.string() });

/** What a restore needs besides the database. It is encrypted like the database. */
export const contextShape = z.object({
  /** Empty: the backup was taken without one. */
  clusterFile: z.string(),
  members: z.array(
    z.object({
      ...{ id: z.string(), name: z.string(), peerUrls: strings, clientUrls: strings, isLearner: z.boolean() },
      /** Absent: the member did not answer. */
      version: z.optional(z.string()),
    }),
  ),
  /** Absent: they could not be listed. The database has them in any case. */
  auth: z.optional(
    z.object({
      enabled: z.boolean(),
      users: z.array(z.object({ name: z.string(), roles: strings })),
      roles: z.array(z.object({ name: z.string(), grants: z.readonly(z.array(grant)) })),
    }),
  ),
  /** Of more than 64 leases, and in a stale copy, each has its granted time left, as after a restore. */
  leases: z.array(z.object({ id: int64, grantedSeconds: z.number(), remainingSeconds: z.number() })),
  /** The database has too many leases to list them. */
  leasesOmitted: z.optional(z.boolean()),
  /** Public certificates in PEM: `ca.pem`, `MEMBER/server.pem` and `MEMBER/peer.pem`. */
  certificates: z.record(z.string(), z.string()),
  /** Issued and revoked certificates and the access log, as a line of the shared records. Absent before 0.5.0. */
  shared: z.optional(z.string()),
});

/** The files of the CA by their name in the folder `pki` of the records, in base64. */
export const caKeysShape = z.record(name, z.string());

/** The result of one proof of one copy. */
export const proofShape = z.object({
  at: z.iso.datetime(),
  /** Absent: the copy has restored to what its manifest says. */
  failure: z.optional(z.string()),
  /** From the first byte read to a serving etcd, and the part of that time that reading the vault took. */
  rtoMs: z.number(),
  fetchMs: z.number(),
  /** The version of the etcd that served it, unless that is the source's. */
  servedBy: z.optional(version),
  /** The source had no HashKV to compare with. */
  unhashed: z.optional(z.boolean()),
});

export type SeriesNumbers = z.infer<typeof seriesNumbers>;
export type Part = z.infer<typeof partShape>;
export type Manifest = z.infer<typeof manifestShape>;
export type BackupContext = z.infer<typeof contextShape>;
export type Proof = z.infer<typeof proofShape>;
