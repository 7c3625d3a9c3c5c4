/** The TLS part, with every default filled in. */
import { join } from "node:path";
import { nodeLoginFiles, nodeLoginFolder } from "../kubeadm.ts";
import { parseDuration } from "../quantities.ts";
import type { ClusterFile } from "../shape/schema.ts";
import type { SuppliedPair, TlsSpec } from "../spec.ts";
import { operatorPath, type FileContext } from "../file-context.ts";
import { canonical } from "./endpoint.ts";

type WrittenTls = Exclude<NonNullable<ClusterFile["tls"]>, string>;

const day = 86_400_000;

/** The details of TLS as written; undefined: TLS is off. */
export function writtenTls({ tls }: ClusterFile): WrittenTls | undefined {
  if (tls === "off") return undefined;
  return typeof tls === "object" ? tls : {};
}

export function resolveTls(written: WrittenTls, members: readonly string[], context: FileContext): TlsSpec {
  const path = (text: string): string => operatorPath(context, text);
  const pair = ({ cert, key }: SuppliedPair): SuppliedPair => ({ cert: path(cert), key: path(key) });
  const { ca, certificates } = written;
  // A pair that all members share is quorate's too, unless the CA's key allows a separate one.
  const shared =
    certificates !== undefined && isShared(certificates) && ca?.key === undefined ? certificates : undefined;
  const client = written.client ?? shared;
  return {
    algorithm: written.algorithm ?? "ecdsa-p256",
    ...(written.algorithm !== undefined && { hasExplicitAlgorithm: true }),
    subject: { ...written.subject },
    sans: (written.sans ?? []).map(canonical),
    caDays: days(written.validity?.ca ?? "10y"),
    leafDays: days(written.validity?.leaf ?? "365d"),
    renewAt: share(written["renew-at"] ?? "0.33"),
    ca:
      ca === undefined
        ? { kind: "own" }
        : { kind: "given", cert: path(ca.cert), key: ca.key === undefined ? undefined : path(ca.key) },
    ...(written["peer-ca"] !== undefined && { peerCa: pair(written["peer-ca"]) }),
    supplied: certificates === undefined ? undefined : byMember(certificates, members, pair),
    suppliedClient: client === undefined ? undefined : pair(client),
    keysOn: written.keys ?? "operator",
    ...(written.peers === "any" && { anyPeer: true }),
    ...(written.peers === "own" && { ownPeers: true }),
    ...(written.clients === "any" && { anyClient: true }),
    ...(written["peer-name"] !== undefined && { peerName: written["peer-name"] }),
    ...(written.revocation !== undefined && { revocation: written.revocation === "true" }),
    ...(written.revocation === "true" && { revokes: true }),
  };
}

/** For kubeadm's nodes: the copy of their CA and client certificate in the operator's records. */
export function nodeLoginTls(stateDir: string, context: FileContext): TlsSpec {
  const { ca, cert, key } = nodeLoginFiles;
  const at = (name: string): string => join(nodeLoginFolder(stateDir), "live", name);
  return resolveTls({ ca: { cert: at(ca) }, client: { cert: at(cert), key: at(key) }, peers: "any" }, [], context);
}

function byMember(
  written: NonNullable<WrittenTls["certificates"]>,
  members: readonly string[],
  pair: (each: SuppliedPair) => SuppliedPair,
): Record<string, SuppliedPair> {
  if (isShared(written)) return Object.fromEntries(members.map((name) => [name, pair(written)]));
  return Object.fromEntries(Object.entries(written).map(([name, each]) => [name, pair(each)]));
}

/** Whether all members share one pair. */
export const isShared = (written: NonNullable<WrittenTls["certificates"]>): written is SuppliedPair =>
  typeof written["cert"] === "string";

const days = (text: string): number => Math.floor((parseDuration(text) ?? 0) / day);

const share = (text: string): number => (text.endsWith("%") ? Number(text.slice(0, -1)) / 100 : Number(text));
