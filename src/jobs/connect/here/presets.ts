/**
 * Finds etcd on a node of kubeadm, k3s, RKE2 or Talos, in the files that these write, for `--preset` and for the search
 * of this machine. It dials nothing and needs no shell, so it also works in a pod.
 */
import { readdirSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import * as z from "zod/mini";
import { QuorateError } from "../../../base/errors/errors.ts";
import { repeating } from "../../../base/errors/advice.ts";
import { mebibyte, readBounded, whyUnreadable } from "../../../base/files/bounded-file.ts";
import { firstYamlIn, yamlIn } from "../../../base/files/yaml.ts";
import { stoppedManifest } from "../../../adapters/host/places/supervisors.ts";
import { serviceSection, startedBy } from "../../../adapters/host/places/systemd/unit-file.ts";
import { kubeadmPaths } from "../../../cluster-file/kubeadm.ts";
import { tidy } from "../../../cluster-file/spec.ts";
import { startIn } from "../../../engine/observe/member-start.ts";
import { usualRancherData, type RancherData } from "../discovery/pods.ts";
import { flagOf, podIn } from "../discovery/saved-pods.ts";

type Rancher = keyof RancherData;

export type Preset = "kubeadm" | "talos" | Rancher;

/** The names are those of etcdctl's flags. */
export interface PresetFlags {
  readonly endpoints: readonly string[];
  readonly cacert?: string | undefined;
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
  /** As etcd's flag, where the client port has only gRPC. */
  readonly listenMetricsUrls?: string | undefined;
}

const usualUrl = "https://127.0.0.1:2379";

/** `EtcdPKIPath` in Talos' pkg/machinery/constants. Only its owner, `EtcdUserID` 60, may read it. */
const talosSecrets = "/system/secrets/etcd";

const onNode = "on a node of the control plane";
const inTalosPod = `as user 60 in a pod ${onNode}, with the host's network and ${talosSecrets} mounted`;

/** @param root the folder that has etc/ and var/ @throws QuorateError E_DISCOVERY */
export function findPreset(preset: Preset, root = "/"): PresetFlags {
  const found = flagsOf(preset, root);
  const missing = [found.cacert, found.cert, found.key].find((path) => path !== undefined && !exists(path));
  if (missing === undefined) return found;
  throw new QuorateError("E_DISCOVERY", `this is no ${preset} node with etcd: there is no ${missing}`, {
    next: `run it ${preset === "talos" ? inTalosPod : onNode}, or use --endpoints, --cacert, --cert and --key`,
  });
}

function flagsOf(preset: Preset, root: string): PresetFlags {
  if (preset === "kubeadm") return ofKubeadm(root);
  return preset === "talos" ? ofTalos(root) : ofRancher(preset, root);
}

/** etcd's listener on loopback is on 127.0.0.1 or on ::1, and its certificate has the name for both. */
const ofTalos = (root: string): PresetFlags => ({
  endpoints: ["https://localhost:2379"],
  cacert: join(root, talosSecrets, "ca.crt"),
  cert: join(root, talosSecrets, "admin.crt"),
  key: join(root, talosSecrets, "admin.key"),
});

function ofKubeadm(root: string): PresetFlags {
  const manifest = [kubeadmPaths.manifest, stoppedManifest(kubeadmPaths.manifest)]
    .map((path) => join(root, path))
    .find(exists);
  const own = manifest === undefined ? undefined : startIn(podAt(manifest)).flags;
  const ofApiServer = join(root, dirname(kubeadmPaths.manifest), "kube-apiserver.yaml");
  const apiServer = own === undefined && exists(ofApiServer) ? podIn(podAt(ofApiServer)) : undefined;
  const flag = (name: string): string | undefined => (apiServer && flagOf(apiServer, name)) || undefined;
  const external = flag("etcd-servers");
  const below = (path: string | undefined): string | undefined => path && join(root, path);
  if (external !== undefined)
    return {
      endpoints: external.split(","),
      cacert: below(flag("etcd-cafile")),
      cert: below(flag("etcd-certfile")),
      key: below(flag("etcd-keyfile")),
    };
  const cacert = join(root, own?.["trusted-ca-file"]?.value ?? "etc/kubernetes/pki/etcd/ca.crt");
  return {
    endpoints: [nearestUrl(own?.["listen-client-urls"]?.value)],
    cacert,
    cert: join(dirname(cacert), "healthcheck-client.crt"),
    key: join(dirname(cacert), "healthcheck-client.key"),
  };
}

const podShape = z.object({ spec: z.object({ containers: z.array(z.unknown()) }) });

/** @returns the text of a manifest */
function podAt(path: string): string {
  const text = textAt(path);
  if (podShape.safeParse(firstYamlIn(text)).success) return text;
  throw unexpected(path);
}

const nodeShape = z.nullable(z.object({ "data-dir": z.optional(z.string()) }));
const etcdShape = z.object({
  "listen-client-urls": z.optional(z.string()),
  "listen-metrics-urls": z.optional(z.string()),
});

/** config.yaml and its drop-ins, of which a later one wins. */
function configurationFiles(preset: Rancher, root: string): string[] {
  const main = join(root, "etc/rancher", preset, "config.yaml");
  const folder = `${main}.d`;
  if (!exists(folder)) return [main];
  const dropIns = reading(folder, () => readdirSync(folder, { withFileTypes: true }))
    .filter((entry) => !entry.isDirectory() && /\.ya?ml$/i.test(entry.name))
    .map(({ name }) => join(folder, name));
  return [main, ...dropIns.sort()];
}

/** The `--data-dir` in the unit that their installer writes, and the variable for it. A user may not see them. */
function dataDirOfUnit(preset: Rancher, root: string): { flag?: string | undefined; variable?: string | undefined } {
  const textOf = (path: string): string | undefined => unlessUnreadable(() => textAt(join(root, path)));
  const unit = textOf(`/etc/systemd/system/${preset === "k3s" ? "k3s" : "rke2-server"}.service`) ?? "";
  const { arguments: words, environment } = startedBy(serviceSection([unit]), textOf);
  const values = words.flatMap((word, at) => {
    const [, isFlag, value = words[at + 1]] = /^(--?(?:data-dir|d))(?:=(.*))?$/.exec(word) ?? [];
    return isFlag === undefined ? [] : (value ?? []);
  });
  return { flag: values.at(-1), variable: environment[`${preset.toUpperCase()}_DATA_DIR`] };
}

/** The command line wins over the configuration, and that over the variable. */
function dataDirOf(preset: Rancher, root: string): string {
  const { flag, variable } = dataDirOfUnit(preset, root);
  const configured = (): string | undefined =>
    configurationFiles(preset, root)
      .flatMap((path) => read(path, nodeShape)?.["data-dir"] ?? [])
      .at(-1);
  return tidy(join("/", flag || configured() || variable || usualRancherData[preset]));
}

/** Where k3s and RKE2 have their data, if they are here. A configuration that cannot be read names no other place. */
export function rancherData(root = "/"): RancherData {
  const of = (preset: Rancher): string => unlessUnreadable(() => dataDirOf(preset, root)) ?? usualRancherData[preset];
  return { k3s: of("k3s"), rke2: of("rke2") };
}

function unlessUnreadable<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof QuorateError) return undefined;
    throw error;
  }
}

