/** The machine of an engine, which a variable or a context may name. Its loopback and its networks are not ours. */
import { hostname, networkInterfaces } from "node:os";
import { isLoopback } from "../../../../../cluster-file/address.ts";
import { openSshShell } from "../../../ssh/ssh-host.ts";
import type { SshTarget } from "../../../ssh/ssh-target.ts";
import type { Engine } from "./engine.ts";

export type EngineLocation =
  | { readonly reach: "here" }
  | { readonly reach: "ssh"; readonly target: SshTarget }
  /** Only its ports can be dialled. */
  | { readonly reach: "tcp"; readonly host: string };

/** It has no `addresses` where they cannot be read. */
export type EngineMachine = EngineLocation & { readonly addresses: readonly string[] };

export async function machineOf(engine: Engine, env: NodeJS.ProcessEnv): Promise<EngineMachine> {
  const { ssh } = engine.access;
  const location: EngineLocation =
    ssh === undefined ? machineAt(await urlOf(engine, env)) : { reach: "ssh", target: ssh };
  if (location.reach === "ssh") return { ...location, addresses: await addressesAt(location.target, env) };
  if (location.reach === "tcp") return { ...location, addresses: [] };
  return {
    ...location,
    // A bridge is listed only while one of its containers runs.
    get addresses(): string[] {
      return addressesHere();
    },
  };
}

const addressesHere = (): string[] =>
  Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address));

/** The kernel lists them on every Linux, and `ip` may be missing. */
async function addressesAt(target: SshTarget, env: NodeJS.ProcessEnv): Promise<string[]> {
  const shell = openSshShell(target.host, target, { environment: env });
  const listing = shell.run({ script: "cat /proc/net/fib_trie" }).finally(() => shell.close());
  const text = (await listing.catch(() => undefined))?.stdout.toString("utf8") ?? "";
  return [...text.matchAll(/-- ([\d.]+)\n\s*\/32 host LOCAL/g)].map(([, address = ""]) => address);
}

async function urlOf(engine: Engine, env: NodeJS.ProcessEnv): Promise<string> {
  if (engine.access.program === "docker") {
    if (env["DOCKER_HOST"] && !env["DOCKER_CONTEXT"]) return env["DOCKER_HOST"];
    const { status, stdout } = await engine.attempt("context", "inspect", "--format={{.Endpoints.docker.Host}}");
    if (status === 0) return stdout.toString("utf8").trim();
  }
  // `docker` may be podman under another name.
  return env["CONTAINER_HOST"] ?? "";
}

/** @param text as in DOCKER_HOST, where a bare address means TCP */
export function machineAt(text: string): EngineLocation {
  const written = text.includes("://") ? text : `tcp://${text}`;
  const url = URL.canParse(written) ? new URL(written) : undefined;
  const host = url?.hostname.replace(/^\[|\]$/g, "") ?? "";
  if (url === undefined || !/^[\w:]/.test(host) || isThisMachine(host)) return { reach: "here" };
  if (url.protocol === "tcp:") return { reach: "tcp", host };
  if (url.protocol !== "ssh:") return { reach: "here" };
  const login = { user: url.username || undefined, port: Number(url.port) || undefined };
  const target: SshTarget = {
    kind: "ssh",
    host,
    ...login,
    identity: undefined,
    jump: undefined,
    become: "none",
    ports: "tunnel",
  };
  return { reach: "ssh", target };
}

const isThisMachine = (host: string): boolean =>
  isLoopback(host) || host === hostname() || addressesHere().includes(host);
