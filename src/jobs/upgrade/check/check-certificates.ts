/** Whether the new version accepts the members' certificates: by rules, and between real peers where that is possible. */
import { certificateFaults } from "../../../data/upgrade/certificate-rules.js";
import type { SeenCertificates } from "../../../data/upgrade/member-tls.js";
import { tryPeers, type Programs } from "../../../data/upgrade/try-peers.js";
import type { AskedCluster } from "./ask-members.js";
import { readTls } from "./read-tls.js";

interface Trying {
  readonly to: string;
  /** It is called only if there is something to try. @returns undefined without a program of the new version */
  findPrograms(): Promise<Programs | undefined>;
  readonly signal: AbortSignal | undefined;
}

/** @throws the reason of an aborted signal */
export async function checkCertificates(
  { subjects, listed, clientCertificate }: AskedCluster,
  trying: Trying,
): Promise<SeenCertificates> {
  const sources = subjects.flatMap(({ seen: { name, id }, tls }) =>
    tls === undefined
      ? []
      : { name, tls, peerUrl: listed?.find((entry) => entry.id === id)?.peerUrls.find((url) => URL.canParse(url)) },
  );
  const isAlone = sources.length === 1;
  const members = await Promise.all(
    sources.map(({ name, peerUrl, tls }) => readTls(name, peerUrl, isAlone ? { ...tls, withKeys: false } : tls)),
  );
  const peers = members.filter(({ peerUrl, files }) => peerUrl !== undefined && "peer-cert-file" in files);
  const canTry = peers.length > 1 && sources.every(({ tls }) => tls.withKeys);
  const programs = canTry ? await trying.findPrograms() : undefined;
  return {
    faults: certificateFaults(members, trying.to, Date.now(), clientCertificate),
    unread: members
      .filter(({ unread }) => unread.length > 0)
      .map(({ name, unread }) => ({ member: name, paths: unread })),
    peerTrial: programs && (await tryPeers(peers, programs, trying.signal)),
  };
}