function ofRancher(preset: Rancher, root: string): PresetFlags {
  const server = join(root, dataDirOf(preset, root), "server");
  const config = read(join(server, "db/etcd/config"), etcdShape);
  // k3s writes etcd's certificates also when it keeps its data in SQLite.
  if (config === undefined && exists(join(server, "db/state.db")))
    throw new QuorateError("E_DISCOVERY", `this ${preset} keeps its data in SQLite, not in etcd`, {
      where: join(server, "db/state.db"),
      next: "run it on a server with embedded etcd, or name an etcd with --endpoints",
    });
  return {
    endpoints: [nearestUrl(config?.["listen-client-urls"])],
    cacert: join(server, "tls/etcd/server-ca.crt"),
    cert: join(server, "tls/etcd/server-client.crt"),
    key: join(server, "tls/etcd/server-client.key"),
    listenMetricsUrls: config?.["listen-metrics-urls"],
  };
}

/** The listener on loopback, if there is one: it also works when the node has lost its address. */
function nearestUrl(listeners: string | undefined): string {
  const urls = (listeners ?? usualUrl)
    .split(",")
    .map((url) => url.replace("//0.0.0.0:", "//127.0.0.1:").replace("//[::]:", "//[::1]:"));
  return urls.find((url) => /\/\/(127\.|\[::1\]|localhost:)/.test(url)) ?? urls[0] ?? usualUrl;
}

/** @returns undefined when the file does not exist */
function read<T>(path: string, shape: z.ZodMiniType<T>): T | undefined {
  if (!exists(path)) return undefined;
  const parsed = shape.safeParse(yamlIn(textAt(path)));
  if (parsed.success) return parsed.data;
  throw unexpected(path);
}

const textAt = (path: string): string => reading(path, () => readBounded(path, mebibyte).toString());

const unexpected = (path: string): QuorateError =>
  new QuorateError("E_DISCOVERY", `${path} is not the YAML that is expected there`, {
    next: "correct it, or use --endpoints, --cacert, --cert and --key",
  });

const exists = (path: string): boolean => reading(path, () => statSync(path, { throwIfNoEntry: false })) !== undefined;

function reading<T>(path: string, work: () => T): T {
  try {
    return work();
  } catch (cause) {
    const isDenied = (cause as NodeJS.ErrnoException).code === "EACCES";
    const asOwner = path.includes(talosSecrets)
      ? repeating`run it ${inTalosPod}`
      : repeating`run the same command with sudo`;
    throw new QuorateError("E_DISCOVERY", `${path} cannot be read (${whyUnreadable(cause)})`, {
      remedies: isDenied ? [asOwner] : undefined,
      cause,
    });
  }
}
