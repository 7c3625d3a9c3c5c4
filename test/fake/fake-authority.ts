/** Certificates without cryptography: lines of text with the issuer and the subject. */
import type {
  TrustAnchors,
  Authority,
  ClientIdentity,
  CrlCheck,
  MemberIssuer,
  MemberTrust,
  TrustFile,
  CertificateCheck,
  InstalledSet,
} from "../../src/adapters/pki/authority.ts";
import { digestOf, sha256Of } from "../../src/base/files/digest.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { describeSets, upcomingSets } from "./fake-leaves.ts";
import type { RevokedCertificate } from "../../src/adapters/pki/revocation-record.ts";

/** Part of every key. Tests check that no output, plan or journal contains it. */
export const keyCanary = "CANARY-KEY";

/** The ID of a CA in `TrustAnchors`: 12 digits of its digest. */
const tagOf = (ca: string): string => sha256Of(ca).slice(0, 12);

/** The CAs in a file of trusted CAs. */
export const casIn = (pem: string): string[] => pem.match(/certificate of the CA .*\n/g) ?? [];

/** The CA that issued a certificate; "" when the text names none. */
export const issuerIn = (certificate: string): string => casIn(certificate.split(", by: ").at(1) ?? "").at(0) ?? "";

/** The addresses that a certificate covers. */
export const placesIn = (certificate: string): string[] => / at (.*), by: /.exec(certificate)?.[1]?.split(" ") ?? [];

interface Stored {
  readonly place: string;
  readonly signed: string;
  readonly trustedCas: string;
  readonly trust: MemberTrust;
}

export class FakeAuthority implements Authority {
  /** Distinguishes the CAs of different operators. */
  readonly name: string;
  #generation = 0;
  #desired: string | undefined;
  /** During a change of the CA: the one that signs, the first one of the cluster, and all that are trusted. */
  #signing: string | undefined;
  #first: string | undefined;
  #trusted: readonly string[] = [];
  #client: ClientIdentity | undefined;
  readonly #sets = new Map<string, Stored>();
  #places: ReadonlyMap<string, string> = new Map();
  #spec: Spec | undefined;
  #hasTls = true;
  #expired: Record<string, string> | undefined;
  issued = 0;
  /** While true, new leaf certificates are due for renewal at once. */
  shortLived = false;
  /** Clients that still have certificates of the old CA. */
  waiting: readonly string[] = [];
  /** While true, only the desired CA can sign once it has been adopted. */
  lacksFormerKey = false;
  /** Problems that the check of the listeners returns. */
  complaints: readonly string[] = [];

  /** CRLs, the newest last. */
  readonly #lists: string[] = [];
  #revoked = 0;
  readonly #revocations: RevokedCertificate[] = [];

  constructor(name = "ours") {
    this.name = name;
  }

  /** Simulates the loss of the operator's pki folder: the next CA is a new one. */
  forget(): void {
    this.#generation += 1;
    this.#desired = this.#signing = this.#first = this.#client = undefined;
    this.#trusted = [];
    this.#sets.clear();
  }

  /** Creates a new CA and makes it the desired one. */
  changeCa(): void {
    this.#make();
    this.#generation += 1;
    this.#desired = this.#next();
    this.#trusted = [...this.#trusted, this.#desired];
    if (this.#expired === undefined) return;
    this.#signing = this.#desired;
    this.#client = undefined;
    void this.client();
  }

  /** The CA that signs has ended at this time (milliseconds since the epoch), so its successor signs at once. */
  expireCa(at: number): void {
    this.#expired = { [tagOf(this.#make())]: new Date(at).toISOString() };
  }

  /**
   * Issues certificates for the addresses of these members from now on. For a file without TLS, there is no client
   * certificate.
   */
  serve(spec: Spec): void {
    const { members, tls } = spec;
    this.#spec = spec;
    this.#hasTls = tls !== undefined;
    this.#places = new Map(members.map(({ name, address }) => [name, address]));
  }

  #place(member: string): string {
    return this.#places.get(member) ?? "nowhere";
  }

  #next = (): string => `certificate of the CA "${this.name}" ${this.#generation}\n`;

  /** The CA that signs. */
  #make(): string {
    this.#desired ??= this.#next();
    this.#signing ??= this.#desired;
    this.#first ??= this.#signing;
    if (this.#trusted.length === 0) this.#trusted = [this.#desired];
    return this.#signing;
  }

