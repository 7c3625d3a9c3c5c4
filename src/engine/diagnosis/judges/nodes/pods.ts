/** Faults of manifests, of kubelet and of the pods beside etcd. */
import { posix } from "node:path";
import { byHand, command, joined, namesText, onlyIf, quorate } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Judge } from "../../finding.ts";
import { isServing } from "../ending/runs.ts";
import { absence, installedOf, isLed, judgeBySight, lacksData, namesIn } from "../of-observed.ts";
import { isReset, nodesIn, ofNode, removalOf, stoppedPods, type OnNode } from "./nodes.ts";
import { moveOneAtATime } from "../../../observe/static-pod.ts";

/** Someone else has moved it, so quorate does not know where it is. */
const manifestMissing = judgeBySight({
  ...ofNode,
  id: "manifest-missing",
  cause: "the node has the member's data, and no manifest for it",
  remedy: "put the manifest back",
  leadsTo: absence,
  sight: (evidence) =>
    nodesIn(evidence)
      .filter((one) => one.node.manifest === "absent" && !isReset(one))
      .map((one) => ({
        members: [one.name],
        what: `there is no ${one.unit} on ${one.name}`,
        evidence: [],
        remedies: [byHand`put it back`, onlyIf("the node is to be reset instead", removalOf(evidence, one))],
      })),
});

const manifestInvalid = judgeBySight({
  ...ofNode,
  id: "manifest-invalid",
  texts: ["Could not process manifest file", "couldn't parse as pod"],
  cause: "kubelet cannot parse the member's manifest, so it has stopped the pod",
  remedy: "correct the file; kubelet then starts the pod",
  leadsTo: absence,
  restoreIsUseless: true,
  sight: (evidence) =>
    evidence.members.flatMap((member) => {
      const { name } = member;
      const faults = isServing(member) ? [] : [...ownComplaint(member), ...kubeletsComplaint(evidence, member)];
      const [first] = faults;
      if (first === undefined) return [];
      const place = first.line === undefined ? first.file : `${first.file}, line ${first.line}`;
      return {
        members: [name],
        what: `kubelet cannot parse the manifest of ${name}: ${place}`,
        evidence: faults.map(({ sign }) => sign),
        remedies: [byHand`on ${name}, correct ${place}, or the lines just before; kubelet then starts the pod`],
      };
    }),
});

interface Complaint {
  readonly file: string;
  readonly line: number | string | undefined;
  readonly sign: string;
}

function ownComplaint(member: MemberEvidence): Complaint[] {
  const { manifest, syntaxError } = installedOf(member)?.node ?? {};
  const file = member.service?.unit;
  if (manifest !== "placed" || syntaxError === undefined || file === undefined) return [];
  return [{ file, line: syntaxError.line, sign: `${file} on ${member.name}: ${syntaxError.message}` }];
}

/** kubelet reads its directory every 20 seconds, and complains each time. */
const recentMs = 60_000;

function kubeletsComplaint({ at }: ClusterEvidence, { name, host, service }: MemberEvidence): Complaint[] {
  if (host?.state !== "reached" || host.process.state === "running") return [];
  const since = at + (host.clockSkewMs ?? 0) - recentMs;
  const complaints = (host.supervisor?.log ?? []).flatMap((line) => {
    const [, file, error] = /(?<=[\s"])(\/[^\s"]+): couldn't parse as pod\((.*)\), please check/.exec(line.text) ?? [];
    if (file === undefined || error === undefined || (line.at ?? since) < since) return [];
    const isOwn = service?.unit === undefined ? /\/etcd\.ya?ml$/.test(file) : file === service.unit;
    return isOwn ? { file, line: /\bline (\d+):/.exec(error)?.[1], sign: `kubelet on ${name}: ${error}` } : [];
  });
  return complaints.slice(-1);
}

/** quorate has stopped these pods, and they stay stopped beyond a reboot. */
const manifestStopped = judgeBySight({
  ...ofNode,
  id: "manifest-stopped",
  cause: "quorate has moved manifests to `manifests.stopped`",
  remedy: "`quorate up` puts them back",
  leadsTo: absence,
  restoreIsUseless: true,
  sight(evidence) {
    const affected = evidence.members.filter((member) => stoppedPods(member).length > 0);
    if (affected.length === 0) return [];
    const members = namesIn(affected);
    return [
      {
        members,
        what: `manifests of ${namesText(members)} lie in manifests.stopped, where kubelet does not read them`,
        evidence: affected.map((member) => `node ${member.name}: ${stoppedPods(member).join(", ")}`),
        remedies: [{ kind: "start", members }, joined(", ", byHand`which puts them back`)],
      },
    ];
  },
});

