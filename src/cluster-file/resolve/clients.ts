/** The listed clients, one for each host, with every default filled in. */
import { posix } from "node:path";
import { clientKinds, tlsFilesIn } from "../clients/every-kind.ts";
import { listedKinds, type ClientPaths, type ListedClient, type ListedKind } from "../clients/listed-client.ts";
import type { FileContext } from "../file-context.ts";
import type { ClusterFile } from "../shape/schema.ts";
import { tidy } from "../spec.ts";
import { resolveSsh } from "./member.ts";

export function resolveClients(file: ClusterFile, context: FileContext): ListedClient[] {
  const units: Readonly<Record<ListedKind, string | undefined>> = {
    kubeadm: undefined,
    "kube-apiserver": file.clients?.["kube-apiserver"]?.unit ?? "kube-apiserver",
    flannel: file.clients?.flannel?.unit ?? "flanneld",
  };
  return listedKinds.flatMap((kind) => {
    const written = file.clients?.[kind];
    if (written === undefined) return [];
    return written.hosts.map((destination): ListedClient => {
      const { host, user } = partsOfDestination(destination);
      return {
        name: `${kind} on ${host}`,
        kind,
        host: resolveSsh({ ...file.ssh, ...written.ssh, ...(user !== undefined && { user }) }, host, context),
        unit: units[kind]?.replace(/\.service$/, ""),
        user: written["etcd-user"] ?? clientKinds[kind].user,
        ...("accept-full-access" in written && written["accept-full-access"] === "true" && { acceptsFullAccess: true }),
        paths: pathsIn(tidy(written["host-dir"] ?? clientKinds[kind].hostDir), kind),
      };
    });
  });
}

export function partsOfDestination(destination: string): { readonly host: string; readonly user?: string } {
  const at = destination.lastIndexOf("@");
  return at < 0 ? { host: destination } : { host: destination.slice(at + 1), user: destination.slice(0, at) };
}

const pathsIn = (directory: string, kind: ListedKind): ClientPaths => ({
  ...tlsFilesIn(directory, kind),
  directory,
  settings: posix.join(directory, clientKinds[kind].file),
  previous: posix.join(directory, "previous"),
});
