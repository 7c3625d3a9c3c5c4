/** Finds etcd on a node of kubeadm, k3s or RKE2, in the files that these write. Dials nothing. */
import { readdirSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import * as z from "zod/mini";
import { QuorateError } from "../../../base/errors/errors.js";
import { mebibyte, readBounded, whyUnreadable } from "../../../base/files/bounded-file.js";
import { yamlIn } from "../../../base/files/yaml.js";

export type Preset = "kubeadm" | "k3s" | "rke2";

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

/** @param root the folder that has etc/ and var/ @throws QuorateError E_DISCOVERY */
export function findPreset(preset: Preset, root = "/"): PresetFlags {
  const found = preset === "kubeadm" ? ofKubeadm(root) : ofRancher(preset, root);
  const missing = [found.cacert, found.cert, found.key].find((path) => path !== undefined && !exists(path));
  if (missing === undefined) return found;
  throw new QuorateError("E_DISCOVERY", `this is no ${preset} node with etcd: there is no ${missing}`, {
    next: "run it on a node of the control plane, or use --endpoints, --cacert, --cert and --key",
  });
}

function ofKubeadm(root: string): PresetFlags {
  const own = flagsOfPod(join(root, "etc/kubernetes/manifests/etcd.yaml"));
  const apiServer = own ? undefined : flagsOfPod(join(root, "etc/kubernetes/manifests/kube-apiserver.yaml"));
  const external = apiServer?.get("etcd-servers");
  const below = (path: string | undefined): string | undefined => path && join(root, path);
  if (apiServer !== undefined && external !== undefined)
    return {
      endpoints: external.split(","),
      cacert: below(apiServer.get("etcd-cafile")),
      cert: below(apiServer.get("etcd-certfile")),
      key: below(apiServer.get("etcd-keyfile")),
    };
  const cacert = join(root, own?.get("trusted-ca-file") ?? "etc/kubernetes/pki/etcd/ca.crt");
  return {
    endpoints: [nearestUrl(own?.get("listen-client-urls"))],
    cacert,
    cert: join(dirname(cacert), "healthcheck-client.crt"),
    key: join(dirname(cacert), "healthcheck-client.key"),
  };
}

const words = z.optional(z.array(z.string()));
const podShape = z.object({ spec: z.object({ containers: z.array(z.object({ command: words, args: words })) }) });

function flagsOfPod(path: string): Map<string, string> | undefined {
  const [container] = read(path, podShape)?.spec.containers ?? [];
  if (container === undefined) return undefined;
  const pairs = [...(container.command ?? []), ...(container.args ?? [])].map((word) => /^--([^=]+)=(.*)$/.exec(word));
  return new Map(pairs.flatMap((pair) => (pair === null ? [] : [[pair[1] ?? "", pair[2] ?? ""]])));
}

const nodeShape = z.nullable(z.object({ "data-dir": z.optional(z.string()) }));
const etcdShape = z.object({
  "listen-client-urls": z.optional(z.string()),
  "listen-metrics-urls": z.optional(z.string()),
});

/** config.yaml and its drop-ins, of which a later one wins. */
function configurationFiles(preset: Preset, root: string): string[] {
  const main = join(root, "etc/rancher", preset, "config.yaml");
  const folder = `${main}.d`;
  if (!exists(folder)) return [main];
  const dropIns = reading(folder, () => readdirSync(folder, { withFileTypes: true }))
    .filter((entry) => !entry.isDirectory() && /\.ya?ml$/i.test(entry.name))
    .map(({ name }) => join(folder, name));
  return [main, ...dropIns.sort()];
}

function ofRancher(preset: Preset, root: string): PresetFlags {
  const dataDir = configurationFiles(preset, root)
    .flatMap((path) => read(path, nodeShape)?.["data-dir"] ?? [])
    .at(-1);
  const server = join(root, dataDir ?? `var/lib/rancher/${preset}`, "server");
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
  const parsed = shape.safeParse(yamlIn(reading(path, () => readBounded(path, mebibyte).toString())));
  if (parsed.success) return parsed.data;
  throw new QuorateError("E_DISCOVERY", `${path} is not the YAML that is expected there`, {
    next: "correct it, or use --endpoints, --cacert, --cert and --key",
  });
}

const exists = (path: string): boolean => reading(path, () => statSync(path, { throwIfNoEntry: false })) !== undefined;

function reading<T>(path: string, work: () => T): T {
  try {
    return work();
  } catch (cause) {
    const isDenied = (cause as NodeJS.ErrnoException).code === "EACCES";
    throw new QuorateError("E_DISCOVERY", `${path} cannot be read (${whyUnreadable(cause)})`, {
      next: isDenied ? "run the same command with sudo" : undefined,
      cause,
    });
  }
}
