/**
 * Finds the SELinux level with which a helper can share a member's volume. Where a pod names none, its runtime draws one,
 * and relabels the volume whenever a container starts on it (KEP-1710). Kubernetes' API shows neither that level nor
 * whether a node has SELinux, so a process has to tell its own label.
 */
import { QuorateError } from "../../../../../base/errors/errors.ts";
import { sha256Of } from "../../../../../base/files/digest.ts";
import { PerAccess } from "../../../access.ts";
import type { HelperRequest } from "../runtime.ts";
import { isPrivate, labelIn, unconfinedType } from "../selinux.ts";
import { helperName } from "../volume-shell.ts";
import type { Kubectl } from "./kubectl.ts";
import { statusOf } from "./pod-state.ts";
import { helperPod, mountsOf, type MemberPod } from "./volume-pod.ts";

export type HelperLabel =
  /** A helper with the member's security context changes nothing for the member. */
  | { readonly kind: "any" }
  /** A level that the runtime has drawn is known only while the member runs. */
  | { readonly kind: "known"; readonly level: string; readonly isDrawn?: true }
  /** The node gives each pod its own level, and the member cannot tell its one. */
  | { readonly kind: "unknown" };

/** The file cannot be read on a kernel without a security module. */
const printLabel = "command -v cat >/dev/null && { cat /proc/self/attr/current 2>/dev/null || :; }";

/** Each answer takes a pod, so a command asks a node once. */
const askedNodes = new PerAccess<Map<string, Promise<boolean>>>();

export class PodLabels {
  readonly #kubectl: Kubectl;
  /** Whether a node gives each pod its own level, by the node's name. */
  readonly #nodes: Map<string, Promise<boolean>>;

  constructor(kubectl: Kubectl) {
    this.#kubectl = kubectl;
    this.#nodes = askedNodes.get(kubectl.argv, () => new Map()) ?? new Map();
  }

  /** No volume is mounted for this. @throws QuorateError E_CONTAINER, E_CONTAINER_DENIED */
  async of(member: MemberPod, request: HelperRequest): Promise<HelperLabel> {
    const { nodeName, securityContext } = member.pod.spec;
    const declared = member.container.securityContext?.seLinuxOptions?.level ?? securityContext?.seLinuxOptions?.level;
    if (declared) return { kind: "known", level: declared };
    if (nodeName === undefined || ignoresLabels(member, request)) return { kind: "any" };
    if ((await this.#nodes.get(nodeName)) === false) return { kind: "any" };
    const told = await this.#askMember(member);
    if (told === undefined) return { kind: (await this.#separatesPods(nodeName, member, request)) ? "unknown" : "any" };
    const level = privateLevelIn(told);
    return level === undefined ? { kind: "any" } : { kind: "known", level, isDrawn: true };
  }

  /** @returns undefined for a container that does not run, or has no shell */
  async #askMember({ pod, container }: MemberPod): Promise<string | undefined> {
    if (statusOf(pod, container)?.state?.running === undefined) return undefined;
    return this.#labelOf(pod.metadata.name, container.name).catch(unlessDenied);
  }

  #separatesPods(node: string, member: MemberPod, request: HelperRequest): Promise<boolean> {
    const answer = this.#nodes.get(node) ?? this.#askNode(node, member, request);
    this.#nodes.set(node, answer);
    answer.catch(() => this.#nodes.delete(node));
    return answer;
  }

  /** The pod's name is the same in every run, so that the next run removes one that a killed run has left. */
  async #askNode(node: string, member: MemberPod, { image }: HelperRequest): Promise<boolean> {
    // A quota may have no room beside the helper of another run.
    const ofHelper = await this.#labelOf(helperName(member.pod.metadata.name), "helper").catch(unlessDenied);
    if (ofHelper !== undefined) return privateLevelIn(ofHelper) !== undefined;
    const subject = `label-${sha256Of(node).slice(0, 8)}`;
    const helper = helperPod(this.#kubectl, subject, async () => member, { image, volumes: [] });
    const ask = (): Promise<string> => this.#labelOf(helperName(subject), "helper");
    await helper.start();
    try {
      // Another run may have removed the pod meanwhile.
      const told = await ask().catch(() => helper.start().then(ask));
      return privateLevelIn(told) !== undefined;
    } finally {
      // It has no volume, so nothing has to wait until kubelet has ended it.
      await this.#kubectl.run(["delete", `pod/${helperName(subject)}`, "--ignore-not-found", "--force"]);
    }
  }

  #labelOf(pod: string, container: string): Promise<string> {
    return this.#kubectl.run(["exec", pod, `--container=${container}`, "--", "/bin/sh", "-c", printLabel]);
  }
}

function unlessDenied(error: unknown): undefined {
  if (error instanceof QuorateError && error.code === "E_CONTAINER") return undefined;
  throw error;
}

function privateLevelIn(text: string): string | undefined {
  const label = labelIn(text);
  return label !== undefined && isPrivate(label) ? label.level : undefined;
}

/** An unconfined member reads files with any label, and no runtime relabels a hostPath. */
function ignoresLabels(member: MemberPod, request: HelperRequest): boolean {
  const { securityContext: ofPod, volumes = [] } = member.pod.spec;
  const own = member.container.securityContext;
  if (own?.privileged === true || (own?.seLinuxOptions ?? ofPod?.seLinuxOptions)?.type === unconfinedType) return true;
  const hostPaths = volumes.filter(({ hostPath }) => hostPath !== undefined).map(({ name }) => name);
  return mountsOf(member, request).every(({ name }) => hostPaths.includes(name));
}
