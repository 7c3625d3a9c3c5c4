/**
 * The names in the peer certificates that members had before quorate issued any. etcd compares them with the address
 * that a peer connects from, which the cluster file may not know, so every later peer certificate has them too.
 */
import { parseCertificateName } from "../../cluster-file/address.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import type { TrustContext } from "./ca-succession.ts";
import { chainTo } from "./chain.ts";
import { readRecord, writeRecord } from "./files.ts";
import { alternativeNames, certificatesIn } from "./pem.ts";

/** The content of `pki/peer-names.json`. */
interface NamesRecord {
  /** By member: the names besides its own addresses, which may change. */
  readonly members: Readonly<Record<string, readonly string[]>>;
}

const recorded = (folder: string): NamesRecord["members"] =>
  (readRecord(folder, "peer-names.json") as NamesRecord | undefined)?.members ?? {};

/** @returns undefined when no earlier certificate of the member is known */
export function adoptedNames(folder: string, member: string): readonly string[] | undefined {
  const members = recorded(folder);
  return Object.hasOwn(members, member) ? members[member] : undefined;
}

/**
 * Record the names of a member's peer certificate. Only names that a trusted CA has certified are accepted.
 * @param pem the certificate, and those between it and the CA
 * @returns whether they were
 */
export async function recordAdoptedNames(
  { cas, peerCa, folder }: TrustContext,
  member: MemberSpec,
  pem: string,
): Promise<boolean> {
  const [leaf, ...between] = certificatesIn(pem, `the peer certificate of ${member.name}`);
  const trusted = certificatesIn(peerCa?.trusted() ?? (await cas.demandTrusted()), (peerCa ?? cas.desired).file);
  if (leaf === undefined || chainTo(trusted, leaf, between) === undefined) return false;
  const own = [member.peer.address, member.client.address];
  const names = alternativeNames(leaf)
    .map(parseCertificateName)
    .flatMap((name) => (name.kind === "wrong" || own.includes(name.text) ? [] : name.text));
  await writeRecord(folder, "peer-names.json", { members: { ...recorded(folder), [member.name]: names } });
  return true;
}
