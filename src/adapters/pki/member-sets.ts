/** The certificates of members: supplied, issued and stored here, or signed for keys that stay on the host. */
import { join } from "node:path";
import { QuorateError, invariant } from "../../base/errors/errors.ts";
import type { MemberSpec, SuppliedPair } from "../../cluster-file/spec.ts";
import { adoptedNames } from "./adopted-names.ts";
import type { Authority, CertificateCheck, InstalledSet, MemberIssuer, MemberTrust } from "./authority.ts";
import { nowOf, type Ca } from "./ca.ts";
import type { TrustContext } from "./ca-succession.ts";
import { checkLeaf, memberNeeds } from "./check-given.ts";
import { checkAlgorithm, checkContent, checkSuperseded, checkSuppliedKey } from "./installed-set.ts";
import { recordIssued } from "./issued-members.ts";
import { verdictOn, type Requirement, missingNames } from "./judge.ts";
import { readableCertificates } from "./leaf-certificate.ts";
import { certifyMember, issueMember } from "./member-leaves.ts";
import { certificatesIn, alternativeNames, joinPem } from "./pem.ts";
import { throwAny } from "./problems.ts";
import { dialled, memberProfiles, peerProfile, serverProfile, type Profile } from "./profile.ts";
import { revokedSerials } from "./revocation-record.ts";
import { publishSet, readLive, type SetFiles } from "./sets.ts";
import { keysDigest, keysFit, memberFilesOf, memberTrust } from "./trust-files.ts";
import { type KeyObject } from "node:crypto";
import { chainTo } from "./chain.ts";
import { readCertificateFile } from "./supplied-pem.ts";
import { parseCertificate } from "../../base/tls/parse.ts";

type MemberPart = Pick<Authority, "stored" | "issue" | "sign" | "judge" | "renew" | "peerNames">;

/** What a member's next set of certificates is made of. */
export interface NextSets {
  profilesFor(this: void, member: string): readonly [server: Profile, peer: Profile];
  /** The supplied or stored certificates that it would get, in PEM; undefined when new ones would be issued. */
  readyFor(this: void, member: string): Promise<Partial<Shown> | undefined>;
}

