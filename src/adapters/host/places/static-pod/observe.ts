/** Observes a member's static pod, and the control plane beside it. Pure; accepts any output. */
import { firstYamlIn } from "../../../../base/files/yaml.ts";
import { markerPath, type HostQuestion, type ServiceFact } from "../../host.ts";
import type { ApiServerFact, ControlPlaneFact, NodeFact } from "../../node.ts";
import { staticPodsScript } from "../../observe/observe-claims.ts";
import { logTailIn, processArguments, processIn } from "../../observe/observe-process.ts";
import { fieldsOf, type Sections } from "../../observe/observe-sections.ts";
import { quotePath } from "../../quote.ts";
import type { ScriptCall } from "../controls.ts";
import { dataAgeIn, ownersConfig } from "../in-place.ts";
import { effectsOfProbe, type LivenessProbe } from "../liveness-probe.ts";
import type { SupervisorFacts } from "../supervisor.ts";
import { controlPlaneArguments, stoppedManifest } from "./manifests.ts";

const folder = "host/places/static-pod";

export function observationScripts(question: HostQuestion): ScriptCall[] {
  const { service, state, streams = false } = question;
  const paths = [service.unitPath, stoppedManifest(service.unitPath), markerPath(state)].map(quotePath);
  return [
    { file: `${folder}/observe.sh`, args: [...paths, ...processArguments(question), Number(streams)] },
    { file: `${folder}/observe-control-plane.sh`, args: controlPlaneArguments(service.unitPath) },
    staticPodsScript,
  ];
}

export function factsIn(sections: Sections, { service, texts: paths }: HostQuestion): SupervisorFacts {
  const pod = fieldsOf(sections.lines("pod"), " ");
  const stopped = sections.text("stopped-manifest");
  const manifest = pod["placed"] !== undefined ? "placed" : stopped === undefined ? "absent" : "stopped";
  const state = stateOf(pod["state"]);
  const node: NodeFact = {
    manifest,
    hasKubelet: pod["kubelet"] === "yes",
    ...dataAgeIn(pod),
    controlPlane: controlPlaneIn(sections),
    manifestCopies: sections.lines("manifest-copies"),
    apiServer: apiServerIn(sections),
  };
  // The manifest says how the member runs, wherever it lies.
  const texts = { ...sections.perPath("text", paths), ...(stopped !== undefined && { [service.unitPath]: stopped }) };
  return {
    service: {
      installed: manifest !== "absent",
      enabled: manifest !== "absent",
      needsReload: false,
      state,
      invocation: pod["placed"],
      ...processIn(sections),
      config: state === "running" || state === "starting" ? ownersConfig : undefined,
      restarts: Number.parseInt(pod["restarts"] ?? "0", 10) || 0,
      logTail: logTailIn(sections),
    },
    ...(sections.has("streams") && { streamLog: sections.lines("streams") }),
    texts,
    node,
    // The control plane beside it is stopped by a step of the plan.
    stopEffects: effectsOfProbe(probeIn(texts[service.unitPath] ?? "")),
  };
}

interface Manifest {
  readonly spec?: {
    readonly containers?: ({ readonly name?: string; readonly livenessProbe?: LivenessProbe } | null)[];
  };
}

function probeIn(manifest: string): LivenessProbe | undefined {
  const containers = (firstYamlIn(manifest) as Manifest | null | undefined)?.spec?.containers;
  if (!Array.isArray(containers)) return undefined;
  return (containers.find((one) => one?.name === "etcd") ?? containers[0])?.livenessProbe;
}

const stateOf = (word: string | undefined): ServiceFact["state"] =>
  word === "running" || word === "starting" || word === "failed" ? word : "stopped";

export function controlPlaneIn(sections: Sections): ControlPlaneFact[] {
  return sections.lines("control-plane").flatMap((line): ControlPlaneFact[] => {
    const [program = "", place, pid = ""] = line.split(" ");
    const manifest = place === "placed" || place === "stopped" ? place : "absent";
    return manifest === "absent" && pid === "" ? [] : [{ program, manifest, runs: pid !== "" }];
  });
}

export function apiServerIn(sections: Sections): ApiServerFact {
  if (!sections.has("readyz")) return { ready: "unknown", why: "the node has neither curl nor openssl to ask it" };
  if (sections.has("api-server-log")) {
    const last = sections.lines("api-server-log").at(-1)?.slice(0, 500);
    return { ready: "no", why: last === undefined ? "it does not run" : `it does not run; its log ends with: ${last}` };
  }
  const lines = sections.lines("readyz").map((line) => line.trim());
  const status = /^HTTP\/\S+ (\d{3})/.exec(lines[0] ?? "")?.[1];
  if (status === "200") return { ready: "yes" };
  if (status === undefined) return { ready: "no", why: "it runs, and does not answer /readyz" };
  // While it starts, it answers 403 until it has read its roles.
  if (status === "401") return { ready: "unknown", why: "it refuses /readyz without credentials" };
  const failed = lines.flatMap((line) => /^\[-\](\S+)/.exec(line)?.[1] ?? []).slice(0, 5);
  return { ready: "no", why: `/readyz answers ${status}${failed.length > 0 ? `, for ${failed.join(", ")}` : ""}` };
}
