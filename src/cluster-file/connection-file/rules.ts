/** The rules for a connection file. Its files are checked when they are used, so that reading backups needs none. */
import { defaultName, endpointForms, endpointIn, mostEndpoints, shownEndpoint } from "../connection-to.ts";
import type { FileContext } from "../file-context.ts";
import { healLimits } from "../heal.ts";
import { isMetricsUrl, metricsUrlForms } from "../metrics-urls.ts";
import type { Problem, YamlPath } from "../problem.ts";
import { parseDuration } from "../quantities.ts";
import { backup } from "../rules/backup.ts";
import { clusterName } from "../rules/names.ts";
import { release } from "../rules/release.ts";
import { endpointTexts, sectionsOf } from "./resolve.ts";
import { timeoutFields, type ConnectionFile } from "./shape.ts";

export function judgeConnectionFile(file: ConnectionFile, context: FileContext): Problem[] {
  const sections = sectionsOf(file, context);
  const spec = { ...sections, stateDir: sections.records, members: [] };
  return [
    clusterName(file.name ?? defaultName),
    ...place(file),
    lacking(file, "context", "kube"),
    lacking(file, "kubeconfig", "kube"),
    metricsUrls(file),
    lacking(file, "cert", "key"),
    lacking(file, "key", "cert"),
    passwordInUser(file) ?? lacking(file, "user", "password-file"),
    lacking(file, "password-file", "user"),
    ...timeouts(file),
    ...healLimits(file.heal),
    ...backup({ file, spec, context }),
    rehearsalsOfEndpoints(file),
    ...release({ file, spec }),
  ].filter((problem) => problem !== undefined);
}

function place(file: ConnectionFile): Problem[] {
  const [first, second] = (["endpoints", "kube", "container"] as const).filter((field) => file[field] !== undefined);
  if (second !== undefined) {
    const message = `\`${first}\` and \`${second}\` exclude each other: each names a cluster`;
    return [{ code: "E_SPEC", path: [second], atKey: true, message, next: "remove one of them" }];
  }
  if (file.container?.length === 0)
    return [{ code: "E_SPEC", path: ["container"], message: "no container is listed", expected: "NAME or HOST/NAME" }];
  return first === "endpoints" ? endpoints(file) : [];
}

function endpoints(file: ConnectionFile): Problem[] {
  const entries = endpointTexts(file);
  if (entries.length === 0 || entries.length > mostEndpoints) {
    const message = `${entries.length} endpoints are listed`;
    return [{ code: "E_SPEC", path: ["endpoints"], message, expected: `1 to ${mostEndpoints}` }];
  }
  const names = entries.map(({ text }) => endpointIn(text)?.name);
  return entries.flatMap(({ text, index }, position): Problem[] => {
    const path: YamlPath = ["endpoints", index];
    const name = names[position];
    if (name === undefined) {
      const found = shownEndpoint(text);
      return [{ code: "E_SPEC_URL", path, message: "this is not a host with a port", found, expected: endpointForms }];
    }
    if (names.indexOf(name) === position) return [];
    return [{ code: "E_SPEC_DUPLICATE", path, message: `the endpoint ${name} is listed twice`, next: "remove one" }];
  });
}

function rehearsalsOfEndpoints({ endpoints: listed, backup: written }: ConnectionFile): Problem | undefined {
  if (listed === undefined || written?.["rehearse-every"] === undefined) return undefined;
  const message = "a rehearsal needs the members' hosts or containers, not only endpoints";
  const next = "remove it, or name the members with `kube` or `container`";
  return { code: "E_SPEC", path: ["backup", "rehearse-every"], atKey: true, message, next };
}

function metricsUrls(file: ConnectionFile): Problem | undefined {
  if (file["listen-metrics-urls"]?.split(",").every(isMetricsUrl) !== false) return undefined;
  const message = "this is not a list of URLs with ports";
  return { code: "E_SPEC_URL", path: ["listen-metrics-urls"], message, expected: metricsUrlForms };
}

function lacking(file: ConnectionFile, field: keyof ConnectionFile, needed: keyof ConnectionFile): Problem | undefined {
  if (file[field] === undefined || file[needed] !== undefined) return undefined;
  const message = `\`${field}\` needs \`${needed}\``;
  return { code: "E_SPEC_MISSING", path: [field], message, next: `add \`${needed}: …\`` };
}

function passwordInUser(file: ConnectionFile): Problem | undefined {
  if (file["password-file"] !== undefined || file.user?.includes(":") !== true) return undefined;
  const next = "write only the name here, and the password in a file that `password-file` names";
  return { code: "E_SPEC", path: ["user"], message: "this file must not contain a password", next };
}

function timeouts(file: ConnectionFile): Problem[] {
  return Object.values(timeoutFields).flatMap((field): Problem[] => {
    const milliseconds = parseDuration(file[field] ?? "");
    if (milliseconds === undefined || (milliseconds >= 1 && milliseconds <= 86_400_000)) return [];
    return [{ code: "E_SPEC", path: [field], message: "this time is out of range", expected: "1ms to 1d" }];
  });
}
