import type { X509Certificate } from "node:crypto";
import type { Replacement } from "../../../cluster-file/replacements.ts";
import type { RecordContent } from "../../host/host.ts";
import type { Person } from "../../pki/authority.ts";

/** Who has given or taken access, and when. */
export interface AccessEntry {
  /** ISO 8601. */
  readonly at: string;
  /** refused: a revocation. */
  readonly action: "issued" | "revoked" | "refused" | "exported" | "changed-ca";
  /** Of the certificate or of what was exported; the fingerprint of a new CA. */
  readonly name: string;
  readonly operator: string;
  readonly machine: string;
  readonly serial?: string | undefined;
  /** The reason of a revocation, the code of a refusal, or the keys in an export. */
  readonly detail?: string | undefined;
}

/** Another machine's change of the CA. */
export interface CaChange extends AccessEntry {
  /** For whom this machine's records were exported. */
  readonly person?: Person | undefined;
}

/** What was read from one member's host. */
export interface HostCopy {
  readonly member: string;
  readonly records: RecordContent;
  /** The CAs that its member trusts. */
  readonly cas: RecordContent;
  readonly crl: RecordContent;
}

/** This machine's side of the records that operators share through the hosts. It reaches no host itself. */
export interface SharedRecords {
  /** Whether a copy counts by an operator's signature. Otherwise it counts if most hosts have the same. */
  readonly isSigned: boolean;
  /** Whether this machine has records of the cluster. Without them, it takes nothing from the hosts. */
  areKept(): Promise<boolean>;
  /**
   * Brings this machine's records up to date with the copies that count, and warns of the others.
   * @returns whether a record has changed on which a plan may rest
   */
  take(copies: readonly HostCopy[]): Promise<boolean>;
  /** The members whose copies were taken last. */
  answering(): readonly string[];
  /**
   * The value of that name in each copy last taken that is of this cluster, whether or not the copy counts, and the
   * one that the copy carries on for an expired signer. Root on a host may have written it, so it can be the reason for
   * a refusal, but never supplies a value.
   */
  claims(name: string): readonly unknown[];
  /** The members whose hosts lack something, by the copies last taken; undefined when this machine may store nothing. */
  behind(): Promise<readonly string[] | undefined>;
  /** The signed text for those hosts. This machine's changes count as shared from now on. */
  outgoing(): Promise<{ readonly members: readonly string[]; readonly text: string }>;
  /** The CAs for which a trusted one has given its word. */
  successors(): readonly X509Certificate[];
  /** quorate's own certificates on all machines, also earlier ones, in PEM. Those of people count as clients. */
  rootCertificates(): readonly string[];
  /** Those that were taken from the hosts since this was opened, and so after the cluster file was read. */
  newReplacements(): readonly Replacement[];
  /** The change of the CA that this machine's records lack, by the copies last taken. */
  missedCaChange(): CaChange | undefined;
  /** @returns adds the client certificates that this machine has issued since to the access log */
  watchIssuing(by: Pick<AccessEntry, "operator" | "machine">): Promise<() => Promise<void>>;
  /** For a backup: without members and pauses, which a restore must not bring back. */
  forBackup(): Promise<string>;
  /** Takes the certificates, revocations and access log of a backup. @returns as `take` */
  takeFromBackup(line: string): Promise<boolean>;
  warn(line: string): void;
}
