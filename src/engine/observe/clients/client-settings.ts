/** Where a client gets its settings from, and whether quorate can change them. Pure. */
import { posix } from "node:path";
import type { ClientPod, ClientProcess, ClientTlsPaths, ClientUnit, HostText } from "../../../adapters/host/host.ts";
import type { ListedClient } from "../../../cluster-file/clients/listed-client.ts";
import { pathOnHost, readApiServerManifest, withEtcdFlags, type ApiServerManifest } from "./api-server-manifest.ts";
import { etcdFlagsIn, overridesIn, prefixIn, tlsParts, valuesOfFlag, type EtcdFlags } from "./etcd-flags.ts";
import { externalEtcdIn } from "./external-etcd.ts";
import { adviceWord } from "../../../base/errors/advice.ts";
import { environmentFileOf } from "../../../adapters/host/places/systemd/environment-file.ts";
import { moveOneAtATime } from "../static-pod.ts";
import { isKnown } from "../shell/state.ts";
import type { Command } from "../flags.ts";
import { editsForCertificates, editsToFollow, followsFile, prefixFollowsFile, type ClientTexts } from "./unit-edits.ts";
import { nextStartOf, textsOfUnit, unitsInterruptedBy } from "./unit-start.ts";
import { asClientSees } from "./in-container.ts";

export interface ClientDefinition {
  /** The settings of its next start; undefined when they cannot be told. */
  readonly flags: EtcdFlags | undefined;
  /** Those of its process. */
  readonly loaded: EtcdFlags | undefined;
  readonly overrides: readonly (readonly string[])[];
  /** Absent unless it has a unit that does not take its settings from quorate's file. */
  readonly ownSettings?: OwnSettings | undefined;
  /** The units that the commands of its own unit stop or restart. */
  readonly interrupts?: readonly string[] | undefined;
  readonly network?: FlannelNetwork | undefined;
  readonly obstacle?: ClientObstacle | undefined;
  /** The URL of kubeadm's API server. */
  readonly server?: string | undefined;
}

export type OwnSettings =
  | {
      /** Its files give it other settings. */
      readonly because: "written";
      /** These make it follow quorate's file. Empty when no file that quorate can read is in the way. */
      readonly edits: readonly string[];
      /** These give it quorate's certificates, and leave its endpoints alone. */
      readonly certificateEdits: readonly string[];
    }
  /** not-loaded: systemd has not loaded the edited unit. unexplained: its last start got other settings than its files. */
  | { readonly because: "not-loaded" | "unexplained" };

/** What flanneld has besides its connection. A value is undefined when nothing sets it. */
export interface FlannelNetwork {
  readonly prefix: string | undefined;
  /** A prefix in quorate's file reaches the process, which it does not past a flag. */
  readonly prefixFollowsFile: boolean;
  /** The unit's variable CLUSTER_CIDR. */
  readonly clusterCidr: string | undefined;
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
  const variables = environmentFileOf(text);
  return etcdFlagsIn(kind, variables["KUBE_ETCD_ARGS"]?.split(" ") ?? [], variables);
}

export interface ClientReading {
  readonly client: ListedClient;
  readonly process: ClientProcess;
  /** The scripts that its unit runs. */
  readonly scripts: readonly HostText[];
  /** The settings in quorate's file on the host. */
  readonly delivered: EtcdFlags | undefined;
  readonly hasTls: boolean;
}

export function definitionOfClient({ client, process, scripts, delivered, hasTls }: ClientReading): ClientDefinition {
  const { pod, unit, running, runsElsewhere } = process;
  const present = running && asClientSees({ arguments: running.words, environment: running.variables });
  const loaded = present && etcdFlagsIn(client.kind, present.arguments, present.environment);
  if (pod !== undefined) return { ...ofPod(client, pod, hasTls), loaded };
  if (runsElsewhere === true) return { flags: undefined, loaded, overrides: [], obstacle: misplaced(client) };
  if (unit === undefined) return { flags: delivered, loaded, overrides: [] };
  const given = { client, hasTls, texts: textsOfUnit(unit, scripts) };
  const next = nextStartOf(client, given.texts);
  const common = {
    loaded,
    overrides: overridesIn(running?.words ?? next.arguments),
    interrupts: unitsInterruptedBy(client, given.texts),
    network: client.kind === "flannel" ? networkOf(given, next, present) : undefined,
    obstacle: hasTls && loaded?.key !== client.paths.key ? closedObstacle(client, unit) : undefined,
  };
  if (unit.needsReload) return { ...common, flags: loaded, ownSettings: { because: "not-loaded" } };
  if (followsFile(given)) return { ...common, flags: delivered };
  const written = etcdFlagsIn(client.kind, next.arguments, next.environment);
  const flags = next.arguments.every(isKnown) ? written : (written ?? loaded);
  const certificateEdits = flags === undefined ? [] : editsForCertificates(given, flags);
  return { ...common, flags, ownSettings: { because: "written", edits: editsToFollow(given), certificateEdits } };
}

const flannelsOwnPrefix = "/coreos.com/network";

/** A unit that has never had endpoints has used no prefix yet, not even flanneld's own. */
function networkOf(given: ClientTexts, next: Command, running: Command | undefined): FlannelNetwork {
  const start = running ?? next;
  const isConnected = etcdFlagsIn("flannel", start.arguments, start.environment) !== undefined;
  const [prefix, clusterCidr] = [
    prefixIn(start) ?? (isConnected || running !== undefined ? flannelsOwnPrefix : undefined),
    next.environment["CLUSTER_CIDR"],
  ].map((value) => (value !== undefined && isKnown(value) ? value : undefined));
  return { prefix, clusterCidr, prefixFollowsFile: prefixFollowsFile(given) };
}

function closedObstacle({ kind }: ListedClient, { user, closedDirectory }: ClientUnit): ClientObstacle | undefined {
  if (closedDirectory === undefined) return undefined;
  return {
    text: `could not read its new files, since its user ${user} cannot enter ${adviceWord(closedDirectory)}`,
    next: `give that user access, or name another \`host-dir\` under clients.${kind}`,
  };
}

const misplaced = ({ kind, unit }: ListedClient): ClientObstacle =>
  unit === undefined
    ? { text: "runs an API server without kubeadm's manifest", next: "list the host under clients.kube-apiserver" }
    : {
        text: `runs, but its host has no unit ${unit}`,
        next: `name its \`unit\` under clients.${kind}; an API server in a static pod belongs under clients.kubeadm`,
      };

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
      next: `move such copies out of kubelet's directory. ${moveOneAtATime}`,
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
