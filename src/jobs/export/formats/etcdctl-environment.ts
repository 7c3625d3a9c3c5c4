/** Environment variables with which etcdctl connects to the cluster. */
import type { Spec } from "../../../cluster-file/spec.ts";
import type { ClientIdentity } from "../../../adapters/pki/authority.ts";
import { exportLine } from "./shell-words.ts";

const userOf = ({ tls }: Spec): string =>
  tls?.suppliedClient === undefined ? "root, with full access" : `its CN (${tls.suppliedClient.cert})`;

/**
 * The text of a file to `source`. It does not set ETCDCTL_API: 3.4 and newer do not need it, and 3.6 warns about it.
 * @param files undefined for a plaintext cluster
 */
export function etcdctlEnvironment(spec: Spec, files: ClientIdentity["files"] | undefined): string {
  const lines = [
    ...(spec.auth?.enabled === true ? [`# etcd's user with this certificate: ${userOf(spec)}.`] : []),
    exportLine("ETCDCTL_ENDPOINTS", spec.members.map((member) => member.client.url).join(",")),
    ...(files === undefined
      ? []
      : [
          exportLine("ETCDCTL_CACERT", files.ca),
          exportLine("ETCDCTL_CERT", files.cert),
          exportLine("ETCDCTL_KEY", files.key),
        ]),
  ];
  return `${lines.join("\n")}\n`;
}
