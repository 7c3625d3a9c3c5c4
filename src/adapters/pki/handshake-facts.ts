/** What the rule of new connections needs to know of the certificates on hosts, and of those that are to come. */
import type { X509Certificate } from "node:crypto";
import { existsSync } from "node:fs";
import { QuorateError } from "../../base/errors/errors.ts";
import type { KeyType, LeafCertificate } from "../../base/tls/certificate.ts";
import type { KeyAlgorithm } from "../../cluster-file/spec.ts";
import type { Authority, InstalledSet, UpcomingLeaves } from "./authority.ts";
import type { TrustContext } from "./ca-succession.ts";
import { leafIn, readableCertificates } from "./leaf-certificate.ts";
import { withNamesOf, type NextSets } from "./member-sets.ts";
import { fingerprintsOf } from "./pem.ts";
import { rootProfile, type Profile } from "./profile.ts";
import { readRevocations } from "./revocation-record.ts";

type Sets = Readonly<Record<string, InstalledSet>>;

export function handshakeFacts(
  { spec, tls, cas, peerCa, folder }: TrustContext,
  sources: NextSets & Pick<Authority, "storedClient" | "judgeList">,
): Pick<Authority, "describe" | "upcoming"> {
  function knownCas(sets: Sets): X509Certificate[] {
    const onHosts = Object.values(sets).flatMap((set) => [set.ca, set.peerCa]);
    return [cas.trusted(), peerCa?.trusted(), ...onHosts].flatMap(readableCertificates);
  }

  async function leavesOf(name: string, sets: Sets, now: number): Promise<UpcomingLeaves> {
    const [server, peer] = sources.profilesFor(name);
    const shown = [sets[name]?.server, sets[name]?.peer].map((pem) => readableCertificates(pem)[0]?.toString());
    const kept = shown.every((pem) => pem !== undefined) ? withNamesOf(shown, [server, peer]) : [];
    const renewed = { server: toBeIssued(kept[0] ?? server), peer: toBeIssued(kept[1] ?? peer) };
    const ready = await sources.readyFor(name).catch(ifUnusable);
    if (ready !== undefined) {
      const known = knownCas(sets);
      const installed = { server: leafIn(ready.server, known, now), peer: leafIn(ready.peer, known, now) };
      const key = tls.supplied?.[name]?.key;
      return { installed, isSigned: true, renewed, missingKey: key === undefined || existsSync(key) ? undefined : key };
    }
    const keyType = keyTypeFor(tls.algorithm);
    const installed = { server: { ...toBeIssued(server), keyType }, peer: { ...toBeIssued(peer), keyType } };
    return { installed, isSigned: false, renewed };
  }

  return {
    describe(sets, now) {
      const known = knownCas(sets);
      const members = Object.entries(sets).map(([name, set]) => {
        const leaves = { server: leafIn(set.server, known, now), peer: leafIn(set.peer, known, now) };
        return [name, { ...leaves, peerCas: casIn(set.peerCa) }] as const;
      });
      const { revoked: revocations } = readRevocations(folder);
      const revoked = [...new Set(revocations.map(({ serial }) => serial))];
      return { members: Object.fromEntries(members), revoked, ...(revocations.length > 0 && { revocations }) };
    },
    async upcoming(sets, now) {
      const members = spec.members.map(async ({ name }) => [name, await leavesOf(name, sets, now)] as const);
      const forPeers = peerCa?.canSign() !== false;
      const canSign = { desired: cas.desired.canSign() && forPeers, former: cas.former().canSign() && forPeers };
      const { list } = readRevocations(folder);
      const isClientIssued = tls.suppliedClient === undefined && canSign.desired;
      // quorate issues its own certificate again whenever the stored one is not fit.
      const stored = isClientIssued && cas.signing().canSign() ? undefined : await sources.storedClient();
      return {
        members: Object.fromEntries(await Promise.all(members)),
        client: stored === undefined ? toBeIssued(rootProfile) : leafIn(stored.cert, knownCas(sets), now),
        isClientIssued,
        peerCas: casIn(peerCa?.trusted()),
        canSign,
        hasCrl: list !== undefined && sources.judgeList(list.sha256, now) !== "stale",
      };
    },
  };
}

const toBeIssued = ({ commonName, names, usages }: Profile): LeafCertificate => ({ commonName, names, usages });

const casIn = (pem: string | undefined): string[] | undefined =>
  pem === undefined ? undefined : fingerprintsOf(readableCertificates(pem));

function keyTypeFor(algorithm: KeyAlgorithm): KeyType {
  if (algorithm === "ed25519") return "Ed25519";
  return algorithm.startsWith("rsa") ? "RSA" : "ECDSA";
}

/** The check of supplied files reports those that cannot be used. Here they are only unknown. */
function ifUnusable(error: unknown): Partial<InstalledSet> {
  if (error instanceof QuorateError) return {};
  throw error;
}
