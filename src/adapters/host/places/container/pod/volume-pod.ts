/** A pod on the node and the volumes of a member, with no more rights than that member, except for a drill. */
import { spawn } from "node:child_process";
import { setTimeout as pause } from "node:timers/promises";
import { QuorateError } from "../../../../../base/errors/errors.ts";
import { qualifiedHelperImage, usualHelperImage } from "../../../../../cluster-file/busybox-image.ts";
import { currentAccess, demandNotClosing } from "../../../access.ts";
import { helperCommand, helperName } from "../volume-shell.ts";
import { openShellBy, programTimeoutMs } from "../program.ts";
import type { RelayContainer } from "../relay.ts";
import type { HelperRequest } from "../runtime.ts";
import { createFitting, isNodeFull, sizes, withoutRequests } from "./admission.ts";
import { kubectlFailure, type Kubectl } from "./kubectl.ts";
import type { Pod, PodContainer, PodSpec, SecurityContext, VolumeMount } from "./objects.ts";
import { failureOf, hasSucceeded, isRunning, labels, ownMetadata } from "./own-pod.ts";
import { statusOf, whyUnscheduled } from "./pod-state.ts";

export interface MemberPod {
  readonly pod: Pod;
  readonly container: PodContainer;
  /** The pod does not exist: this is how its StatefulSet will create it, once those before it are ready. */
  readonly isWaiting?: true;
  /** A helper must have this SELinux level. */
  readonly level?: string | undefined;
}

const asRoot = { privileged: true, runAsUser: 0, runAsGroup: 0 };

/** Each look starts kubectl, so a slow start is looked at less often. */
const pauseSince = (begun: number): Promise<void> =>
  pause(Math.min(2_000, Math.max(300, (performance.now() - begun) / 6)));

/** The scheduler may first have to bind a claim. */
const unscheduledMs = 20_000;

/**
 * Runs its arguments, and goes on reading their output when quorate has been killed. Otherwise kubectl would die of
 * that, and a shell that is printing a file would wait for ever in the pod, with the lock.
 */
const drained = 'pass() { cat; cat >/dev/null; }; { { "$@" | pass >&3; } 2>&1 | pass >&2; } 3>&1';

/** An admission policy compares names as text, and may know the default image only by its short one. */
const imageNamesOf = ({ image }: HelperRequest): string[] =>
  image === qualifiedHelperImage ? [image, usualHelperImage] : [image];

const afterRefusal =
  "correct what it reports; if that is the image, name an allowed one with BusyBox with --helper-image";

/** @param read gives the member's pod as it is now */
export function helperPod(
  kubectl: Kubectl,
  pod: string,
  read: () => Promise<MemberPod>,
  request: HelperRequest,
): RelayContainer {
  const name = helperName(pod, request);
  const remove = async (): Promise<void> =>
    void (await kubectl.run(["delete", `pod/${name}`, "--ignore-not-found", "--now"]));
  let isCreated = false;
  async function start(user: string | undefined): Promise<void> {
    const member = await read();
    let choices = sizes;
    for (const begun = performance.now(); performance.now() - begun < programTimeoutMs; await pauseSince(begun)) {
      demandNotClosing();
      const [helper] = await kubectl.get<Pod>(`pod/${name}`);
      const alternatives = imageNamesOf(request).map((image) =>
        choices.map((resources) => manifestOf(name, member, { ...request, image }, user, resources)),
      );
      isCreated ||= helper === undefined;
      if (helper === undefined) await createFitting(kubectl, name, alternatives, afterRefusal);
      else if (isNodeFull(helper) && choices === sizes && !isOver(helper, request)) {
        choices = withoutRequests;
        await remove();
      } else if (isOver(helper, request)) await remove();
      else if (isRunning(helper, "helper")) return;
      else if (performance.now() - begun > unscheduledMs && whyUnscheduled(helper) !== undefined)
        await refuseUnscheduled(helper, remove);
      else await demandProgress(helper, request, remove);
    }
    await remove();
    throw new QuorateError("E_CONTAINER", `the helper pod ${name} did not start`, {
      next: "check that its node is ready, and that a second pod there may mount the member's claim",
    });
  }
  return {
    id: JSON.stringify([kubectl.argv, name]),
    spawn(argv) {
      const [program = "", ...flags] = kubectl.argv;
      const args = [...flags, "exec", "--stdin", name, "--container=helper", "--", ...argv];
      return spawn(program, args, { env: kubectl.env, detached: true });
    },
    start: (user) =>
      start(user).catch(async (error: unknown) => {
        // Ctrl-C also ends the kubectl that creates the pod or waits for it.
        if (isCreated && currentAccess()?.state === "closing") await remove();
        throw error;
      }),
    openShell() {
      const exec = [...kubectl.argv, "exec", "--stdin", name, "--container=helper", "--"];
      const failure = (stderr: string): QuorateError => kubectlFailure("exec", stderr);
      return openShellBy(pod, ["sh", "-c", drained, "sh", ...exec], kubectl.env, failure);
    },
    remove,
  };
}

