/** Where a client gets its settings from, and whether quorate can change them. Pure. */
import { posix } from "node:path";
import type { ClientPod, ClientProcess, ClientTlsPaths, ClientUnit } from "../../../adapters/host/host.js";
import type { ListedClient } from "../../../cluster-file/clients/listed-client.js";
import { pathOnHost, readApiServerManifest, withEtcdFlags, type ApiServerManifest } from "./api-server-manifest.js";
import {
  etcdFlagsIn,
  flagNamesOf,
  flannelVariable,
  overridesIn,
  tlsParts,
  valuesOfFlag,
  type EtcdFlags,
} from "./etcd-flags.js";
import { externalEtcdIn } from "./external-etcd.js";
import { adviceWord } from "../../../base/errors/advice.js";

export interface ClientDefinition {
  /** The settings of its next start; undefined when they cannot be told. */
  readonly flags: EtcdFlags | undefined;
  /** Those of its process. */
  readonly loaded: EtcdFlags | undefined;
  readonly overrides: readonly (readonly string[])[];
  /** The unit does not take its settings from quorate's file. These are the changes that would make it do so. */
  readonly linesToAdd?: readonly string[] | undefined;
  readonly obstacle?: ClientObstacle | undefined;
  /** The URL of kubeadm's API server. */
  readonly server?: string | undefined;
}

/** Why quorate must not change a client. The text is a clause that follows its name. */
export interface ClientObstacle {
  readonly text: string;
  readonly next: string;
  readonly usesOtherEtcd?: true;
}

/** The settings in a file that quorate has written. */
export function deliveredFlagsIn({ kind }: ListedClient, text: string): EtcdFlags | undefined {
  if (kind === "kubeadm") return externalEtcdIn(text);
  const assignments = [...text.matchAll(/^(\w+)="(.*)"$/gm)].map(([, name = "", value = ""]) => [name, value] as const);
  return etcdFlagsIn(kind, [], Object.fromEntries(assignments));
}

/** @param delivered the settings in quorate's file on the host */
export function definitionOfClient(
  client: ListedClient,
  { pod, unit, running, runsElsewhere }: ClientProcess,
  delivered: EtcdFlags | undefined,
  hasTls: boolean,
): ClientDefinition {
  const loaded = running && etcdFlagsIn(client.kind, running.words, running.variables);
  if (pod !== undefined) return { ...ofPod(client, pod, hasTls), loaded };
  const overrides = overridesIn(running?.words ?? unit?.words ?? []);
  if (runsElsewhere === true) return { flags: undefined, loaded, overrides, obstacle: misplaced(client) };
  const linesToAdd = unit === undefined ? [] : linesFor(client, unit);
  if (linesToAdd.length === 0) return { flags: delivered, loaded, overrides };
  return { flags: loaded ?? etcdFlagsIn(client.kind, unit?.words ?? []), loaded, overrides, linesToAdd };
}

const misplaced = ({ kind, unit }: ListedClient): ClientObstacle =>
  unit === undefined
    ? { text: "runs an API server without kubeadm's manifest", next: "list the host under clients.kube-apiserver" }
    : {
        text: `runs, but its host has no unit ${unit}`,
        next: `name its \`unit\` under clients.${kind}; an API server in a static pod belongs under clients.kubeadm`,
      };

function linesFor({ kind, paths }: ListedClient, { environmentFiles, assigning, words }: ClientUnit): string[] {
  const isVariable = (word: string, name: string): boolean => [`$${name}`, `\${${name}}`].includes(word);
  const own = Object.values(flagNamesOf(kind)).filter((flag) =>
    valuesOfFlag(words, flag).some((value) => !isVariable(value, flannelVariable(flag))),
  );
  const lines: string[] = [];
  const position = environmentFiles.lastIndexOf(paths.settings);
  const overriding = environmentFiles.slice(position + 1).findLast((file) => assigning.includes(file));
  if (overriding !== undefined) lines.push(`below the line with ${overriding}:`);
  if (position < 0 || overriding !== undefined) lines.push(`EnvironmentFile=${paths.settings}`);
  if (kind !== "flannel" && !words.some((word) => word.includes("KUBE_ETCD_ARGS")))
    lines.push("in ExecStart: $KUBE_ETCD_ARGS");
  if (own.length > 0) lines.push(`not in ExecStart: ${own.map((flag) => `--${flag}`).join(", ")}`);
  return lines;
}

function ofPod(client: ListedClient, pod: ClientPod, hasTls: boolean): Omit<ClientDefinition, "loaded"> {
  const manifest = readApiServerManifest(pod.manifest.text);
  const flags = etcdFlagsIn("kubeadm", manifest.words);
  const address = valuesOfFlag(manifest.words, "advertise-address").at(-1) ?? "127.0.0.1";
  const port = valuesOfFlag(manifest.words, "secure-port").at(-1) ?? "6443";
  return {
    flags,
    overrides: overridesIn(manifest.words),
    obstacle: editObstacle(pod, flags) ?? (hasTls ? mountObstacle(client, manifest) : undefined),
    server: `https://${address.includes(":") ? `[${address}]` : address}:${port}`,
  };
}

function editObstacle({ manifest, copies }: ClientPod, flags: EtcdFlags | undefined): ClientObstacle | undefined {
  if (copies.length > 0)
    return {
      text: `has ${copies.join(", ")}, which kubelet may run in place of the real manifest`,
      next: "move such copies out of kubelet's directory",
    };
  const sample = { endpoints: ["https://example:2379"], ca: "/ca", cert: "/cert", key: "/key" };
  if (flags !== undefined && withEtcdFlags(manifest.text, sample) !== undefined) return undefined;
  return {
    text: `has no plain --etcd-servers in ${adviceWord(manifest.path)}`,
    next: "write that flag once, with its URLs, as an item of the container's `command`",
  };
}

function mountObstacle({ paths }: ListedClient, manifest: ApiServerManifest): ClientObstacle | undefined {
  if (pathOnHost(manifest, paths.directory) === paths.directory) return undefined;
  const authority = valuesOfFlag(manifest.words, "client-ca-file").at(-1) ?? "/etc/kubernetes/pki/ca.crt";
  return {
    text: `could not read its new files, since its pod does not mount ${paths.directory}`,
    next: `write \`host-dir: ${posix.dirname(authority)}/etcd-client\` under clients.kubeadm`,
  };
}

/** The host's paths of the files that these settings name. */
export function tlsPathsOnHost({ pod }: ClientProcess, flags: EtcdFlags | undefined): ClientTlsPaths {
  const manifest = pod && readApiServerManifest(pod.manifest.text);
  const [ca, cert, key] = tlsParts.map((part) => {
    const path = flags?.[part];
    if (path === undefined || !path.startsWith("/")) return undefined;
    return manifest === undefined ? posix.normalize(path) : pathOnHost(manifest, posix.normalize(path));
  });
  return { ca, cert, key };
}
