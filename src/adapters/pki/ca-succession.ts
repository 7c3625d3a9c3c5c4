/** CA rotation: the desired CA, the CAs that sign and are trusted until it is complete, and clients of former CAs. */
import { existsSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { byHand, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Spec, SuppliedPair, TlsSpec } from "../../cluster-file/spec.ts";
import { textNow } from "../../base/files/if-there.ts";
import type { TrustAnchors } from "./authority.ts";
import type { AuthorityOptions, Ca } from "./ca.ts";
import { nowOf } from "./ca.ts";
import { chainTo } from "./chain.ts";
import { readRecord, writeRecord } from "./files.ts";
import { issuedClients, type IssuedCertificate } from "./issued-clients.ts";
import { readTlsFile } from "./key-file.ts";
import { ownCa, ownCaCount } from "./own-ca.ts";
import { certificatesIn, fingerprintOf, joinPem, rootsIn, validityOf } from "./pem.ts";
import { ownPerson, personIn } from "./person.ts";
import { revokedSerials } from "./revocation-record.ts";
import { suppliedCa } from "./supplied.ts";
import { certificatesOnly } from "./supplied-pem.ts";

/**
 * The content of `pki/cas.json`, which is written when there is a second CA. Without this file, the only CA is the one
 * stored with quorate's own client certificate.
 */
interface CaRecord {
  /** Fingerprints, as in TrustAnchors. */
  readonly first: readonly string[];
  readonly signing: readonly string[];
  /** All trusted CA certificates, in PEM. */
  readonly trusted: string;
  /** Only until the rotation is complete. */
  readonly handover?: Handover | undefined;
}

/** The change from a supplied CA to an own one, during which the cluster file no longer names the supplied CA. */
interface Handover {
  /** The number of the own CA. */
  readonly successor: number;
  /** The files of the supplied CA, which signs until the members trust its successor. Relative to the cluster file. */
  readonly former?: SuppliedPair | undefined;
}

export interface Succession {
  /** The only CA after the rotation. */
  readonly desired: Ca;
  /** The CA that signs now. */
  signing(): Ca;
  /** The CA that the rotation leaves, as long as members accept it; otherwise the one that signs. */
  former(): Ca;
  /** All trusted CA certificates, in PEM; undefined before there is a CA. */
  trusted(): string | undefined;
  /** Like trusted(), for supplied certificates, which need a CA. @throws QuorateError E_TLS_FILE */
  demandTrusted(): Promise<string>;
  trustAnchors(): Promise<TrustAnchors>;
  bundle(trustedCas: readonly string[]): string;
  /** Write `cas.json`, unless there is one CA and quorate's own client certificate is stored with it. */
  admit(): Promise<void>;
  /** Write `cas.json` if nothing else in the records would show the CA after the operator has replaced its file. */
  remember(): Promise<void>;
  isRecorded(): boolean;
  /** Record that an own CA is to follow the supplied one. Idempotent. @returns the number of that CA */
  handOver(): Promise<number>;
  adopt(): Promise<void>;
  forget(): Promise<void>;
}

/** Shared by the parts of an authority. */
export interface TrustContext {
  readonly spec: Spec;
  readonly tls: TlsSpec;
  readonly cas: Succession;
  /** The CA of peer certificates, where it is not the one of `cas`. It takes no part in a rotation. */
  readonly peerCa?: Ca | undefined;
  /** Absolute path of the authority's folder, `pki`. */
  readonly folder: string;
  readonly options: AuthorityOptions;
}

export function succession({ desired, ...context }: Omit<TrustContext, "cas"> & { desired: Ca }): Succession {
  const { spec, tls, folder, options } = context;
  const rootsOf = (pem: string | undefined): string[] => rootsIn(pem, desired.file);
  const clientCaFile = join(folder, "client", "live", "ca.pem");
  const isRecorded = (): boolean => readRecord(folder, "cas.json") !== undefined;

  function record(): CaRecord | undefined {
    const pem = desired.trusted();
    if (pem === undefined) return undefined;
    const noted = readRecord(folder, "cas.json") as CaRecord | undefined;
    const base = noted?.trusted ?? textNow(clientCaFile) ?? pem;
    const first = noted?.first ?? rootsOf(base);
    const all = joinPem([base, pem], desired.file);
    const signers = noted?.signing ?? first;
    const expired = expiredIn(all);
    return {
      first,
      // Members accept no certificate of an expired CA, so its successor signs at once.
      signing: signers.every((root) => root in expired) ? rootsOf(pem) : signers,
      trusted: rootsOf(all).length === rootsOf(pem).length ? pem : all,
      handover: noted?.handover,
    };
  }

  function expiredIn(pem: string): Record<string, string> {
    const ends = certificatesIn(pem, desired.file).map((ca) => [fingerprintOf(ca), validityOf(ca).notAfter] as const);
    const past = ends.filter(([, end]) => end.getTime() < nowOf(options));
    return Object.fromEntries(past.map(([root, end]) => [root, end.toISOString()]));
  }

  /** Store all trusted CAs beside each new certificate, not only the CA that signs. */
  const trusting = (ca: Ca): Ca => ({
    ...ca,
    signer: async () => {
      const signer = await ca.signer();
      return { ...signer, trusted: record()?.trusted ?? signer.trusted };
    },
  });

  function signing(): Ca {
    const now = record();
    return now === undefined ? trusting(desired) : caAmong(now.signing, now);
  }

  function former(): Ca {
    const now = record();
    if (now === undefined) return signing();
    const target = rootsOf(desired.trusted());
    const expired = expiredIn(now.trusted);
    const left = rootsOf(now.trusted).filter((root) => !target.includes(root) && !(root in expired));
    return left.length > 0 && hasAdopted(now) ? caAmong(left, now) : signing();
  }

  const hasAdopted = (now: CaRecord): boolean => rootsOf(desired.trusted()).some((root) => now.signing.includes(root));

  /** @param roots fingerprints */
  function caAmong(roots: readonly string[], now: CaRecord): Ca {
    const isSigning = (ca: Ca): boolean => rootsOf(ca.trusted()).some((root) => roots.includes(root));
    if (isSigning(desired)) return trusting(desired);
    for (let index = ownCaCount(folder); index >= 1; index -= 1) {
      const own = ownCa(spec, tls, folder, options, index);
      if (isSigning(own)) return trusting(own);
    }
    const supplied = formerSupplied(now);
    if (supplied !== undefined && isSigning(supplied)) return trusting(supplied);
    const { file } = desired;
    const trusted = bundle(roots);
    return { file, trusted: () => trusted, canSign: () => false, signer: () => Promise.reject(formerKeyAbsent(file)) };
  }

  function formerSupplied({ handover }: CaRecord): Ca | undefined {
    if (handover?.former === undefined) return undefined;
    const cert = resolve(dirname(spec.file), handover.former.cert);
    const key = resolve(dirname(spec.file), handover.former.key);
    return existsSync(key) ? suppliedCa({ cert, key }, options) : undefined;
  }

  async function handOver(): Promise<number> {
    const { ca } = tls;
    const near = (path: string): string => relative(dirname(spec.file), path);
    const former = ca.kind === "given" && ca.key !== undefined ? { cert: near(ca.cert), key: near(ca.key) } : undefined;
    // An own CA from before the supplied one is never used again: its key may have leaked.
    const successor = record()?.handover?.successor ?? ownCaCount(folder) + 1;
    await change((now) => ({ ...now, handover: { successor, former } }));
    return successor;
  }

  function bundle(trustedCas: readonly string[]): string {
    const known = certificatesIn(record()?.trusted ?? "", desired.file);
    const found = known.filter((certificate) => trustedCas.includes(fingerprintOf(certificate)));
    const missing = trustedCas.filter((root) => !found.some((certificate) => fingerprintOf(certificate) === root));
    if (missing.length > 0) {
      const message = `${missing.join(", ")}: the certificate of this CA is not in the records any more`;
      throw new QuorateError("E_CA_UNKNOWN", message, { where: folder });
    }
    return found.map((certificate) => certificate.toString()).join("");
  }

  async function change(next: (now: CaRecord) => CaRecord): Promise<void> {
    const now = record();
    if (now !== undefined) await writeRecord(folder, "cas.json", next(now));
  }

  async function remember(): Promise<void> {
    const hasOwnClient = tls.suppliedClient === undefined && desired.canSign();
    if (!hasOwnClient && !isRecorded() && textNow(clientCaFile) === undefined) await change((known) => known);
  }

  /**
   * The clients whose newest certificate the members accept now, but not with the desired CA alone.
   * @param accepted the CAs that are trusted and have not expired, by fingerprint
   */
  async function clientsOfOthers(accepted: readonly string[]): Promise<IssuedCertificate[]> {
    const acceptedCas = certificatesIn(bundle(accepted), desired.file);
    const desiredCas = certificatesIn(desired.trusted() ?? "", desired.file);
    const revoked = revokedSerials(folder);
    // The change itself replaces the certificate of the person who makes it.
    const self = desired.canSign() ? ownPerson(spec)?.name : undefined;
    const clients = (await issuedClients(spec)).filter(({ name, isCurrent }) => isCurrent && name !== self);
    return clients.filter(({ name, cert }) => {
      const [leaf, ...between] = certificatesIn(cert, name);
      const isValid = leaf !== undefined && validityOf(leaf).notAfter.getTime() >= nowOf(options);
      if (!isValid || revoked.has(leaf.serialNumber)) return false;
      const isAccepted = chainTo(acceptedCas, leaf, between) !== undefined;
      return isAccepted && chainTo(desiredCas, leaf, between) === undefined;
    });
  }

  return {
    desired,
    signing,
    former,
    trusted: () => record()?.trusted,
    demandTrusted: async () => record()?.trusted ?? certificatesOnly(await readTlsFile(desired.file), desired.file),
    bundle,
    async trustAnchors() {
      const now = record();
      const target = rootsOf(desired.trusted());
      if (now === undefined) return { first: [], desired: target, trusted: [], signing: [], waiting: [] };
      const trusted = rootsOf(now.trusted);
      const expired = expiredIn(now.trusted);
      const accepted = trusted.filter((root) => !(root in expired));
      const changing = accepted.some((root) => !target.includes(root));
      const clients = changing ? await clientsOfOthers(accepted) : [];
      const waiting = clients.map(({ name }) => name);
      const waitingPeople = clients.flatMap(({ cert }) => personIn(cert)?.name ?? []);
      const anchors = { first: now.first, desired: target, trusted, signing: now.signing, waiting };
      return {
        ...anchors,
        ...(waitingPeople.length > 0 && { waitingPeople }),
        ...(changing && hasAdopted(now) && !former().canSign() && { lacksFormerKey: true }),
        ...(Object.keys(expired).length > 0 && { expired }),
      };
    },
    isRecorded,
    async admit() {
      const now = record();
      const hasSecond = now !== undefined && rootsOf(now.trusted).some((root) => !now.first.includes(root));
      await (hasSecond ? change((known) => known) : remember());
    },
    remember,
    handOver,
    adopt: () => change((now) => ({ ...now, signing: rootsOf(desired.trusted()) })),
    forget: () => change((now) => ({ ...now, trusted: desired.trusted() ?? now.trusted, handover: undefined })),
  };
}

function formerKeyAbsent(file: string): QuorateError {
  const message = "the cluster file no longer names the key of the CA that signs until the CA rotation is complete";
  return new QuorateError("E_CA_KEY_ABSENT", message, {
    where: file,
    remedies: [byHand`finish the CA rotation first: run ${quorate("up")}`],
  });
}
