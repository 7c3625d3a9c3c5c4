/** Earlier releases kept no record of exports. Only the certificates that they issued show them. */
import { issuedClients } from "../pki/issued-clients.ts";
import { certificatesIn, validityOf } from "../pki/pem.ts";
import { pkiFolder } from "../pki/files.ts";
import { revokedSerials } from "../pki/revocation-record.ts";
import type { ExportRecord } from "./ledger.ts";

export async function withEarlierExports(stateDir: string, recorded: readonly ExportRecord[]): Promise<ExportRecord[]> {
  const earlier = (await issuedClients({ stateDir })).flatMap(({ name, cert, isCurrent }): ExportRecord[] => {
    const client = /^export-(kubeadm|kube-apiserver|flannel|patroni)$/.exec(name)?.[1];
    if (client === undefined || !isCurrent || recorded.some((record) => record.client === client)) return [];
    const [leaf] = certificatesIn(cert, name);
    if (leaf === undefined || validityOf(leaf).notAfter.getTime() < Date.now()) return [];
    if (revokedSerials(pkiFolder({ stateDir })).has(leaf.serialNumber)) return [];
    return [{ client, etcdUser: leaf.toLegacyObject().subject.CN?.toString() }];
  });
  return [...recorded, ...earlier];
}
