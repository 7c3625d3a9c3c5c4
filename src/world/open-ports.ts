/** New TLS connections to the ports of a host that is in no cluster file, from that host itself where sshd allows it. */
import { get } from "node:https";
import { text } from "node:stream/consumers";
import { openTunnel, type Port } from "../adapters/host/ssh/tunnel.ts";
import { servedCertificate, type Dialler, type Served } from "../adapters/pki/served.ts";
import { isLoopback } from "../cluster-file/address.ts";
import type { HostSpec } from "../cluster-file/spec.ts";

export interface Ports {
  served(port: Port, dialler: Dialler): Promise<Served>;
  /** @returns why etcd's /health does not say "healthy"; undefined when it does */
  whyUnhealthy(port: Port, dialler: Dialler): Promise<string | undefined>;
  close(): void;
}

const timeoutMs = 5_000;

export function openPorts(machine: HostSpec, ports: readonly Port[]): Ports {
  const tunnel = machine.kind === "ssh" ? openTunnel(machine.host, machine, ports) : undefined;
  const pathTo = async (port: Port): Promise<string | undefined> =>
    tunnel?.prohibitions() === 0 || isLoopback(port.host) ? tunnel?.pathTo(port) : undefined;
  return {
    served: async (port, dialler) => servedCertificate(port.host, port.port, dialler, timeoutMs, await pathTo(port)),
    async whyUnhealthy(port, dialler) {
      const body = await readHealth(port, dialler, await pathTo(port)).catch((error: Error) => error.message);
      return /"health":\s*"true"/.test(body) ? undefined : body.trim().slice(0, 200);
    },
    close: () => tunnel?.close(),
  };
}

/** The caller knows the certificate from `served`, and the address of a listener need not be in it. */
function readHealth({ host, port }: Port, dialler: Dialler, socketPath: string | undefined): Promise<string> {
  const tls = { ...dialler, checkServerIdentity: (): undefined => undefined, allowPartialTrustChain: true };
  const signal = AbortSignal.timeout(timeoutMs);
  return new Promise((resolve, reject) => {
    const request = get({ ...tls, host, port, socketPath, path: "/health", agent: false, signal });
    request.on("response", (response) => resolve(text(response)));
    request.on("error", (error) => reject(signal.aborted ? new Error("/health is not responding") : error));
  });
}