export function memberSets(context: TrustContext): MemberPart & NextSets {
  const { spec, tls, cas, peerCa, options } = context;
  const underWay = new Map<string, Promise<MemberTrust>>();
  const folderOf = (name: string): string => join(context.folder, "members", name);
  const isSupplied = (name: string): boolean => tls.supplied?.[name] !== undefined;

  function memberOf(name: string): MemberSpec {
    const member = spec.members.find((candidate) => candidate.name === name);
    invariant(member !== undefined, `${name} is a member of ${spec.name}`);
    return member;
  }

  const profilesOf = (member: MemberSpec): readonly [server: Profile, peer: Profile] =>
    memberProfiles(spec, member, adoptedNames(context.folder, member.name));

  /** Earlier releases gave peer certificates no further names. They are missed only where they can be added. */
  function requirementsOf(member: MemberSpec): readonly [GivenRequirement, GivenRequirement] {
    if (isSupplied(member.name)) return givenRequirements(member);
    return cas.signing().canSign() ? profilesOf(member) : [serverProfile(spec, member), peerProfile(spec, member, [])];
  }

  function signedMember(name: string): MemberSpec {
    if (!isSupplied(name)) return memberOf(name);
    throw new QuorateError("E_CSR", `${name}: its certificates are supplied, so quorate signs none for it`, {
      where: name,
    });
  }

  async function storedFiles(name: string): Promise<SetFiles | undefined> {
    const supplied = tls.supplied?.[name];
    if (supplied !== undefined) return suppliedFiles(memberOf(name), supplied);
    const files = await readLive(folderOf(name), memberFilesOf(tls));
    return files !== undefined && keysFit(files, ["server", "peer"]) ? files : undefined;
  }

  async function suppliedFiles(member: MemberSpec, pair: SuppliedPair): Promise<SetFiles> {
    const trusted = await cas.demandTrusted();
    const trustedCertificates = certificatesIn(trusted, cas.desired.file);
    const { cert, key, problems } = await checkLeaf(pair, memberNeeds(member), trustedCertificates, nowOf(options));
    throwAny(problems);
    return { "ca.pem": trusted, "server.pem": cert, "server-key.pem": key, "peer.pem": cert, "peer-key.pem": key };
  }

  async function issue(name: string, trustedCas: readonly string[] | undefined, ca: Ca): Promise<MemberTrust> {
    const member = memberOf(name);
    const stored = await storedFiles(name);
    await cas.admit();
    const trusting = (files: SetFiles): MemberTrust =>
      memberTrust(trustedCas === undefined ? files : { ...files, "ca.pem": cas.bundle(trustedCas) });
    const isOfCa = isSupplied(name) || !ca.canSign() || leadsTo(ca.trusted(), stored?.["server.pem"]);
    if (stored !== undefined && isOfCa && fit(member, stored)) return trusting(stored);
    const files = await issueMember(profilesOf(member), { ...context, ca });
    await recordIssued(context.folder, name, files);
    await publishSet(folderOf(name), files);
    return trusting(files);
  }

  /** Whether the stored set can stay: it is supplied, or valid and not due for a renewal that the CA can sign. */
  function fit({ name }: MemberSpec, files: SetFiles): boolean {
    if (isSupplied(name)) return true;
    const [ca = "", server = "", peer = ""] = ["ca.pem", "server.pem", "peer.pem"].map((file) => files[file]);
    const { state, otherKeys } = judge(name, { ca, server, peer, peerCa: files["peer-ca.pem"] }, nowOf(options));
    if (otherKeys !== undefined && cas.signing().canSign()) return false;
    return state === "ok" || (state === "renewal-due" && !cas.signing().canSign());
  }

  function judge(name: string, pair: InstalledSet, now: number): CertificateCheck {
    const pem = cas.trusted();
    if (pem === undefined)
      return { state: "wrong", reasons: ["ca: this cluster has no CA yet"], foreignCa: true, notAfter: undefined };
    const [server, peer] = requirementsOf(memberOf(name));
    const pairs = new Map<Requirement, string>([[{ ...server, what: "server" }, pair.server]]);
    const peerNeed = { ...peer, what: "peer" };
    if (peerCa === undefined) pairs.set(peerNeed, pair.peer);
    const peerPart = peerCa && {
      need: peerNeed,
      pem: pair.peer,
      caPem: pair.peerCa ?? "",
      trusted: certificatesIn(peerCa.trusted() ?? "", peerCa.file),
    };
    const renewBefore = options.renew?.members.includes(name) === true ? options.renew.before : undefined;
    // The desired CA first: if it was renewed with its old key, a certificate chains up to both.
    const trusted = certificatesIn(joinPem([cas.desired.trusted() ?? pem, pem], cas.desired.file), cas.desired.file);
    const measure = { trusted, now, renewAt: tls.renewAt, revoked: revokedSerials(context.folder) };
    const usual = verdictOn(pairs, pair.ca, measure, peerPart);
    const asked = renewBefore === undefined ? usual : verdictOn(pairs, pair.ca, { ...measure, renewBefore }, peerPart);
    const dated = usual.state === "ok" && asked.state !== "ok" ? { ...asked, forced: true as const } : asked;
    const checked = checkAlgorithm(dated, pair, tls);
    const supplied = tls.supplied?.[name];
    if (supplied === undefined)
      return checkContent({ ...checked, renewable: cas.signing().canSign() }, pair, undefined);
    const state = checked.state === "outdated" ? "wrong" : checked.state;
    const whole = checkContent({ ...checked, renewable: false, state }, pair, supplied);
    return checkSuppliedKey(checkSuperseded(whole, pair, supplied, trusted), pair, supplied);
  }

  return {
    stored: async (name) => {
      const files = await storedFiles(name);
      return files === undefined ? undefined : memberTrust(files);
    },
    issue: (name, trustedCas, issuer) => {
      const running =
        underWay.get(name) ?? issue(name, trustedCas, caFor(context, issuer)).finally(() => underWay.delete(name));
      underWay.set(name, running);
      return running;
    },
    renew: renewal({ ...context, signedMember, storedFiles, folderOf, fit, profilesOf }),
    peerNames: (name) => profilesOf(memberOf(name))[1].names,
    sign: async (name, requests, trustedCas, issuer) => {
      const profiles = profilesOf(signedMember(name));
      const { readRequest } = await import("./requests.ts");
      const keys = await Promise.all([
        readRequest(requests.server, `the server request of ${name}`),
        readRequest(requests.peer, `the peer request of ${name}`),
      ]);
      const files = await certifyMember(profiles, keys, { ...context, ca: caFor(context, issuer) });
      await recordIssued(context.folder, name, files);
      const {
        "ca.pem": trusted = "",
        "server.pem": server = "",
        "peer.pem": peer = "",
        "peer-ca.pem": ofPeers,
      } = files;
      await cas.admit();
      const ca = trustedCas === undefined ? trusted : cas.bundle(trustedCas);
      return { generation: keysDigest(files), ca, server, peer, ...(ofPeers !== undefined && { peerCa: ofPeers }) };
    },
    judge,
    profilesFor: (name) => profilesOf(memberOf(name)),
    async readyFor(name) {
      const supplied = tls.supplied?.[name];
      const pem = supplied && readCertificateFile(supplied.cert);
      if (pem !== undefined) return { server: pem, peer: pem };
      const stored = tls.keysOn === "host" ? undefined : await storedFiles(name);
      if (stored === undefined || !fit(memberOf(name), stored)) return undefined;
      return { server: stored["server.pem"], peer: stored["peer.pem"] };
    },
  };
}

