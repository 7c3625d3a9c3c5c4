/** Starts an image where the members run, and as their user. That also pulls it before any member stops. */
import { setTimeout as pause } from "node:timers/promises";
import { QuorateError } from "../../../../../base/errors/errors.ts";
import { programTimeoutMs } from "../program.ts";
import { createFitting, isNodeFull, sizes, withoutRequests } from "./admission.ts";
import type { Kubectl } from "./kubectl.ts";
import type { Pod } from "./objects.ts";
import { failureOf, hasSucceeded, labels, ownMetadata } from "./own-pod.ts";
import type { MemberPod } from "./volume-pod.ts";

/** @returns the version that `PROGRAM --version` prints on each node @throws QuorateError E_MIGRATE, E_CONTAINER */
export async function versionsInImage(
  kubectl: Kubectl,
  members: readonly MemberPod[],
  image: string,
  program: string,
): Promise<string[]> {
  const byNode = new Map(members.map((member) => [member.pod.spec.nodeName, member]));
  byNode.delete(undefined);
  const versions: string[] = [];
  for (const member of byNode.values()) versions.push(await versionBeside(kubectl, member, image, program));
  return versions;
}

async function versionBeside(kubectl: Kubectl, member: MemberPod, image: string, program: string): Promise<string> {
  const name = `quorate-image-${member.pod.metadata.name}`;
  const own = Object.entries(labels).map(([label, value]) => `--selector=${label}=${value}`);
  const remove = (): Promise<string> =>
    kubectl.run(["delete", "pods", `--field-selector=metadata.name=${name}`, ...own]);
  const run = async (choices: readonly object[]): Promise<Pod | undefined> => {
    await remove();
    const manifests = choices.map((resources) => manifestOf(name, member, image, [program, "--version"], resources));
    await createFitting(kubectl, name, [manifests]);
    return untilEnded(kubectl, name);
  };
  try {
    const first = await run(sizes);
    const pod = first !== undefined && isNodeFull(first) ? await run(withoutRequests) : first;
    const output =
      pod !== undefined && hasSucceeded(pod, "trial") ? await kubectl.run(["logs", name, "--container=trial"]) : "";
    const version = /^etcd Version: (\S+)/m.exec(output)?.[1];
    if (version !== undefined) return version;
    throw new QuorateError("E_MIGRATE", `${program} of ${image} does not run on the node ${member.pod.spec.nodeName}`, {
      found: pod === undefined ? "its pod has not ended" : (failureOf(pod, "trial") ?? "it prints no version of etcd"),
      next: "name an image of etcd that this node can pull; no member was stopped",
    });
  } finally {
    await remove();
  }
}

async function untilEnded(kubectl: Kubectl, name: string): Promise<Pod | undefined> {
  for (const begun = performance.now(); performance.now() - begun < programTimeoutMs; await pause(700)) {
    const [pod] = await kubectl.get<Pod>(`pod/${name}`);
    if (pod !== undefined && (hasSucceeded(pod, "trial") || failureOf(pod, "trial") !== undefined)) return pod;
  }
  return undefined;
}

/** It has none of the member's labels, so no Service leads to it. */
function manifestOf(name: string, member: MemberPod, image: string, command: string[], resources: object): object {
  const { metadata, spec } = member.pod;
  const { imagePullPolicy, securityContext } = member.container;
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      ...ownMetadata,
      name,
      ownerReferences: [{ apiVersion: "v1", kind: "Pod", name: metadata.name, uid: metadata.uid }],
    },
    spec: {
      containers: [{ name: "trial", image, imagePullPolicy, command, securityContext, resources }],
      nodeName: spec.nodeName,
      tolerations: [{ operator: "Exists" }],
      restartPolicy: "Never",
      terminationGracePeriodSeconds: 1,
      securityContext: spec.securityContext,
      serviceAccountName: spec.serviceAccountName,
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      imagePullSecrets: spec.imagePullSecrets,
    },
  };
}
