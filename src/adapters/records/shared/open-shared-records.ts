/** The shared records of a cluster, on this machine's records. */
import type { X509Certificate } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { namesText } from "../../../base/errors/advice.ts";
import type { Replacement } from "../../../cluster-file/replacements.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import type { ClientIdentity } from "../../pki/authority.ts";
import type { Succession } from "../../pki/ca-succession.ts";
import { believedAmong, type Endorsement } from "../../pki/endorsement.ts";
import { pkiFolder } from "../../pki/files.ts";
import { joinCrls } from "../../pki/join-revocations.ts";
import { readableCertificates } from "../../pki/leaf-certificate.ts";
import { operatorKey, signAs, type OperatorKey, type Signers } from "../../pki/operator-signature.ts";
import { validityOf } from "../../pki/pem.ts";
import { ownPerson, personOf } from "../../pki/person.ts";
import { revokedSerials } from "../../pki/revocation-record.ts";
import { shareLeft } from "../../pki/validity.ts";
import { readReplacements } from "../healing.ts";
import type { Ledger } from "../ledger.ts";
import { readCache, recordAccess, recordEndorsements, updateCache, type Cache } from "./cache.ts";
import {
  caChangeIn,
  checkCopies,
  fileIn,
  haveDropped,
  haveOtherCa,
  readCopy,
  type CheckedCopy,
} from "./check-copies.ts";
import { contentLine, fileText, noContent, parseSharedFile, type SharedContent, type SharedFile } from "./content.ts";
import { beyond, carriedFrom, carriedIn, takeablePart, withCarried, type Carried } from "./lapsed.ts";
import { isInForce, ownTrust, ownValues, takeCertificates, takeValues, yieldTo } from "./merge.ts";
import { watchIssuing } from "./note-issued.ts";
import type { AccessEntry, HostCopy, SharedRecords } from "./shared-records.ts";
import { plain, sharedValues, type SharedValue } from "./values.ts";
import { valuesWithoutHashes } from "./users-value.ts";

export interface SharedSources {
  readonly spec: Spec;
  readonly ledger: Ledger;
  /** undefined where quorate keeps no certificates. Each call has the CAs of that moment. */
  readonly cas: (() => Succession) | undefined;
  storedClient(): Promise<ClientIdentity | undefined>;
  now(): number;
  /** Whether sudo would record what is sent to one of these members' hosts, and nobody has accepted that. */
  isLogged?(members: readonly string[]): Promise<boolean>;
  warn(line: string): void;
  /** Called after another machine's value was taken. */
  onChange(): Promise<void>;
}

/** A signature is made anew once less than this share of its certificate's lifetime is left. */
const signAgainAt = 1 / 2;

