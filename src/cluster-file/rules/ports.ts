/** Ports: in range, unprivileged, and no two listeners of one machine on the same port. */
import { isAnyAddress } from "../address.ts";
import type { Problem, YamlPath } from "../problem.ts";
import type { MemberSpec } from "../spec.ts";
import { splitUrl } from "../resolve/endpoint.ts";
import type { Candidate } from "../resolve/resolve.ts";

export function ports(candidate: Candidate): (Problem | undefined)[] {
  const { spec, file, entries } = candidate;
  const range = entries.flatMap((entry, index) => {
    const listeners = (["client", "peer"] as const).flatMap((kind) =>
      inRange(spec.members[index]?.[kind].port, [...entry.at, kind, "port"], 1024),
    );
    const metrics = (entry.metrics ?? []).flatMap((url, position) =>
      metricsRange(url, [...entry.at, "metrics", position]),
    );
    return [...listeners, ...metrics, inRange(numberOf(entry.ssh?.port), [...entry.at, "ssh", "port"], 1)];
  });
  const shared = (file.metrics ?? []).flatMap((url, position) => metricsRange(url, ["metrics", position]));
  const all = [...range, ...shared, inRange(numberOf(file.ssh?.port), ["ssh", "port"], 1)];
  return [...all, ...conflicts(candidate)];
}

/** The rule for listen URLs reports a URL without a port. */
const metricsRange = (url: string, path: YamlPath): Problem | undefined =>
  inRange(hostOf(url).port || undefined, path, 1024);

function inRange(port: number | undefined, path: YamlPath, least: 1 | 1024): Problem | undefined {
  if (port === undefined || (port >= least && port <= 65535)) return undefined;
  const base = { code: "E_SPEC_PORT", path, found: String(port), expected: `a port from ${least} to 65535` } as const;
  if (port < 1 || port > 65535) return { ...base, message: `${port} is not a TCP port` };
  return {
    ...base,
    message: `port ${port} needs root, and etcd does not run as root`,
    next: "choose a port from 1024 up, such as 2379",
  };
}

type Kind = "client" | "peer" | "metrics";
const purposes = { client: "clients", peer: "peers", metrics: "metrics" } as const;

interface Listener {
  readonly member: number;
  readonly kind: Kind;
  readonly host: string;
  readonly port: number;
}

/** Only local members share a machine. Equal client or peer URLs are reported by distinctMembers. */
function conflicts({ spec, entries }: Candidate): Problem[] {
  const urlsOf = (member: MemberSpec, kind: Kind): readonly string[] =>
    kind === "metrics" ? (member.metrics ?? []) : member[kind].listen;
  const listeners = spec.members.flatMap((member, index) =>
    (["client", "peer", "metrics"] as const).flatMap((kind) =>
      urlsOf(member, kind).map((url): Listener => ({ member: index, kind, ...hostOf(url) })),
    ),
  );
  const problems = new Map<string, Problem>();
  listeners.forEach((one, index) => {
    for (const other of listeners.slice(index + 1)) {
      const [first, second] = [spec.members[one.member], spec.members[other.member]];
      if (one.port !== other.port || one.port === 0 || first === undefined || second === undefined) continue;
      if (first !== second && first.host.kind !== "local") continue;
      if (first === second && one.kind === other.kind) continue;
      if (one.host !== other.host && !isAnyAddress(one.host) && !isAnyAddress(other.host)) continue;
      if (one.kind === other.kind && one.kind !== "metrics" && first[one.kind].url === second[one.kind].url) continue;
      const message =
        first === second
          ? `${first.name} uses port ${one.port} for ${purposes[one.kind]} and for ${purposes[other.kind]}`
          : `${first.name} (${one.kind}) and ${second.name} (${other.kind}) both listen on port ${one.port}`;
      const { at = [], metrics } = entries[other.member] ?? {};
      const own = other.kind === "metrics" ? ["metrics"] : [other.kind, "port"];
      problems.set(message, {
        code: "E_SPEC_PORT",
        path: other.kind === "metrics" && metrics === undefined ? own : [...at, ...own],
        message,
        found: String(one.port),
        expected: "a port of its own for every listener",
        next: "choose another port for one of them",
      });
    }
  });
  return [...problems.values()];
}

/** Port 0, which conflicts with nothing, when this is not a URL: the rule for listen URLs reports that. */
function hostOf(url: string): { host: string; port: number } {
  const { host, port, rest } = splitUrl(url) ?? { host: url, port: 0, rest: "" };
  return { host, port: rest === "" || rest === "/" ? port : 0 };
}

const numberOf = (text: string | undefined): number | undefined => (text === undefined ? undefined : Number(text));
