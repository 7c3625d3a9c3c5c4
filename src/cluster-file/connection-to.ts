/** Endpoints and a login → Connection. Reads no file and dials nothing. */
import { resolve } from "node:path";
import { QuorateError } from "../base/errors/errors.ts";
import type { Connection, Login, MemberEndpoint } from "./connection.ts";
import { demandMetricsUrls } from "./metrics-urls.ts";

export interface ConnectionRequest extends Login, Pick<Connection, "timeouts" | "everyMember" | "metricsUrls"> {
  /** URLs, or HOST:PORT, which means https:// when the request has a setting for TLS, and http:// otherwise. */
  readonly endpoints: readonly string[];
  /** False: HOST:PORT means https:// also without a certificate file, as with etcdctl's flag. */
  readonly insecureTransport?: boolean | undefined;
  /** The cluster's name in messages and backups. Default: "etcd". */
  readonly name?: string | undefined;
  /** Where relative paths start. Default: the current directory. */
  readonly cwd?: string | undefined;
}

export const defaultName = "etcd";
export const endpointForms = "HOST:PORT, http://HOST:PORT or https://HOST:PORT";

/** Each endpoint gets a connection at once. */
export const mostEndpoints = 100;

/** @throws QuorateError E_USAGE */
export function connectionTo(request: ConnectionRequest): Connection {
  const { endpoints, name = defaultName, timeouts, everyMember, metricsUrls } = request;
  if (!/^\w[\w.-]*$/.test(name))
    throw new QuorateError("E_USAGE", `${JSON.stringify(name)} cannot be the name of a cluster`, {
      next: "use letters, digits, dots and dashes, and begin with a letter or a digit",
    });
  if (endpoints.length === 0)
    throw new QuorateError("E_USAGE", "no endpoint is named", { next: `name at least one, as ${endpointForms}` });
  if (endpoints.length > mostEndpoints)
    throw new QuorateError("E_USAGE", `${endpoints.length} endpoints are named`, {
      next: `name at most ${mostEndpoints}`,
    });
  const login = loginOf(request);
  const members = endpoints.map((text, index) => endpointIn(text, schemeOf(request)) ?? refuse(text, index + 1));
  const repeated = members.find((one, index) => members.findIndex((other) => other.name === one.name) < index);
  if (repeated !== undefined)
    throw new QuorateError("E_USAGE", `the endpoint ${repeated.name} is named twice`, { next: "name it once" });
  demandMetricsUrls(metricsUrls ?? []);
  return { name, members, login, timeouts, everyMember, metricsUrls };
}

/** The flags that select a connection on a command line, without its password. */
export function wordsFor({ members, login = {} }: Connection): string[] {
  const flags = {
    "--endpoints": members.map(({ client }) => client.url).join(","),
    "--cacert": login.ca,
    "--cert": login.cert,
    "--key": login.key,
    "--user": login.user?.name,
  };
  return [
    ...Object.entries(flags).flatMap(([flag, value]) => (value === undefined ? [] : [flag, value])),
    ...(login.insecureSkipTlsVerify === true ? ["--insecure-skip-tls-verify"] : []),
  ];
}

/** etcdctl's rule (client/v3/config.go, newTLSConfig). */
function schemeOf({ ca, cert, serverName, insecureSkipTlsVerify, insecureTransport }: ConnectionRequest): string {
  const hasTls = (ca ?? cert ?? serverName) !== undefined || insecureSkipTlsVerify === true;
  return hasTls || insecureTransport === false ? "https" : "http";
}

/** @throws QuorateError E_USAGE */
export function loginOf(request: Omit<ConnectionRequest, "endpoints">): Login | undefined {
  const { ca, cert, key, serverName, insecureSkipTlsVerify, user, cwd = "." } = request;
  if ((cert === undefined) !== (key === undefined))
    throw new QuorateError("E_USAGE", "only one of the client certificate and its key is named", {
      where: cert ?? key,
      next: "name both, or neither",
    });
  if ((ca ?? cert ?? serverName ?? user) === undefined && insecureSkipTlsVerify !== true) return undefined;
  const absolute = (path: string | undefined): string | undefined =>
    path === undefined ? undefined : resolve(cwd, path);
  return { ca: absolute(ca), cert: absolute(cert), key: absolute(key), serverName, insecureSkipTlsVerify, user };
}

/** @returns undefined when the text is not one of `endpointForms` */
export function endpointIn(text: string, defaultScheme = "http"): MemberEndpoint | undefined {
  const [, scheme = defaultScheme, host, port] =
    /^(?:(https?):\/\/)?([^\s/\\@?#,]+):(\d+)\/?$/i.exec(text.trim()) ?? [];
  const written = `${scheme}://${host}:${port}`;
  if (host === undefined || Number(port) === 0 || !URL.canParse(written)) return undefined;
  const { protocol, hostname } = new URL(written);
  const name = `${hostname}:${Number(port)}`;
  return { name, client: { url: `${protocol}//${name}` } };
}

/** An endpoint that is not valid, for an error. It is not quoted when it may have a password. */
export const shownEndpoint = (text: string): string =>
  text.includes("@") ? "text with a user name" : JSON.stringify(text.slice(0, 200));

function refuse(text: string, position: number): never {
  throw new QuorateError("E_USAGE", `endpoint number ${position} is not a host with a port`, {
    found: shownEndpoint(text),
    next: adviceOnEndpoint(text.trim()),
  });
}

function adviceOnEndpoint(text: string): string {
  if (/^(?:unixs?:|\/)/.test(text)) return "name a TCP port of etcd; Unix sockets are not supported";
  const withPort = `${text.replace(/\/$/, "")}:2379`;
  if (endpointIn(withPort) !== undefined) return `add etcd's client port, which is usually 2379: ${withPort}`;
  return `write it as ${endpointForms}, with an IPv6 address in brackets`;
}
