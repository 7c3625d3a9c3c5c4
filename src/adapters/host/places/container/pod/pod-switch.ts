/** Stops and starts the etcd of one pod by its image, in a way that the cluster's admission accepts. */
import { QuorateError } from "../../../../../base/errors/errors.ts";
import { again, byHand } from "../../../../../base/errors/advice.ts";
import { jsonIn } from "../../../../../base/files/json.ts";
import type { Kubectl } from "./kubectl.ts";
import type { Pod } from "./objects.ts";
import { imageOf, isStoppedImage, plainStartPatch, startPatch } from "./pod-state.ts";
import { stoppedImagesFor, stopPatch, type Patch } from "./pod-state.ts";
import { helperNode, type MemberPod } from "./volume-pod.ts";

export class PodSwitch {
  readonly #kubectl: Kubectl;
  /** The name that admission has accepted for a stop. */
  #stoppedImage: string | undefined;

  constructor(kubectl: Kubectl) {
    this.#kubectl = kubectl;
  }

  /** Both patches as dry runs on the server. @throws QuorateError E_CONTAINER, E_CONTAINER_DENIED */
  async try(member: MemberPod): Promise<void> {
    await Promise.all([this.#findStoppedImage(member), this.#tryStart(member)]);
  }

  async stop(member: MemberPod): Promise<void> {
    const patch = stopPatch(member.pod, member.container, this.#stoppedImage ?? (await this.#findStoppedImage(member)));
    if (patch !== undefined) await this.#send(member, patch);
  }

  async start(member: MemberPod): Promise<void> {
    const { pod, container, isWaiting } = member;
    const plain = plainStartPatch(pod, container, Date.now());
    const patch = isWaiting === true ? plain : startPatch(pod, container, Date.now());
    if (patch === undefined) return;
    await this.#send(member, patch).catch((error: unknown) => {
      if (!isRefusal(error) || imageIn(patch) === imageIn(plain)) throw error;
      return this.#send(member, plain);
    });
  }

  async #findStoppedImage(member: MemberPod): Promise<string | undefined> {
    const { pod, container } = member;
    const answers: string[] = [];
    for (const image of stoppedImagesFor(imageOf(pod, container))) {
      const patch = stopPatch(pod, container, image);
      if (patch === undefined) return undefined;
      const stored = await this.#send(member, patch, true).catch(asRefusal);
      if (typeof stored === "string" && isStoppedImage(stored)) return (this.#stoppedImage = image);
      answers.push(
        typeof stored === "string" ? `${image} becomes ${stored}` : (stored.details.found ?? stored.message),
      );
    }
    throw notAdmitted(member, "with which quorate stops it", answers);
  }

  async #tryStart(member: MemberPod): Promise<void> {
    const patch = plainStartPatch(member.pod, member.container, Date.now());
    const stored = await this.#send(member, patch, true).catch(asRefusal);
    // A pod that does not exist yet has never passed admission, so its image may well be rewritten.
    if (stored === imageIn(patch) || (typeof stored === "string" && member.isWaiting === true)) return;
    const answer = typeof stored === "string" ? `${imageIn(patch)} becomes ${stored}` : stored.details.found;
    throw notAdmitted(member, "with which it starts again", [answer ?? ""]);
  }

  /** A pod that waits for its StatefulSet is created. @returns the image that the API server has accepted */
  async #send(member: MemberPod, patch: Patch, isDryRun = false): Promise<string> {
    const flags = ["--output=json", ...(isDryRun ? ["--dry-run=server"] : [])];
    const created = member.isWaiting === true ? await this.#create(member.pod, patch, flags) : undefined;
    const output =
      created ??
      (await this.#kubectl.run([
        "patch",
        `pod/${member.pod.metadata.name}`,
        `--patch=${JSON.stringify(patch)}`,
        ...flags,
      ]));
    const { spec } = (jsonIn(output) ?? {}) as Partial<Pod>;
    return spec?.containers.find(({ name }) => name === member.container.name)?.image ?? "";
  }

  /** @returns undefined when the controller was faster */
  async #create(pod: Pod, patch: Patch, flags: readonly string[]): Promise<string | undefined> {
    const manifest = patched(pod, patch, await helperNode(this.#kubectl, pod.metadata.name));
    return this.#kubectl.create(manifest, flags);
  }
}

const imageIn = ({ spec }: Patch): string => spec.containers[0].image;

const isRefusal = (error: unknown): error is QuorateError =>
  error instanceof QuorateError && error.code === "E_CONTAINER";

function asRefusal(error: unknown): QuorateError {
  if (isRefusal(error)) return error;
  throw error;
}

const notAdmitted = ({ pod: { metadata } }: MemberPod, which: string, answers: readonly string[]): QuorateError =>
  new QuorateError("E_CONTAINER", `Kubernetes does not accept the image for the pod ${metadata.name} ${which}`, {
    found: answers.join("\n"),
    remedies: [byHand`exempt updates of these pods from that admission policy`, again],
  });

/** @param node has its volumes attached, for the helper */
function patched({ metadata, spec }: Pod, patch: Patch, node: string | undefined): object {
  const [changed] = patch.spec.containers;
  const containers = spec.containers.map((one) => (one.name === changed.name ? { ...one, ...changed } : one));
  const annotations = { ...metadata.annotations, ...patch.metadata.annotations };
  const affinity = node === undefined ? spec.affinity : preferring(node, spec.affinity);
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { ...metadata, annotations },
    spec: { ...spec, containers, affinity },
  };
}

function preferring(node: string, affinity: Pod["spec"]["affinity"]): object {
  const preference = { matchFields: [{ key: "metadata.name", operator: "In", values: [node] }] };
  const others = affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  const preferredDuringSchedulingIgnoredDuringExecution = [...others, { weight: 100, preference }];
  return { ...affinity, nodeAffinity: { ...affinity?.nodeAffinity, preferredDuringSchedulingIgnoredDuringExecution } };
}
