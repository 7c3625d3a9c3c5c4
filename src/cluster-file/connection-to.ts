/** Endpoints and certificate files → Connection. Reads no file and dials nothing. */
import { resolve } from "node:path";
import { QuorateError } from "../base/errors/errors.js";
import type { Connection, Login, MemberEndpoint } from "./connection.js";

export interface ConnectionRequest extends Login {
  /** URLs, or HOST:PORT, which means https:// when a certificate file is named, and http:// otherwise. */
  readonly endpoints: readonly string[];
  /** The cluster's name in messages and backups. Default: "etcd". */
  readonly name?: string | undefined;
  /** Where relative paths start. Default: the current directory. */
  readonly cwd?: string | undefined;
}

const endpointForms = "HOST:PORT, http://HOST:PORT or https://HOST:PORT";

/** @throws QuorateError E_USAGE */
export function connectionTo(request: ConnectionRequest): Connection {
  const { endpoints, name = "etcd" } = request;
  if (!/^\w[\w.-]*$/.test(name))
    throw new QuorateError("E_USAGE", `${JSON.stringify(name)} cannot be the name of a cluster`, {
      next: "use letters, digits, dots and dashes, and begin with a letter or a digit",
    });
  if (endpoints.length === 0)
    throw new QuorateError("E_USAGE", "no endpoint is named", { next: `name at least one, as ${endpointForms}` });
  const login = loginOf(request);
  const members = endpoints.map((text, index) => endpointOf(text, index + 1, login === undefined ? "http" : "https"));
  const repeated = members.find((one, index) => members.findIndex((other) => other.name === one.name) < index);
  if (repeated !== undefined)
    throw new QuorateError("E_USAGE", `the endpoint ${repeated.name} is named twice`, { next: "name it once" });
  return { name, members, login };
}

function loginOf({ ca, cert, key, cwd = "." }: ConnectionRequest): Login | undefined {
  if ((cert === undefined) !== (key === undefined))
    throw new QuorateError("E_USAGE", "only one of the client certificate and its key is named", {
      where: cert ?? key,
      next: "name both, or neither",
    });
  if (ca === undefined && cert === undefined) return undefined;
  const absolute = (path: string | undefined): string | undefined =>
    path === undefined ? undefined : resolve(cwd, path);
  return { ca: absolute(ca), cert: absolute(cert), key: absolute(key) };
}

/** @param position names the endpoint in an error; its text is not quoted when it may have a password */
function endpointOf(text: string, position: number, defaultScheme: string): MemberEndpoint {
  const [, scheme = defaultScheme, host, port] = /^(?:(https?):\/\/)?([^\s/\\@?#]+):(\d+)\/?$/i.exec(text.trim()) ?? [];
  const written = `${scheme}://${host}:${port}`;
  if (host === undefined || Number(port) === 0 || !URL.canParse(written))
    throw new QuorateError("E_USAGE", `endpoint number ${position} is not a host with a port`, {
      found: text.includes("@") ? "text with a user name" : JSON.stringify(text),
      next: `write it as ${endpointForms}, with an IPv6 address in brackets`,
    });
  const { protocol, hostname } = new URL(written);
  const name = `${hostname}:${Number(port)}`;
  return { name, client: { url: `${protocol}//${name}` } };
}
