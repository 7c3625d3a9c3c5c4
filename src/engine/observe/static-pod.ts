/** The manifest of a static pod → etcd's command line, and the host's paths for those in the container. */
import { byHand, quorate } from "../../base/errors/advice.js";
import type { Remedy } from "../../base/errors/remedy.js";
import { yamlIn } from "../../base/files/yaml.js";
import type { MemberSpec } from "../../cluster-file/spec.js";
import { flagsInForce, type Flags } from "./flags.js";

export interface StaticPod {
  /** The first word is the executable. */
  readonly arguments: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** Path in the container → path on the host. */
  readonly hostPath: (path: string) => string;
  /** Those of the host's directories. */
  readonly mounts: readonly Mount[];
}

/** @returns undefined when no container of the pod runs etcd */
export function staticPodOf(text: string): StaticPod | undefined {
  const spec = at(yamlIn(text), "spec");
  for (const container of list(at(spec, "containers"))) {
    const words = [...list(at(container, "command")), ...list(at(container, "args"))].map(String);
    if (!/(^|\/)etcd$/.test(words[0] ?? "")) continue;
    const mounts = mountsOf(container, spec);
    return {
      arguments: words,
      environment: Object.fromEntries(
        list(at(container, "env")).map((each) => [String(at(each, "name")), String(at(each, "value") ?? "")]),
      ),
      hostPath: hostPathBy(mounts),
      mounts,
    };
  }
  return undefined;
}

const pathFlag = /(^data-dir|^wal-dir|-file|^config-file)$/;

/** The same flags, with the host's paths for those in the container. */
export const withHostPaths = (flags: Flags, { hostPath }: Pick<StaticPod, "hostPath">): Flags =>
  Object.fromEntries(
    Object.entries(flags).map(([name, flag]) => [
      name,
      pathFlag.test(name) ? { ...flag, value: hostPath(flag.value) } : flag,
    ]),
  );

/** The flags on the command line and in the variables of a manifest, with the host's paths. */
export function staticPodFlags(text: string): Flags | undefined {
  const pod = staticPodOf(text);
  return (
    pod &&
    withHostPaths(
      flagsInForce(pod.arguments, pod.environment, () => undefined),
      pod,
    )
  );
}

/** @returns the data directory or that of the log, if a manifest has it on no volume of the host */
export function dataInContainer(text: string): string | undefined {
  const pod = staticPodOf(text);
  if (pod === undefined) return undefined;
  const flags = flagsInForce(pod.arguments, pod.environment, () => undefined);
  return [flags["data-dir"]?.value, flags["wal-dir"]?.value].find(
    (path) => path !== undefined && !pod.mounts.some((mount) => isIn(mount, path)),
  );
}

/** Any change of the manifest ends the container. */
export const dataInContainerStep = ({ unit }: Pick<MemberSpec["paths"], "unit">): Remedy =>
  byHand`save the data with ${quorate("backup")} first; then, in ${unit}, make --data-dir the mountPath of its hostPath volume`;

/** The files besides `manifest` that describe a pod of the same name. @param others by path */
export function manifestCopies(
  manifest: string,
  text: string | undefined,
  others: Readonly<Record<string, string>> = {},
): string[] {
  const nameIn = (one: string): unknown => at(at(yamlIn(one), "metadata"), "name");
  const own = nameIn(text ?? "") ?? "etcd";
  return Object.keys(others).filter((path) => path !== manifest && nameIn(others[path] ?? "") === own);
}

interface Mount {
  readonly inside: string;
  readonly onHost: string;
}

const isIn = ({ inside }: Mount, path: string): boolean => path === inside || path.startsWith(`${inside}/`);

/** A path in no mount stays as it is. */
export function hostPathBy(mounts: readonly Mount[]): StaticPod["hostPath"] {
  const longestFirst = mounts.toSorted((a, b) => b.inside.length - a.inside.length);
  return (path) => {
    const mount = longestFirst.find((one) => isIn(one, path));
    return mount === undefined ? path : mount.onHost + path.slice(mount.inside.length);
  };
}

function mountsOf(container: unknown, spec: unknown): Mount[] {
  const volumes = new Map(
    list(at(spec, "volumes")).map((volume) => [
      String(at(volume, "name")),
      String(at(at(volume, "hostPath"), "path") ?? ""),
    ]),
  );
  return list(at(container, "volumeMounts"))
    .map((mount) => ({
      inside: String(at(mount, "mountPath")).replace(/\/+$/, ""),
      onHost: volumes.get(String(at(mount, "name"))) ?? "",
    }))
    .filter(({ onHost }) => onHost !== "");
}

const at = (value: unknown, key: string): unknown =>
  typeof value === "object" && value !== null ? (value as Record<string, unknown>)[key] : undefined;

const list = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
