/** The pods of a StatefulSet by their DNS names, and kubectl's commands for them. */
import type { Command, Remedy } from "../../base/errors/remedy.ts";
import { qualifiedHelperImage, usualHelperImage } from "../../cluster-file/busybox-image.ts";
import { isInPod, peerHostOf } from "../signs.ts";
import type { Site, SiteMember } from "../site.ts";
import { joinedWord, known, line, say, textOf, type Word } from "../words.ts";

export interface Pod {
  readonly name: string;
  readonly set: string;
  readonly namespace: string | undefined;
}

/** SET-ORDINAL.SERVICE, and then perhaps .NAMESPACE, .svc and the cluster's domain. */
const podHost = /^(([a-z\d][a-z\d-]*)-(?:0|[1-9]\d*))\.[a-z\d][a-z\d-]*(?:\.([a-z\d][a-z\d-]*)(\.svc(?:\..+)?)?)?$/;

/** Without ".svc", such a name could be any host's. */
export function podOf(member: SiteMember, site: Site): Pod | undefined {
  const { isFromRuntime, pod, namespace: own } = member.origin ?? {};
  if (isFromRuntime === true && pod !== undefined) return { name: pod, set: pod.replace(/-\d+$/, ""), namespace: own };
  const [, name, set, namespace, svc] = podHost.exec(peerHostOf(member) ?? "") ?? [];
  if (name === undefined || set === undefined) return undefined;
  if (svc === undefined && !site.members.some(isInPod)) return undefined;
  return { name, set, namespace: namespace ?? namespaceIn(site) };
}

const namespaceIn = ({ members }: Site): string | undefined =>
  members.find(({ origin }) => origin?.namespace)?.origin?.namespace;

/** @returns undefined unless all pods that are known are of one StatefulSet */
export function setIn(site: Site): Pod | undefined {
  const [first, ...rest] = site.members.flatMap((member) => podOf(member, site) ?? []);
  return rest.every(({ set }) => set === first?.set) ? first : undefined;
}

export const podName = (member: SiteMember | undefined, site: Site, blank = "POD"): Word =>
  known(member && podOf(member, site)?.name, blank);

export const setName = (site: Site): Word => joinedWord("statefulset/", known(setIn(site)?.set, "NAME"));

export const namespaceOf = (site: Site): Word => known(setIn(site)?.namespace ?? namespaceIn(site), "NAMESPACE");

export const kubectl = (site: Site, ...args: readonly Word[]): Command =>
  line("kubectl", ...contextOf(site), "-n", namespaceOf(site), ...args);

/** kubectl has the same flags for them as quorate. */
export const contextOf = ({ kubectlWords, quorateWords: words }: Site): readonly string[] =>
  kubectlWords ??
  words.flatMap((word, index) => (["--context", "--kubeconfig"].includes(word) ? words.slice(index, index + 2) : []));

/** A rolling update would also restart members that the quorum needs. */
export function holdPods(site: Site): Remedy {
  const patch = JSON.stringify({ spec: { updateStrategy: { type: "OnDelete", rollingUpdate: null } } });
  const hold = kubectl(site, "patch", setName(site), "-p", patch);
  return {
    ...say`run ${hold}, so that a pod gets changes only when you delete it; undo that once all members serve`,
    isOnce: true,
  };
}

export interface Volume {
  readonly claim: Word;
  readonly mountPath: Word;
}

/** CRI-O needs the image's full name, but an admission policy compares names as text, and may know only the short one. */
export const otherImage: string = `if a policy refuses that image, write ${usualHelperImage} or another allowed BusyBox in its place`;

/** A container that crashes cannot be entered, so another pod on the same node mounts its claim. */
export function onClaim(member: SiteMember, site: Site, volume: Volume, ...args: readonly Word[]): Remedy {
  const name = "etcd-repair";
  const volumeMounts = [{ name: "data", mountPath: textOf(volume.mountPath) }];
  const spec = {
    nodeName: "NODE",
    volumes: [{ name: "data", persistentVolumeClaim: { claimName: textOf(volume.claim) } }],
    containers: [{ name, image: qualifiedHelperImage, command: args.map(textOf), volumeMounts }],
  };
  const overrides = { blank: JSON.stringify({ spec }) };
  const image = `--image=${qualifiedHelperImage}`;
  const run = kubectl(site, "run", name, "--rm", "-i", "--restart=Never", image, "--overrides", overrides);
  return say`run ${run}, with what ${kubectl(site, "describe", "pod", podName(member, site))} shows for the capitals; ${otherImage}`;
}
