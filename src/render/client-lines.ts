/** What `quorate status` says about the listed and the exported clients. */
import type { ClientsStatus } from "../engine/plan/clients/client-problems.ts";
import { problemLines, type TextLayout } from "./error-text.ts";
import { wrap, hanging } from "./wrap.ts";
import { padded, widthOf } from "./width.ts";
import type { ClientHost } from "../engine/plan/clients/client-host.ts";

export function clientLines(clients: ClientsStatus | undefined, layout: TextLayout): string[] {
  if (clients === undefined) return [];
  const blocks = clients.problems.map((problem) => problemLines(problem, layout));
  if (clients.hosts !== undefined) blocks.unshift(hostLines(clients.hosts, layout));
  if (clients.unknown.length > 0) {
    const text = `The endpoints of ${clients.unknown.join(", ")} are unknown, since no export of them is recorded. A new export records them.`;
    blocks.push(wrap(text, layout.width));
  }
  return blocks.flatMap((block) => ["", ...block]);
}

function hostLines(hosts: readonly ClientHost[], { width, style }: TextLayout): string[] {
  const rows = hosts.map(({ name, state, notAfter, endpoints }) => [
    name,
    (state === "ready" || state === "running" ? style.green : style.yellow)(state.replace("-", " ")),
    notAfter?.slice(0, 10) ?? "-",
    endpoints?.map(shortEndpoint).join(" ") ?? "unknown",
  ]);
  const titles = ["CLIENT", "STATE", "EXPIRES", "ENDPOINTS"].map((title) => style.dim(title));
  const all = [titles, ...rows];
  const widths = [0, 1, 2].map((column) => Math.max(...all.map((row) => widthOf(row[column] ?? ""))) + 2);
  const labelOf = (row: readonly string[]): string => widths.map((room, at) => padded(row[at] ?? "", room)).join("");
  const causes = hosts.filter(({ state }) => state === "not-ready");
  return [
    ...all.flatMap((row) => hanging(labelOf(row), row[3] ?? "", width)),
    ...causes.flatMap(({ name, why }) => wrap(`${name} is not ready: ${why}`, width)),
  ];
}

const shortEndpoint = (url: string): string => url.replace(/^https:\/\/(.*?)(:2379)?$/, "$1");