  #signerFor(issuer: MemberIssuer | undefined): string {
    const signing = this.#make();
    if (issuer !== "former" || signing !== this.#desired) return signing;
    if (this.lacksFormerKey) throw new Error("bug in quorate: the former CA cannot sign");
    return this.#trusted.find((ca) => ca !== signing) ?? signing;
  }

  async trusted(): Promise<string | undefined> {
    return this.#trusted.length === 0 ? undefined : this.#trusted.join("");
  }

  async trustAnchors(): Promise<TrustAnchors> {
    const tags = (...cas: readonly (string | undefined)[]): string[] =>
      cas.flatMap((ca) => (ca === undefined ? [] : [tagOf(ca)])).sort();
    return {
      first: tags(this.#first),
      desired: tags(this.#desired),
      trusted: tags(...this.#trusted),
      signing: tags(this.#signing),
      waiting: this.#trusted.length > 1 ? this.waiting : [],
      ...(this.lacksFormerKey && this.#trusted.length > 1 && { lacksFormerKey: true }),
      ...(this.#expired !== undefined && { expired: this.#expired }),
    };
  }

  async bundle(trustedCas: readonly string[]): Promise<string> {
    return this.#trusted.filter((ca) => trustedCas.includes(tagOf(ca))).join("");
  }

  fingerprints(pem: string): readonly string[] {
    return casIn(pem).map(tagOf).sort();
  }

  async renew(
    member: string,
    shown: { server: string; peer: string },
    issuer?: MemberIssuer,
  ): Promise<{ server: string; peer: string }> {
    if (shown.server === "" || shown.peer === "")
      throw new Error("bug in quorate: the existing certificates are missing");
    const places = (leaf: string): string => [...new Set([this.#place(member), ...placesIn(leaf)])].join(" ");
    const isMoving = [shown.server, shown.peer].some((one) => !placesIn(one).includes(this.#place(member)));
    const leaf = (use: "server" | "peer"): string =>
      this.#leaf(member, use, this.#signerFor(issuer), isMoving ? places(shown[use]) : undefined);
    return { server: leaf("server"), peer: leaf("peer") };
  }

  async adoptCa(): Promise<void> {
    this.#make();
    this.#signing = this.#desired;
    this.#client = undefined;
    await this.client();
  }

  async forgetCas(): Promise<void> {
    this.#make();
    this.#trusted = this.#desired === undefined ? [] : [this.#desired];
    this.#client = undefined;
    await this.client();
  }

  describe(sets: Readonly<Record<string, InstalledSet>>) {
    const described = describeSets(this.#spec, sets, (leaf) => {
      const issuers = [tagOf(issuerIn(leaf))].filter((ca) => this.#expired?.[ca] === undefined);
      return issuerIn(leaf) === "" ? undefined : { names: placesIn(leaf), issuers };
    });
    return this.#revocations.length === 0
      ? described
      : { ...described, revoked: this.#revocations.map(({ serial }) => serial), revocations: [...this.#revocations] };
  }

  async upcoming(sets: Readonly<Record<string, InstalledSet>>) {
    return upcomingSets(this.#spec, this.describe(sets));
  }

  async prove(): Promise<string[]> {
    return [...this.complaints];
  }

  /** Revokes one more certificate. @param certificate what the records then say of it */
  revoke(certificate?: RevokedCertificate): void {
    this.#revoked += 1;
    if (certificate !== undefined) this.#revocations.push(certificate);
  }

  revokes(): boolean {
    return this.#spec?.tls?.revocation ?? this.#revoked > 0;
  }

  async revocations(): Promise<{ sha256: string; bytes: Uint8Array }> {
    const list = `list of ${this.#revoked}, by: ${this.#make()}`;
    if (this.#lists.at(-1) !== list) this.#lists.push(list);
    return { sha256: sha256Of(list), bytes: new TextEncoder().encode(list) };
  }

  judgeList(sha256: string): CrlCheck {
    const list = this.#lists.find((known) => sha256Of(known) === sha256);
    if (list === undefined) return "foreign";
    const signer = issuerIn(list);
    if (list !== this.#lists.at(-1) || !list.startsWith(`list of ${this.#revoked},`) || !this.#trusted.includes(signer))
      return "stale";
    return signer === this.#desired ? "current" : "former";
  }

  async stored(member: string): Promise<MemberTrust | undefined> {
    return this.#sets.get(member)?.trust;
  }

  async issue(member: string, trustedCas?: readonly string[], issuer?: MemberIssuer): Promise<MemberTrust> {
    const signed = this.#signerFor(issuer);
    const trusted = trustedCas === undefined ? this.#trusted.join("") : await this.bundle(trustedCas);
    const stored = this.#sets.get(member);
    const place = this.#place(member);
    if (stored?.place === place && stored.signed === signed && stored.trustedCas === trusted) return stored.trust;
    const trust = this.#set(member, trusted, signed);
    this.#sets.set(member, { place, signed, trustedCas: trusted, trust });
    return trust;
  }

  #leaf(member: string, use: string, ca = this.#make(), places = this.#place(member)): string {
    this.issued += 1;
    return `${use} certificate ${this.issued} of ${member} at ${places}, by: ${ca}${this.shortLived ? "renewal due\n" : ""}`;
  }

  #set(member: string, trustedCas: string, signer: string): MemberTrust {
    const [server, peer] = [this.#leaf(member, "server", signer), this.#leaf(member, "peer", signer)];
    const key = (use: string): string => `${keyCanary} ${use} ${member} ${this.issued}`;
    const file = (name: TrustFile["name"], text: string): TrustFile => ({
      name,
      mode: name.endsWith("-key.pem") ? "0600" : "0644",
      sha256: sha256Of(text),
      bytes: async () => new TextEncoder().encode(text),
    });
    return {
      generation: digestOf(server + peer),
      files: [
        file("ca.pem", trustedCas),
        file("server.pem", server),
        file("server-key.pem", key("server")),
        file("peer.pem", peer),
        file("peer-key.pem", key("peer")),
      ],
    };
  }

  async sign(
    member: string,
    requests: { server: string; peer: string },
    trustedCas?: readonly string[],
    issuer?: MemberIssuer,
  ): Promise<{ generation: string; ca: string; server: string; peer: string }> {
    if (requests.server === "" || requests.peer === "") throw new Error("bug in quorate: an empty certificate request");
    const server = this.#leaf(member, "server", this.#signerFor(issuer));
    const peer = this.#leaf(member, "peer", this.#signerFor(issuer));
    const ca = trustedCas === undefined ? this.#trusted.join("") : await this.bundle(trustedCas);
    return { generation: digestOf(server + peer), ca, server, peer };
  }

  async client(): Promise<ClientIdentity | undefined> {
    if (!this.#hasTls) return undefined;
    const folder = `/home/${this.name}/pki`;
    this.#client ??= {
      cert: this.#leaf("root", "client"),
      ca: this.#trusted.join(""),
      key: `${keyCanary} client`,
      probe: undefined,
      files: { ca: `${folder}/ca.pem`, cert: `${folder}/root.pem`, key: `${folder}/root-key.pem` },
    };
    return { ...this.#client, ca: this.#trusted.join("") };
  }

  async storedClient(): Promise<ClientIdentity | undefined> {
    return this.#client === undefined ? undefined : this.client();
  }

  judge(member: string, pair: { ca: string; server: string; peer: string }): CertificateCheck {
    const trustedCas = casIn(pair.ca);
    const issuers = [...new Set([issuerIn(pair.server), issuerIn(pair.peer)])];
    const verdict = (state: CertificateCheck["state"], ...reasons: string[]): CertificateCheck => ({
      state,
      reasons,
      foreignCa: false,
      trustedCas: trustedCas.map(tagOf).sort(),
      issuers: issuers
        .filter((ca) => ca !== "")
        .map(tagOf)
        .sort(),
      notAfter: "2036-11-19T10:00:00.000Z",
    });
    if (trustedCas.length === 0 || [...trustedCas, ...issuers].some((ca) => ca !== "" && !this.#trusted.includes(ca)))
      return { ...verdict("wrong", "the CA on the host is not the one of the pki folder"), foreignCa: true };
    for (const [use, text] of [
      ["server", pair.server],
      ["peer", pair.peer],
    ] as const) {
      if (!text.startsWith(`${use} certificate `) || !text.includes(` of ${member} at `))
        return verdict("wrong", `the ${use} certificate is not one of ${member}`);
      if (!placesIn(text).includes(this.#place(member)))
        return verdict("outdated", `the ${use} certificate does not cover ${this.#place(member)}`);
    }
    return pair.server.includes("renewal due")
      ? verdict("renewal-due", "less than a third of its life is left")
      : verdict("ok");
  }
}
