/** The configuration of `quorate serve`, with its defaults filled in. */
import { hostname, networkInterfaces } from "node:os";
import { join, resolve } from "node:path";
import { isAnyAddress, isLoopback, urlOf } from "../../cluster-file/address.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { MonitorSettings } from "../monitor/settings.ts";
import { hostIn, listenForms, parseListen, type ConfigFile } from "./config-schema.ts";
import type { User } from "./protocol.ts";

export interface ServeConfig {
  /** Relative paths of the monitor's settings start here. */
  readonly cwd: string;
  readonly monitor: MonitorSettings;
  readonly host: string;
  readonly port: number;
  readonly url: string;
  /** What the Host header may name. */
  readonly names: readonly string[];
  /** Only programs of this machine reach the page: it listens on loopback, and no name leads to it through a proxy. */
  readonly isLocal: boolean;
  /** undefined: plain HTTP, on loopback only. */
  readonly tls: { readonly cert: string; readonly key: string } | "own" | undefined;
  readonly users: readonly User[];
  readonly stateDir: string;
  readonly tokenDir: string;
  /** For files that only one process may write: the one that holds the address. */
  readonly listenerDir: string;
}

/** @param cwd relative paths start here @throws QuorateError E_USAGE for an invalid address */
export function resolveConfig(file: ConfigFile, cwd: string): ServeConfig {
  const { listen = "9379", names = [], tls: supplied, users, state = ".quorate/_serve", ...monitor } = file;
  const address = parseListen(listen);
  if (address === undefined)
    throw new QuorateError("E_USAGE", `cannot listen at ${listen}`, { expected: listenForms, found: listen });
  const { host, port } = address;
  const own = isLoopback(host) ? undefined : "own";
  const tls = supplied === undefined ? own : { cert: resolve(cwd, supplied.cert), key: resolve(cwd, supplied.key) };
  const listed = names.flatMap((name) => hostIn(name) ?? []);
  const bound = isAnyAddress(host) ? namesOfMachine() : [host];
  const [shown = host] = isLoopback(host) ? bound : [...listed, ...bound];
  const stateDir = resolve(cwd, state);
  const roles = users ?? ({ operator: "operator", viewer: "viewer" } as const);
  return {
    ...{ cwd, monitor, host, port, tls, stateDir },
    url: urlOf(tls === undefined ? "http" : "https", shown, port),
    names: [...new Set([...listed, ...bound, "localhost", "127.0.0.1", "::1"])],
    isLocal: [host, ...listed].every(isLoopback),
    users: Object.entries(roles).map(([name, role]) => ({ name, role })),
    tokenDir: join(stateDir, "tokens"),
    listenerDir: join(stateDir, `${host}-${port}`),
  };
}

/** Link-local addresses are left out: browsers cannot open them, and they come and go with containers. */
function namesOfMachine(): string[] {
  const addresses = Object.values(networkInterfaces()).flatMap((list) => list ?? []);
  return [hostname().toLowerCase(), ...addresses.filter(({ scopeid }) => !scopeid).map(({ address }) => address)];
}