type GivenRequirement = Omit<Requirement, "what">;

/**
 * A supplied certificate may have any CN and must cover at least the addresses that others dial. A certificate that
 * quorate issued must match the member's present profile.
 */
function givenRequirements(member: MemberSpec): readonly [GivenRequirement, GivenRequirement] {
  const { server, peer } = dialled(member);
  const common = { usages: ["serverAuth", "clientAuth"], commonName: undefined } as const;
  return [
    { ...common, names: server },
    { ...common, names: peer },
  ];
}

interface RenewalContext extends TrustContext {
  /** @throws QuorateError E_CSR when the file supplies its certificates */
  signedMember(name: string): MemberSpec;
  storedFiles(name: string): Promise<SetFiles | undefined>;
  folderOf(name: string): string;
  profilesOf(member: MemberSpec): readonly Profile[];
  /** Whether the stored set can stay as it is. */
  fit(member: MemberSpec, files: SetFiles): boolean;
}

type Shown = { readonly server: string; readonly peer: string };

/** Renews certificates and keeps their keys: the two always match, and etcd reads them at the next handshake. */
function renewal(context: RenewalContext): Authority["renew"] {
  const { cas, peerCa } = context;
  const trustedFor = (use: keyof Shown, usual: string | undefined): string | undefined =>
    use === "peer" && peerCa !== undefined ? peerCa.trusted() : usual;

  return async (name, shown, issuer) => {
    const ca = caFor(context, issuer);
    const member = context.signedMember(name);
    const keys = [keyOf(name, "server", shown), keyOf(name, "peer", shown)];
    const stored = await context.storedFiles(name);
    const mirrored = stored !== undefined && keysIn(stored).every((key, index) => key.equals(keys[index]!));
    // A killed run signed these certificates but did not send them.
    if (mirrored && stored["server.pem"] !== shown.server && context.fit(member, stored) && isOf(ca, stored))
      return { server: stored["server.pem"] ?? "", peer: stored["peer.pem"] ?? "" };
    const profiles = withNamesOf([shown.server, shown.peer], context.profilesOf(member));
    const files = await certifyMember(profiles, keys, { ...context, ca });
    await recordIssued(context.folder, name, files, [shown.server, shown.peer]);
    if (mirrored) await publishSet(context.folderOf(name), { ...stored, ...files });
    return { server: files["server.pem"] ?? "", peer: files["peer.pem"] ?? "" };
  };

  /** Accept only keys that this cluster has certified before: a host cannot get a certificate for any other key. */
  function keyOf(name: string, use: keyof Shown, shown: Shown): KeyObject {
    if (!leadsTo(trustedFor(use, cas.trusted()), shown[use]))
      throw new QuorateError("E_CERT_CHAIN", `${name}: its ${use} certificate was not issued by a CA of this cluster`, {
        where: name,
      });
    return keyIn(shown[use]);
  }

  function isOf(ca: Ca, files: SetFiles): boolean {
    const uses = ["server", "peer"] as const;
    return uses.every((use) => leadsTo(trustedFor(use, ca.trusted()), files[`${use}.pem`]));
  }
}

const caFor = ({ cas }: TrustContext, issuer: MemberIssuer | undefined): Ca =>
  issuer === "former" ? cas.former() : cas.signing();

function leadsTo(trusted: string | undefined, pem: string | undefined): boolean {
  const [leaf, ...between] = readableCertificates(pem);
  return leaf !== undefined && chainTo(readableCertificates(trusted), leaf, between) !== undefined;
}

/**
 * While a member changes its address, others still dial the old one, and etcd reads certificates at each handshake. So
 * if either certificate lacks a name, both keep all names that they have. Both, because a killed run may have renewed
 * only one of them.
 */
export function withNamesOf(shown: readonly string[], profiles: readonly Profile[]): readonly Profile[] {
  const before = shown.map((pem) => parseCertificate(pem));
  const isMoving = profiles.some(({ names }, index) => missingNames(before[index]!, names).length > 0);
  if (!isMoving) return profiles;
  return profiles.map((profile, index) => {
    const names = [...new Set([...profile.names, ...alternativeNames(before[index]!)])];
    return { ...profile, names };
  });
}

const keyIn = (pem: string): KeyObject => parseCertificate(pem).publicKey;

const keysIn = (files: SetFiles): KeyObject[] => [keyIn(files["server.pem"] ?? ""), keyIn(files["peer.pem"] ?? "")];
