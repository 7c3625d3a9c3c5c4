/** A member as a static pod under kubelet. kubeadm writes its manifest, and quorate moves it. */
import { posix } from "node:path";
import { adviceWord } from "../../../../base/errors/advice.ts";
import type { MemberSpec } from "../../../../cluster-file/spec.ts";
import type { Supervisor } from "../supervisor.ts";
import { controls } from "./controls.ts";
import { stoppedManifest } from "./manifests.ts";
import { factsIn, observationScripts } from "./observe.ts";

function stop({ paths: { unit } }: MemberSpec): string {
  const folder = adviceWord(posix.dirname(stoppedManifest(unit)));
  return `mkdir -p ${folder} && mv ${adviceWord(unit)} ${folder}`;
}

export const staticPod: Supervisor = {
  switchesUser: true,
  startsAtBoot: false,
  knowsReadiness: false,
  restartSeconds: 30,
  render: () => ({ mode: "0600", text: "" }),
  unmetNeeds: ({ name }, { root }) =>
    root ? [] : [{ code: "E_NOT_ROOT", message: `commands on ${name} do not run as root` }],
  // A pod that kubelet is just starting or ending may not have been seen as the member's.
  contains: (_member, controlGroup) => /kubepods.*pod[0-9a-f]{32}/.test(controlGroup),
  loadedSettings: () => undefined,
  observationScripts,
  factsIn,
  logSource: () => ({ kind: "pod" }),
  controls,
  advice: { show: ({ paths }) => `cat ${adviceWord(paths.unit)}`, stop, keepStopped: stop },
};
