/** URLs that etcd binds: IP addresses only, with the scheme that `tls` requires. */
import { parseAddress } from "../address.ts";
import { quoted, type Problem, type YamlPath } from "../problem.ts";
import { splitUrl } from "../resolve/endpoint.ts";
import type { Candidate } from "../resolve/resolve.ts";

export function listenUrls(candidate: Candidate): Problem[] {
  const { spec, entries } = candidate;
  const scheme = spec.tls === undefined ? "http" : "https";
  const endpoints = entries.flatMap((entry, index) =>
    (["client", "peer"] as const).flatMap((kind) => {
      const port = spec.members[index]?.[kind].port ?? 0;
      const listen = entry[kind]?.listen;
      const path = [...entry.at, kind, "listen"];
      if (listen?.length === 0) return [wrong("[]", path, "no listen address given")];
      return (listen ?? []).flatMap((written, position) => judge(written, [...path, position], scheme, port));
    }),
  );
  return [...endpoints, ...metricsUrls(candidate)];
}

/** A metrics listener has its own port, and may use plaintext in a cluster with TLS. */
function metricsUrls({ spec, file, entries }: Candidate): Problem[] {
  const lists = [{ at: [], metrics: file.metrics }, ...entries];
  return lists.flatMap(({ at, metrics = [] }) =>
    metrics.flatMap((written, position) => {
      const path = [...at, "metrics", position];
      const { scheme, port = 0 } = splitUrl(written) ?? {};
      if (port === 0)
        return [wrong(written, path, "is not a URL with a port", "write for example http://127.0.0.1:2381")];
      return judge(written, path, spec.tls === undefined || scheme === "http" ? "http" : "https", port);
    }),
  );
}

function judge(written: string, path: YamlPath, scheme: "http" | "https", port: number): Problem[] {
  const problem = (why: string, next?: string): Problem[] => [wrong(written, path, why, next)];
  const url = written.includes("://") ? splitUrl(written) : { scheme, host: written, port, rest: "" };
  if (url === undefined) return problem("is not a URL");
  if (url.scheme === "unix" || url.scheme === "unixs")
    return problem("is a socket; members are reached over the network");
  if (url.scheme !== scheme) {
    const why =
      scheme === "https"
        ? `is plain ${url.scheme}: etcd would ignore the certificates there`
        : "asks for TLS, which `tls: off` turns off";
    return problem(
      why,
      `write ${written.replace(/^[^:]*/, scheme)}${scheme === "https" ? ", or `tls: off`" : ", or remove `tls: off`"}`,
    );
  }
  if (url.rest !== "" && url.rest !== "/") return problem("has a path, which etcd does not take");
  if (url.port !== port)
    return problem(`has another port than the endpoint's, ${port}`, `write port ${port}, or set \`port\``);
  const address = parseAddress(url.host);
  if (address.kind === "wrong") return problem(address.why, address.next);
  if (address.kind === "name")
    return problem(
      "has a host name where etcd wants an IP address to bind",
      "write the IP address, or 0.0.0.0 for all of the host's",
    );
  return [];
}

function wrong(written: string, path: YamlPath, why: string, next?: string): Problem {
  const expected = "an IP address, or a URL of scheme, IP address and port";
  return { code: "E_SPEC_URL", path, message: `${quoted(written)} ${why}`, expected, found: quoted(written), next };
}
