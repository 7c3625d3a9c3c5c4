/** Reads what the observing scripts print about a client. Pure; accepts any output. */
import { isApiServer, type ListedClient } from "../../../cluster-file/clients/listed-client.ts";
import type { ApiServerFact } from "../node.ts";
import { Sections, fieldsOf, type Section } from "../observe/observe-sections.ts";
import { apiServerIn, controlPlaneIn } from "../places/static-pod/observe.ts";
import type {
  ClientFile,
  ClientProcess,
  ClientUnit,
  EndpointAnswer,
  HostAddresses,
  HostText,
  RunningClient,
  UnitRequirement,
} from "./actions.ts";

export const clientProcessIn = (sections: Sections, client: ListedClient): ClientProcess =>
  client.unit === undefined ? podIn(sections) : unitIn(sections, client);

const absenceIn = (sections: Sections): Pick<ClientProcess, "state" | "runsElsewhere"> => ({
  state: "absent",
  runsElsewhere: sections.lines("namesakes").length > 0,
});

function podIn(sections: Sections): ClientProcess {
  const common = {
    running: runningIn(sections),
    readiness: apiServerIn(sections),
    hasFailed: false,
    start: sections.lines("start")[0],
    // kubelet names a container's log by the number of its restarts.
    restarts: Number(/(\d+)\.log$/.exec(sections.lines("start")[0] ?? "")?.[1]) || 0,
  };
  const [found] = sections.all("manifest");
  if (found === undefined) return { ...common, ...absenceIn(sections) };
  const [mode = "", owner = "", group = "", ...path] = found.words;
  const manifest = { path: path.join(" "), mode: mode.padStart(4, "0"), owner, group, text: found.body.toString() };
  const pod = { manifest, copies: sections.lines("manifest-copies"), hasStackedEtcd: sections.has("stacked") };
  const pods = controlPlaneIn(sections);
  if (pods.every((one) => one.manifest !== "stopped")) return { ...common, pod, state: "started" };
  const isPaused = pods.every((one) => one.manifest === "stopped" && !one.runs);
  return { ...common, pod, state: isPaused ? "paused" : "partly-paused" };
}

function unitIn(sections: Sections, client: ListedClient): ClientProcess {
  const fields = fieldsOf(sections.lines("unit"), "=");
  const { LoadState: loaded, ActiveState: active = "", SubState: detail = "", Job: job = "" } = fields;
  const running = runningIn(sections);
  const last = sections.lines("log").at(-1)?.slice(0, 500);
  const why = `its unit is ${active} (${detail})${last === undefined ? "" : `; its log ends with: ${last}`}`;
  const ofActive: ApiServerFact = isApiServer(client) ? apiServerIn(sections) : { ready: "yes" };
  const readiness: ApiServerFact = active === "active" && job === "" ? ofActive : { ready: "no", why };
  const common = {
    running,
    readiness,
    start: fields["InvocationID"] || undefined,
    restarts: Number(fields["NRestarts"]) || 0,
    hasFailed: active === "failed" && job === "",
  };
  if (loaded !== "loaded") return { ...common, ...absenceIn(sections) };
  const unit: ClientUnit = {
    files: textsIn(sections, "unit-file"),
    environmentTexts: textsIn(sections, "environment-file"),
    systemd: Number(/\d+/.exec(fields["Version"] ?? "")?.[0]) || undefined,
    needsReload: fields["NeedDaemonReload"] === "yes",
    user: fields["User"] || "root",
    closedDirectory: sections.all("closed")[0]?.words.join(" "),
    dependents: sections.lines("dependents").toSorted(),
    requirements: sections.all("requirement").flatMap(requirementsIn),
    awaitsRestart: detail.startsWith("auto-restart") && job === "",
  };
  const isDown = (active === "inactive" || active === "failed") && job === "";
  if (sections.has("paused")) return { ...common, unit, state: isDown ? "paused" : "partly-paused" };
  return { ...common, unit, state: isDown && active === "inactive" ? "stopped" : "started" };
}

const textsIn = (sections: Sections, key: string): HostText[] =>
  sections.all(key).map(({ words, body }) => ({ path: words.join(" "), text: body.toString() }));

const directives: readonly UnitRequirement["directive"][] = ["Requires", "Requisite", "BindsTo", "PartOf"];

function requirementsIn({ words, body }: Section): UnitRequirement[] {
  const [needed = "", written, of = ""] = words;
  const directive = directives.find((one) => one === written);
  if (directive === undefined) return [];
  const setting = { unit: needed.replace(/\.service$/, ""), directive, of };
  const sources = [...body.toString().matchAll(/^(file|link) (.+)$/gm)];
  if (sources.length === 0) return [{ ...setting, source: undefined }];
  return sources.map(([, kind, path = ""]) => ({ ...setting, source: { path, isLink: kind === "link" } }));
}

function runningIn(sections: Sections): RunningClient | undefined {
  const [process] = sections.all("process");
  const words = (process?.body.toString() ?? "").split(/[\0\s]+/).filter((word) => word !== "");
  if (process === undefined || words.length === 0) return undefined;
  const [pid = 0, startTicks = 0, uptime = 0, now = 0] = process.words.map((word) => Number.parseFloat(word));
  const ageMs = uptime * 1000 - startTicks * 10;
  return { pid, ageMs, startedAt: now * 1000 - ageMs, words, variables: fieldsOf(sections.lines("variables"), "=") };
}

export function clientFilesIn(sections: Sections, paths: readonly string[]): Record<string, ClientFile> {
  const certificates = sections.perPath("certificates", paths);
  const files: Record<string, ClientFile> = {};
  for (const [path, line] of Object.entries(sections.perPath("file", paths))) {
    const [owner = "", day = "", time = ""] = line.split(" ");
    files[path] = { owner, modifiedAt: Date.parse(`${day}T${time}Z`), certificates: certificates[path] ?? "" };
  }
  return files;
}

export function addressesIn(text: string, names: readonly string[]): HostAddresses {
  const lines = text.split("\n").map((line) => line.split(" "));
  const after = (key: string): string[] => [
    ...new Set(lines.flatMap(([first, address = ""]) => (first === key && address !== "" ? [address] : []))),
  ];
  return { own: after("own"), byName: Object.fromEntries(names.map((name, index) => [name, after(String(index))])) };
}

export function endpointAnswersIn(text: string, urls: readonly string[]): Record<string, EndpointAnswer> {
  const answers: Record<string, EndpointAnswer> = {};
  for (const [, index, state, memberId] of text.matchAll(/^(\d+) (answers|silent) ?([0-9a-f]+)?$/gm)) {
    const url = urls[Number(index)];
    if (url !== undefined) answers[url] = state === "answers" ? { state, memberId } : { state: "silent" };
  }
  return answers;
}