/** Pods outlive kubelet, so the member may still serve. */
const kubeletStopped = judgeBySight({
  ...ofNode,
  id: "kubelet-stopped",
  cause: "kubelet does not run, so a pod that exits is not restarted",
  remedy: "start kubelet",
  leadsTo: absence,
  restoreIsUseless: true,
  sight: (evidence) =>
    nodesIn(evidence)
      .filter(({ node }) => !node.hasKubelet && node.manifest !== "absent")
      .map((one) => ({
        members: [one.name],
        what: `kubelet does not run on ${one.name}, so a pod that exits is not restarted`,
        evidence: [],
        remedies: [
          ...(one.node.manifest === "placed" && lacksData(one) ? [keepStopped(one)] : []),
          byHand`run ${command("systemctl", "start", "kubelet")} there`,
          joined("; ", byHand`${command("journalctl", "-u", "kubelet")} shows why it exited`),
        ],
      })),
});

function keepStopped({ unit }: OnNode): Remedy {
  const directory = `${posix.dirname(unit)}.stopped`;
  const create = command("mkdir", "-p", directory);
  return byHand`without its data, etcd could bootstrap an empty cluster, so first run ${create} and ${command("mv", unit, directory)}`;
}

const secondManifest = judgeBySight({
  ...ofNode,
  id: "second-manifest",
  cause: "a copy in kubelet's directory, such as `etcd.yaml.bak`, describes a pod a second time",
  remedy: "move the copy out of that directory",
  restoreIsUseless: true,
  sight: (evidence) =>
    nodesIn(evidence).flatMap(({ name, node }) =>
      node.copies.map((copy) => ({
        members: [name],
        what: `${copy} on ${name} describes a pod a second time, and kubelet may run either`,
        evidence: [],
        remedies: [byHand`run ${command("mv", copy, "/root/")} there; ${moveOneAtATime}`],
      })),
    ),
});

const dataInContainer = judgeBySight({
  ...ofNode,
  id: "data-in-container",
  cause: "the manifest's `--data-dir` is on no volume of the node, so the data is lost with the container",
  remedy: "take a backup; then correct the flag or the volume",
  leadsTo: ["data-replaced"],
  restoreIsUseless: true,
  sight: (evidence) =>
    nodesIn(evidence)
      .filter(({ node }) => node.dataInContainer !== undefined)
      .map(({ name, node, unit }) => ({
        members: [name],
        what: `${name} keeps its data inside its container, and loses it at the next restart`,
        evidence: [`${unit} on ${name}: no hostPath volume has ${node.dataInContainer}`],
        // Any change of the manifest ends the container.
        remedies: [
          byHand`save the data with ${quorate("backup")} first; then, in ${unit}, make --data-dir the mountPath of its hostPath volume`,
        ],
      })),
});

/** Each API server uses only the member on its node, so it is a fault of its own only while that member has a leader. */
const apiServerNotReady = judgeBySight({
  ...ofNode,
  id: "api-server-not-ready",
  cause: "the member serves, and the API server on its node is not ready",
  remedy: "read the API server's log",
  sight: (evidence) =>
    nodesIn(evidence)
      .filter((one) => isLed(one) && stoppedPods(one).length === 0)
      .filter(({ node }) => node.controlPlane.length > 0 && node.apiServerFault !== undefined)
      .map((one) => ({
        members: [one.name],
        what: `the API server of ${one.name} is not ready, although its member serves`,
        evidence: [`API server of ${one.name}: ${one.node.apiServerFault}`],
        remedies: [toApiServer(one)],
      })),
});

const toApiServer = ({ node, unit }: OnNode): Remedy =>
  node.controlPlane.some(({ program, manifest }) => program === "kube-apiserver" && manifest === "placed")
    ? byHand`after a failure, kubelet may wait five minutes before it starts it; if it stays so, read its log in /var/log/pods/kube-system_kube-apiserver-* there`
    : byHand`put kube-apiserver.yaml back into ${posix.dirname(unit)} there`;

export const podJudges: readonly Judge[] = [
  manifestMissing,
  manifestInvalid,
  manifestStopped,
  kubeletStopped,
  secondManifest,
  dataInContainer,
  apiServerNotReady,
];
