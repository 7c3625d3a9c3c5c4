/** Creates a pod of quorate in a form that the namespace's quota, limits and policies admit. */
import { QuorateError } from "../../../../../base/errors/errors.ts";
import { jsonIn } from "../../../../../base/files/json.ts";
import { serverAnswerIn, type Kubectl } from "./kubectl.ts";
import type { Pod } from "./objects.ts";

/**
 * In the order in which to try them. A limit of CPU slows every transfer, but a quota may demand one. The last is for a
 * LimitRange that demands more.
 */
export const sizes: readonly object[] = [
  { requests: { cpu: "10m", memory: "16Mi" }, limits: { memory: "128Mi" } },
  { requests: { cpu: "10m", memory: "16Mi" }, limits: { cpu: "250m", memory: "128Mi" } },
  { requests: { cpu: "10m", memory: "16Mi" }, limits: { cpu: "50m", memory: "32Mi" } },
  {},
];

/** For a node whose pods have requested all that it has. */
export const withoutRequests: readonly object[] = [
  { requests: { cpu: "0", memory: "0" }, limits: { memory: "128Mi" } },
  { requests: { cpu: "0", memory: "0" }, limits: { cpu: "250m", memory: "128Mi" } },
];

export const isNodeFull = ({ status }: Pod): boolean =>
  status?.reason === "OutOfcpu" || status?.reason === "OutOfmemory";

interface Refusal {
  readonly isAboutSize: boolean;
  /** The API server's words. */
  readonly found: string | undefined;
}

/**
 * Creates the first manifest that the namespace admits, unless another run has been faster.
 * @param alternatives each has one pod in several sizes; the next is tried after a refusal that is not about the size
 * @param next the advice when all alternatives are refused
 * @throws QuorateError E_CONTAINER, E_CONTAINER_DENIED
 */
export async function createFitting(
  kubectl: Kubectl,
  name: string,
  alternatives: readonly (readonly object[])[],
  next?: string,
): Promise<void> {
  const reasons = new Set<Refusal["found"]>();
  for (const manifests of alternatives) {
    const refusal = await createInAnySize(kubectl, manifests);
    if (refusal === undefined) return;
    if (refusal.isAboutSize)
      throw new QuorateError("E_CONTAINER", `the namespace has no room for the helper pod ${name}`, {
        found: refusal.found,
        next: "raise its ResourceQuota by one pod with 50m of CPU and 32Mi of memory for each member",
      });
    reasons.add(refusal.found);
  }
  throw new QuorateError("E_CONTAINER", `Kubernetes has refused the helper pod ${name}`, {
    found: [...reasons].join("; "),
    next,
  });
}

/** @returns undefined when the pod exists afterwards */
async function createInAnySize(kubectl: Kubectl, manifests: readonly object[]): Promise<Refusal | undefined> {
  const answers: string[] = [];
  for (const [index, manifest] of manifests.entries()) {
    try {
      if (index === 0 && (await getsCpuLimit(kubectl, manifest))) continue;
      await kubectl.create(manifest);
      return undefined;
    } catch (error) {
      const isKubectls = error instanceof QuorateError && error.code === "E_CONTAINER";
      const found = isKubectls ? serverAnswerIn(error.details.found ?? "") : undefined;
      if (found === undefined) throw error;
      if (!/quota|usage per|ratio per/.test(found)) return { isAboutSize: false, found };
      answers.push(found);
    }
  }
  return { isAboutSize: true, found: answers.at(-2) };
}

/** The default of a LimitRange could take the room in the quota that the other helpers need. */
async function getsCpuLimit(kubectl: Kubectl, manifest: object): Promise<boolean> {
  const admitted = jsonIn((await kubectl.create(manifest, ["--dry-run=server", "--output=json"])) ?? "");
  return (admitted as Partial<Pod> | undefined)?.spec?.containers[0]?.resources?.limits?.cpu !== undefined;
}
