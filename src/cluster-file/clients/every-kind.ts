/** The programs to which a cluster is handed, and the files that each of them gets. */
import { flannel } from "./flannel.ts";
import { kubeadm, kubeApiServer } from "./kubernetes.ts";
import { patroni } from "./patroni.ts";
import { posix } from "node:path";
import { notice } from "../../base/files/notice.ts";
import type { ClientKind, ClientName, ClientSettings } from "./client-kind.ts";

export const clientKinds: Readonly<Record<ClientName, ClientKind>> = {
  kubeadm,
  "kube-apiserver": kubeApiServer,
  flannel,
  patroni,
};

export type TlsFiles = Readonly<Record<"ca" | "cert" | "key", string>>;

export const tlsFilesIn = (directory: string, client: ClientName): TlsFiles => ({
  ca: posix.join(directory, "etcd-ca.pem"),
  cert: posix.join(directory, `${client}.pem`),
  key: posix.join(directory, `${client}-key.pem`),
});

export const settingsFileText = (client: ClientName, settings: ClientSettings): string =>
  `# ${notice}\n${clientKinds[client].text(settings)}`;

/** The name of the client's certificate in the records. */
export const certificateNameOf = (client: ClientName): string => `export-${client}`;

/** The directory is written for a shell, systemd and YAML, which quote in different ways. */
export const isPlainDirectory = (path: string): boolean => /^\/[\w./@+-]*$/.test(path);
