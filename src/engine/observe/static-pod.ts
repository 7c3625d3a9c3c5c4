/** The manifest of a static pod → etcd's command line, and the host's paths for those in the container. */
import { byHand, quorate } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { firstYamlIn } from "../../base/files/yaml.ts";
import { versionOfImage } from "../../base/versions/image.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import { byText } from "./by-text.ts";
import { unknown, type Command, type Flags } from "./flags.ts";
import { hostPathOf, type Mount } from "./settings/mounts.ts";

export interface StaticPod extends Command {
  /** Path in the container → path on the host. */
  readonly hostPath: (path: string) => string;
  /** Those of the host's directories. */
  readonly mounts: readonly Mount[];
}

const documentIn = byText(firstYamlIn);

const containersIn = (text: string): readonly unknown[] => list(at(at(documentIn(text), "spec"), "containers"));

const wordsOf = (container: unknown): string[] =>
  [...list(at(container, "command")), ...list(at(container, "args"))].map(String);

const programOf = (container: unknown): string | undefined => wordsOf(container)[0]?.split("/").at(-1);

const runsEtcd = (container: unknown): boolean => programOf(container) === "etcd";

/** @returns undefined when no container of the pod runs the program */
export function staticPodOf(text: string, program = "etcd"): StaticPod | undefined {
  const container = containersIn(text).find((one) => programOf(one) === program);
  if (container === undefined) return undefined;
  const mounts = mountsOf(container, at(documentIn(text), "spec"));
  return { ...commandOfContainer(container), hostPath: (path) => hostPathOf(path, mounts) ?? path, mounts };
}

/** etcd's image, also where a script starts it. */
export function imageIn(text: string): string {
  const containers = containersIn(text);
  return String(at(containers.find(runsEtcd) ?? containers[0], "image") ?? "");
}

export const imageVersionIn = (text: string): string | undefined => versionOfImage(imageIn(text));

/** As kubelet starts it: `$(NAME)` is a variable that was set before, and `$$` a dollar sign. */
export function commandOfContainer(container: unknown, words: readonly string[] = wordsOf(container)): Command {
  const variables = new Map<string, string>();
  const expand = (text: string): string =>
    text.replace(/\$\$|\$\(([^)]*)\)/g, (whole, name: string | undefined) =>
      name === undefined ? "$" : (variables.get(name) ?? whole),
    );
  for (const each of list(at(container, "env"))) {
    const value = at(each, "value") ?? (at(each, "valueFrom") === undefined ? "" : unknown);
    variables.set(String(at(each, "name")), expand(String(value)));
  }
  return { arguments: words.map(expand), environment: Object.fromEntries(variables) };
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

/** Any change of the manifest ends the container. */
export const dataInContainerStep = ({ unit }: Pick<MemberSpec["paths"], "unit">): Remedy =>
  byHand`save the data with ${quorate("backup")} first; then, in ${unit}, make --data-dir the mountPath of its hostPath volume`;

/** The files besides `manifest` that describe a pod of the same name. @param others by path */
export function manifestCopies(
  manifest: string,
  text: string | undefined,
  others: Readonly<Record<string, string>> = {},
): string[] {
  const nameIn = (one: string): unknown => at(at(documentIn(one), "metadata"), "name");
  const own = nameIn(text ?? "") ?? "etcd";
  return Object.keys(others).filter((path) => path !== manifest && nameIn(others[path] ?? "") === own);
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

/** What an operator must know before moving the copy of a manifest out of kubelet's directory. */
export const moveOneAtATime =
  "kubelet then restarts that pod, so do this on one node at a time, and wait until the pod is ready before the next one";
