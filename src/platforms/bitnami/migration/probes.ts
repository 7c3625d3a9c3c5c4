/** Probes and hooks for an image without a shell. Pure. */
import { compareVersions, lineOf } from "../../../base/versions/versions.ts";
import { isAnyAddress } from "../../../cluster-file/any-address.ts";
import { isRemovingHook, onlySleeps } from "../stop-hook.ts";
import type { Handler, Remarks, Template, TemplateContainer } from "./manifests.ts";
import type { Variables } from "./variables.ts";

const probeNames = ["livenessProbe", "readinessProbe", "startupProbe"] as const;
type Probes = Pick<TemplateContainer, (typeof probeNames)[number]>;

const usualMetricsPort = 2381;

/** The first patches with /livez and /readyz. */
const firstWithLivez: Readonly<Record<string, string>> = { "3.4": "3.4.29", "3.5": "3.5.11" };

export interface ProbesRequest {
  readonly template: Template;
  readonly container: TemplateContainer;
  readonly variables: Variables;
  readonly version: string;
}

/** A probe that runs a program becomes a request, with the same times. The others stay. */
export function translateProbes(request: ProbesRequest, { notes }: Remarks): Probes {
  const { container, version } = request;
  const names = probeNames.filter((name) => container[name]?.exec !== undefined);
  if (names.length === 0) return {};
  const { port, scheme } = listenerForKubelet(request, notes);
  const hasLivez = compareVersions(version, firstWithLivez[lineOf(version)] ?? "3.4.0") >= 0;
  const ready: Handler = { httpGet: { path: hasLivez ? "/readyz" : "/health", port, scheme } };
  // /health fails without a quorum, which a restart does not bring back.
  const alive: Handler = hasLivez ? { httpGet: { path: "/livez", port, scheme } } : { tcpSocket: { port } };
  const probes: Record<string, Handler> = {};
  for (const name of names) {
    const { exec, ...times } = container[name] ?? {};
    if (exec?.command?.join(" ") !== "/opt/bitnami/scripts/etcd/healthcheck.sh")
      notes.push(`The ${name} runs a command that is not the chart's. etcd's own check replaces it.`);
    probes[name] = { ...times, ...(name === "readinessProbe" ? ready : alive) };
  }
  return probes;
}

interface Listener {
  readonly port: number;
  readonly scheme: "HTTP" | "HTTPS";
}

const hostOf = (url: string): string => new URL(url).hostname.replace(/^\[|\]$/g, "");
const portOf = (url: string): number => Number(new URL(url).port) || (url.startsWith("https:") ? 443 : 80);

/** kubelet has no client certificate, and dials the pod's address. */
function listenerForKubelet({ template, variables }: ProbesRequest, notes: string[]): Listener {
  const { settings } = variables;
  const urlsOf = (flag: string): string[] => (settings[flag] ?? "").split(",").filter((url) => /^https?:/.test(url));
  const needsCertificate = settings["trusted-ca-file"] !== undefined || settings["client-cert-auth"] === "true";
  const metrics = urlsOf("listen-metrics-urls");
  const urls = [...metrics, ...urlsOf("listen-client-urls")].filter((url) => URL.canParse(url));
  const open = urls.find((url) => isAnyAddress(hostOf(url)) && (url.startsWith("http:") || !needsCertificate));
  if (open !== undefined) return { port: portOf(open), scheme: open.startsWith("https:") ? "HTTPS" : "HTTP" };
  const declared = template.spec.containers.flatMap(({ ports = [] }) => ports.map((one) => one.containerPort));
  const taken = [...declared, ...urls.map(portOf)];
  let port = usualMetricsPort;
  while (taken.includes(port)) port += 1;
  variables.setFlag("listen-metrics-urls", [...metrics, `http://0.0.0.0:${port}`].join(","));
  notes.push(
    `For kubelet's probes, port ${port} of each pod serves health and metrics without TLS. It serves no keys.`,
  );
  return { port, scheme: "HTTP" };
}

/** @returns the hooks that need no program in the image */
export function translateHooks({ lifecycle }: TemplateContainer, remarks: Remarks): TemplateContainer["lifecycle"] {
  const kept: Record<string, Handler> = {};
  for (const name of ["postStart", "preStop"] as const) {
    const hook = lifecycle?.[name];
    const command = hook?.exec?.command ?? [];
    if (hook === undefined || (name === "preStop" && isRemovingHook(command))) continue;
    if (hook.sleep !== undefined) kept[name] = hook;
    else if (onlySleeps(command)) remarks.notes.push(`The ${name} hook only sleeps, with a program. It is dropped.`);
    else
      remarks.obstacles.push({
        message: `the ${name} hook is not the chart's, so what it does is unknown`,
        next: "remove it from the chart's value lifecycleHooks",
      });
  }
  return Object.keys(kept).length === 0 ? undefined : kept;
}