export function openSharedRecords(sources: SharedSources): SharedRecords {
  const { spec, ledger, cas, now } = sources;
  const { tls } = spec;
  const folder = pkiFolder(spec);
  const hasOwnCa = cas !== undefined && tls?.ca.kind === "own";
  const isSigned =
    cas !== undefined && tls?.suppliedClient === undefined && (tls?.ca.kind === "own" || tls?.ca.key !== undefined);
  const trusted = (): X509Certificate[] => readableCertificates(cas?.().trusted());
  const endorsements = (offered: readonly Endorsement[] = []): Endorsement[] =>
    hasOwnCa ? believedAmong([...readCache(spec).endorsements, ...offered], trusted()) : [];
  const successors = (): X509Certificate[] => endorsements().flatMap(({ ca }) => readableCertificates(ca));
  /** The CAs whose signature counts. */
  const believed = (): X509Certificate[] => [...trusted(), ...successors()];
  const values = (): Record<string, SharedValue> => sharedValues(spec, ledger, hasOwnCa ? cas() : undefined, isSigned);
  const warned = new Set<string>();
  const takenLines = new Set<string>();
  let copies: readonly CheckedCopy[] = [];
  const newReplacements: Replacement[] = [];
  let taking = Promise.resolve(false);
  let caChange: AccessEntry | undefined;

  function warn(line: string): void {
    if (!warned.has(line)) sources.warn(line);
    warned.add(line);
  }

  /** quorate's own certificate is listed, since one of 0.4.0 lacks the usage. A member's that stands in for it is not. */
  async function signers(): Promise<Signers> {
    const own = await sources.storedClient();
    const [leaf] = readableCertificates(own?.cert);
    const { operators } = readCache(spec);
    const isUnlisted = leaf !== undefined && personOf(leaf) === undefined && !operators.includes(leaf.toString());
    const isOperators = own?.isBorrowed !== true && leaf?.subjectAltName === undefined;
    if (isUnlisted && isOperators) await updateCache(spec, { operators: [...operators, leaf.toString()] });
    const listed = readCache(spec).operators.flatMap((pem) => readableCertificates(pem));
    return {
      cas: believed(),
      listed: new Set(listed.map(({ fingerprint256 }) => fingerprint256)),
      revoked: revokedSerials(folder),
      now: now(),
    };
  }

  /** The CRLs come first, since they may revoke the signer of a copy. */
  async function take(hostCopies: readonly HostCopy[]): Promise<boolean> {
    const read = hostCopies.map(readCopy);
    await recordEndorsements(spec, endorsements(read.flatMap((copy) => fileIn(copy)?.content.endorsements ?? [])));
    const installed = read.flatMap(({ crl }) => (typeof crl === "string" ? [] : crl));
    const crls = [...installed, ...read.flatMap((copy) => crlIn(fileIn(copy)?.content))];
    const hasNewCrl = cas !== undefined && (await joinCrls(folder, crls, believed()));
    copies = checkCopies(spec, read, isSigned ? await signers() : undefined);
    const contents = copies.flatMap(({ accepted }) => accepted?.content ?? []);
    for (const { accepted } of copies) if (accepted !== undefined) takenLines.add(accepted.line);
    const parts = takeableParts();
    await recordAccess(
      spec,
      [...contents, ...parts].flatMap(({ access }) => access),
    );
    const replaced = readReplacements(spec.stateDir).map(({ at }) => at);
    const taken = [await takeValues(spec, values(), contents), await takeValues(spec, values(), parts, "lapsed")];
    const hasNewValues = taken.includes(true);
    await yieldTo(spec, values(), carried().values);
    newReplacements.push(...readReplacements(spec.stateDir).filter(({ at }) => !replaced.includes(at)));
    const hasNewCertificates = isSigned && (await takeCertificates(spec, [...parts, ...contents], believed()));
    if (hasNewValues) await sources.onChange();
    caChange = cas && caChangeIn(read, trusted(), readCache(spec).access);
    if (!hasLostCa()) warnOfFaults();
    return hasNewCrl || hasNewCertificates || hasNewValues;
  }

  const lapsedFiles = (): SharedFile[] => copies.flatMap(({ lapsed }) => lapsed ?? []);

  function takeableParts(): SharedContent[] {
    const files = lapsedFiles();
    const hostsWith = ({ line }: SharedFile): number => files.filter((other) => other.line === line).length;
    return files.map((file) => takeablePart(file, hostsWith(file) > spec.members.length / 2));
  }

  function carried(): Carried {
    const counting = isSigned ? copies.flatMap(({ accepted }) => accepted ?? []) : [];
    const all = carriedFrom(counting, lapsedFiles(), revokedSerials(folder));
    return { ...all, operators: all.operators.filter((pem) => isInForce(pem, believed(), now())) };
  }

  /** Such a machine cannot check the copies, or none that it signs would count. */
  const hasLostCa = (): boolean =>
    cas !== undefined && (haveOtherCa(copies, believed()) || haveDropped(copies, trusted()));

  /** A run that drops a CA or revokes a signer has taken those records before, so nothing of them is ignored. */
  function warnOfFaults(): void {
    const untaken = copies.filter((copy) => !takenLines.has(fileIn(copy)?.line ?? ""));
    for (const fault of new Set(untaken.flatMap((copy) => copy.fault ?? []))) {
      const faulty = untaken.filter((copy) => copy.fault === fault);
      const result = faulty.some(({ lapsed }) => lapsed) ? "add no CA, machine or right" : "are ignored";
      warn(`the shared records on ${namesText(faulty.map(({ member }) => member))} ${result}: ${fault}`);
    }
  }

  async function draft(): Promise<{ content: SharedContent; own: Pick<Cache, "values" | "agreed"> }> {
    const own = await ownValues(spec, values(), now());
    const trust = isSigned ? await ownTrust(spec, believed(), now()) : {};
    const words = endorsements().toSorted((a, b) => (a.word < b.word ? -1 : 1));
    return {
      content: {
        ...noContent(spec.name),
        ...trust,
        endorsements: words,
        access: readCache(spec).access,
        values: own.values,
      },
      own,
    };
  }

  async function forHosts(content: SharedContent): Promise<SharedContent> {
    const more = beyond(carried(), content);
    const hasUsers = isSigned && (content.values["users"] ?? more.values["users"]) !== undefined;
    if (!hasUsers || (await sources.isLogged?.(copies.map(({ member }) => member))) !== true)
      return withCarried(content, more);
    const vouched = { ...content, values: valuesWithoutHashes(content.values) };
    return withCarried(vouched, { ...more, values: valuesWithoutHashes(more.values) });
  }

  /** @returns undefined when this machine may store nothing; no key where the records are not signed */
  async function signing(): Promise<{ readonly key?: OperatorKey } | undefined> {
    if (hasLostCa() || (await ledger.formed()) === undefined) return undefined;
    if (!isSigned) return {};
    const key = operatorKey(spec, await sources.storedClient(), await signers());
    return key && { key };
  }

  function hostsBehind(content: SharedContent, key: OperatorKey | undefined): string[] {
    const isCurrent = (file: SharedFile | undefined): boolean =>
      file !== undefined &&
      hasAllOf(withCarried(file.content, carriedIn(file)), content) &&
      !isToSignAgain(file, key, now());
    return copies
      .filter(({ file }) => file !== "newer")
      .filter((copy) => !isCurrent(isSigned ? copy.accepted : fileIn(copy)))
      .map(({ member }) => member);
  }

  return {
    isSigned,
    areKept: async () => (await ledger.formed()) !== undefined || (hasOwnCa && trusted().length > 0),
    // Parts of one command may read the hosts side by side.
    take: (hostCopies) => (taking = taking.catch(() => false).then(() => take(hostCopies))),
    answering: () => copies.map(({ member }) => member),
    claims: (name) =>
      copies
        .flatMap((copy) => fileIn(copy) ?? [])
        .filter(({ content }) => content.cluster === spec.name)
        .flatMap((file) => [file.content.values[name], carriedIn(file).values[name]].filter((one) => one !== undefined))
        .map(({ value }) => value),
    async behind() {
      const signer = await signing();
      return signer && hostsBehind(await forHosts((await draft()).content), signer.key);
    },
    async outgoing() {
      const signer = await signing();
      if (signer === undefined) return { members: [], text: "" };
      const { content: vouched, own } = await draft();
      const content = await forHosts(vouched);
      await updateCache(spec, own);
      const line = contentLine(content);
      const members = hostsBehind(content, signer.key);
      return { members, text: fileText(line, signer.key && signAs(signer.key, line)) };
    },
    async watchIssuing(by) {
      const note = await watchIssuing(spec, by);
      return () => note(now());
    },
    successors,
    rootCertificates: () => [...new Set([...readCache(spec).operators, ...carried().operators])],
    newReplacements: () => newReplacements,
    missedCaChange: () => caChange && { ...caChange, person: ownPerson(spec) },
    forBackup: async () => contentLine({ ...(await draft()).content, values: {} }),
    async takeFromBackup(line) {
      const content = parseSharedFile(line)?.content;
      if (cas === undefined || content?.cluster !== spec.name || trusted().length === 0) return false;
      const hasNewCrl = await joinCrls(folder, crlIn(content), trusted());
      const certificates = content.certificates.filter(({ kind }) => kind !== "operator");
      const hasNewCertificates = await takeCertificates(spec, [{ ...content, certificates }], trusted());
      await recordAccess(spec, content.access);
      return hasNewCrl || hasNewCertificates;
    },
    warn,
  };
}

const crlIn = (content: SharedContent | undefined): Buffer[] =>
  content?.crl === undefined ? [] : [Buffer.from(content.crl, "base64")];

const hasAllOf = (stored: SharedContent, content: SharedContent): boolean =>
  isDeepStrictEqual(comparable(stored), comparable(content));

/** Machines that know the same still differ in the order of earlier CRLs, and in the milliseconds of a revocation. */
const comparable = (content: SharedContent): unknown =>
  plain({ ...content, earlierCrls: [], revoked: content.revoked.map(({ serial, name }) => [serial, name]) });

function isToSignAgain({ signature }: SharedFile, key: OperatorKey | undefined, now: number): boolean {
  const [[present], [next]] = [readableCertificates(signature?.signer), readableCertificates(key?.certificate)];
  if (present === undefined || next === undefined) return false;
  const lastsLonger = validityOf(next).notAfter > validityOf(present).notAfter;
  return lastsLonger && shareLeft(validityOf(present), now) < signAgainAt;
}