/** @returns undefined while the pod has no helper on a node */
export async function helperNode(kubectl: Kubectl, pod: string): Promise<string | undefined> {
  const [helper] = await kubectl.get<Pod>(`pod/${helperName(pod)}`);
  return helper?.spec.nodeName;
}

async function refuseUnscheduled(helper: Pod, remove: () => Promise<void>): Promise<never> {
  await remove();
  throw new QuorateError("E_CONTAINER", `no node takes the helper pod ${helper.metadata.name}`, {
    found: whyUnscheduled(helper),
    next: "check that the member's claim exists, and that the node of its volume is ready",
  });
}

/** One that a killed run has left. @throws QuorateError E_CONTAINER for a pod that is not quorate's */
function isOver(pod: Pod, request: HelperRequest): boolean {
  const { metadata, spec, status } = pod;
  if (Object.entries(labels).some(([label, value]) => metadata.labels?.[label] !== value))
    throw new QuorateError("E_CONTAINER", `the pod ${metadata.name} has the name of a helper, and is not quorate's`, {
      next: "give that pod another name",
    });
  if (
    status?.phase === "Pending" &&
    spec.containers.every(({ image }) => !imageNamesOf(request).includes(image)) &&
    status.containerStatuses !== undefined
  )
    return failureOf(pod, "helper") !== undefined;
  return hasSucceeded(pod, "helper") || metadata.deletionTimestamp !== undefined;
}

async function demandProgress(helper: Pod, { image }: HelperRequest, remove: () => Promise<void>): Promise<void> {
  const found = failureOf(helper, "helper");
  if (found === undefined) return;
  await remove();
  throw new QuorateError("E_CONTAINER", `the helper pod ${helper.metadata.name} cannot start`, {
    found,
    next: `if ${image} cannot be pulled there, name an image with BusyBox with --helper-image`,
  });
}

/** @throws QuorateError E_HOST_UNREACHABLE for a member that is on no node */
export function manifestOf(
  name: string,
  member: MemberPod,
  request: HelperRequest,
  user?: string,
  resources: object = {},
): object {
  const { metadata, spec } = member.pod;
  if (spec.nodeName === undefined && member.isWaiting !== true)
    throw new QuorateError(
      "E_HOST_UNREACHABLE",
      `the pod ${metadata.name} is on no node, so its volume cannot be reached`,
      {
        next: "`kubectl describe` on that pod shows why",
      },
    );
  const mounts = mountsOf(member, request);
  const isPrivileged = request.privileged !== undefined;
  const rights = isPrivileged ? asRoot : { ...member.container.securityContext, ...userOf(member, user) };
  const helper = {
    name: "helper",
    image: request.image,
    imagePullPolicy: "IfNotPresent",
    command: helperCommand(request).map((word) => word.replaceAll("$", () => "$$")),
    volumeMounts: mounts,
    securityContext: withLevel(rights, member),
    resources,
  };
  const ownerReferences =
    member.isWaiting === true
      ? metadata.ownerReferences?.map((owner) => ({ ...owner, controller: false }))
      : [{ apiVersion: "v1", kind: "Pod", name: metadata.name, uid: metadata.uid }];
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { ...ownMetadata, name, ownerReferences },
    spec: {
      containers: [helper],
      volumes: spec.volumes?.filter((volume) => mounts.some((mount) => mount.name === volume.name)),
      ...placementOf(spec),
      restartPolicy: "Never",
      terminationGracePeriodSeconds: 1,
      ...(isPrivileged ? { hostPID: true } : { securityContext: spec.securityContext }),
      serviceAccountName: spec.serviceAccountName,
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      imagePullSecrets: spec.imagePullSecrets,
    },
  };
}

export function mountsOf({ container }: MemberPod, { volumes }: HelperRequest): VolumeMount[] {
  return (container.volumeMounts ?? []).filter(({ mountPath }) => volumes.includes(mountPath.replace(/\/+$/, "")));
}

/** A privileged helper gets the level too, in case its runtime relabels volumes for it. */
function withLevel(rights: SecurityContext, { pod, level }: MemberPod): SecurityContext {
  if (level === undefined) return rights;
  return {
    ...rights,
    seLinuxOptions: { ...pod.spec.securityContext?.seLinuxOptions, ...rights.seLinuxOptions, level },
  };
}

/** On the member's node, or else on one where it could run, and preferably without another helper. */
function placementOf({ nodeName, nodeSelector, tolerations, affinity }: PodSpec): object {
  if (nodeName !== undefined) return { nodeName, tolerations: [{ operator: "Exists" }] };
  const podAffinityTerm = { labelSelector: { matchLabels: labels }, topologyKey: "kubernetes.io/hostname" };
  const podAntiAffinity = { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm }] };
  return { nodeSelector, tolerations, affinity: { nodeAffinity: affinity?.nodeAffinity, podAntiAffinity } };
}

/** The member's image may name a user that its pod does not. @param given UID:GID */
function userOf({ pod, container }: MemberPod, given: string | undefined): SecurityContext {
  const ran = statusOf(pod, container)?.user?.linux;
  const [runAsUser, runAsGroup] = given?.split(":").map(Number) ?? [ran?.uid, ran?.gid];
  return runAsUser === undefined || runAsGroup === undefined ? {} : { runAsUser, runAsGroup };
}
