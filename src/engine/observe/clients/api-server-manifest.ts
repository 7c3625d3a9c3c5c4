/** Reads the manifest of kubeadm's API server, and changes its etcd flags and no other byte. Pure. */
import { LRUCache } from "lru-cache";
import { isMap, isScalar, isSeq, type Scalar, type YAMLMap } from "yaml";
import { parseYaml } from "../../../base/files/yaml.ts";
import { tidy } from "../../../cluster-file/spec.ts";
import { equal } from "../facts.ts";
import { apiServerFlags, apiServerValues, etcdFlagsIn, type EtcdFlags } from "./etcd-flags.ts";

export interface ApiServerManifest {
  readonly words: readonly string[];
  /** The host's path for each path that is mounted in the pod. */
  readonly mounts: Readonly<Record<string, string>>;
}

interface Word {
  readonly node: Scalar;
  readonly text: string;
  readonly isInFlow: boolean;
}

interface Pod {
  readonly container: YAMLMap | undefined;
  readonly volumes: readonly YAMLMap[];
}

const mapsIn = (list: unknown): YAMLMap[] => (isSeq(list) ? list.items.filter((item) => isMap(item)) : []);

function parsePod(text: string): Pod {
  const document = parseYaml(text, { uniqueKeys: false, schema: "failsafe" });
  const isValid = document.errors.every(({ code }) => code === "MULTIPLE_DOCS");
  const containers = isValid ? mapsIn(document.getIn(["spec", "containers"])) : [];
  return {
    container: containers.find((one) => one.get("name") === "kube-apiserver") ?? containers[0],
    volumes: mapsIn(document.getIn(["spec", "volumes"])),
  };
}

/** Each observation reads a manifest once for every flag, and parsing takes longer than all else. */
const pods = new LRUCache<string, Pod>({ max: 64, memoMethod: parsePod });
const podIn = (text: string): Pod => pods.memo(text);

const wordsOf = (container: YAMLMap | undefined): Word[] =>
  [container?.get("command"), container?.get("args")]
    .filter((list) => isSeq(list))
    .flatMap(({ items, flow = false }) =>
      items.filter((item) => isScalar(item)).map((node) => ({ node, text: String(node.value), isInFlow: flow })),
    );

export function readApiServerManifest(text: string): ApiServerManifest {
  const { container, volumes } = podIn(text);
  const mounts: Record<string, string> = {};
  for (const mount of mapsIn(container?.get("volumeMounts"))) {
    const onHost = volumes.find((volume) => volume.get("name") === mount.get("name"))?.getIn(["hostPath", "path"]);
    const inPod = mount.get("mountPath");
    if (typeof onHost === "string" && typeof inPod === "string" && !mount.has("subPath"))
      mounts[tidy(inPod)] = tidy(onHost);
  }
  return { words: wordsOf(container).map((word) => word.text), mounts };
}

/** @returns undefined for a path that is not mounted */
export function pathOnHost({ mounts }: ApiServerManifest, inPod: string): string | undefined {
  const [nearest] = Object.keys(mounts)
    .filter((mounted) => `${inPod}/`.startsWith(`${mounted}/`))
    .sort((one, other) => other.length - one.length);
  return nearest === undefined ? undefined : `${mounts[nearest]}${inPod.slice(nearest.length)}`;
}

/** @returns undefined when the manifest is written in a way that such an edit would not give these flags */
export function withEtcdFlags(manifest: string, flags: EtcdFlags): string | undefined {
  let text = manifest;
  for (const [flag, value] of apiServerValues(flags)) text = withFlag(text, flag, value);
  return equal(etcdFlagsIn("kubeadm", readApiServerManifest(text).words), flags) ? text : undefined;
}

function withFlag(text: string, flag: string, value: string): string {
  const words = wordsOf(podIn(text).container);
  const indexOf = (name: string): number => words.findLastIndex((word) => word.text.split("=")[0] === `--${name}`);
  const index = indexOf(flag);
  const present = words[index];
  const next = words[index + 1];
  if (present === undefined)
    return insertedBefore(text, words[indexOf(apiServerFlags.endpoints)], `--${flag}=${value}`);
  return present.text.includes("=") ? replaced(text, present, `--${flag}=${value}`) : replaced(text, next, value);
}

function replaced(text: string, word: Word | undefined, value: string): string {
  if (word === undefined || word.text === value) return text;
  const [start = 0, end = 0] = word.node.range ?? [];
  // A block scalar includes the end of its last line.
  const trailing = /\s*$/.exec(text.slice(start, end))?.[0] ?? "";
  return `${text.slice(0, start)}${writtenLike(word, value)}${trailing}${text.slice(end)}`;
}

function insertedBefore(text: string, word: Word | undefined, value: string): string {
  if (word === undefined) return text;
  const [start = 0] = word.node.range ?? [];
  const separator = word.isInFlow ? ", " : (/\r?\n[^\n]*$/.exec(text.slice(0, start))?.[0] ?? "");
  return `${text.slice(0, start)}${writtenLike(word, value)}${separator}${text.slice(start)}`;
}

const writtenLike = ({ node, isInFlow }: Word, value: string): string =>
  node.type === "PLAIN" && !isInFlow ? value : JSON.stringify(value);
