/** Clients that only open connections: each one does a new mutual TLS handshake and sends one small request. */
import { Agent, get } from "node:https";
import { connect } from "node:tls";
import type { Identity } from "./anchors/raw-read.ts";

export interface Handshakes {
  readonly tried: number;
  /** One error message for each failed handshake. */
  readonly failures: readonly string[];
}

const timeoutMs = 5_000;

/**
 * Runs `clients` concurrent clients during `act`. Each connects to one member after the other.
 * @param urls client URLs of all members
 */
export async function handshakesDuring(
  urls: readonly string[],
  identity: Identity,
  clients: number,
  act: () => Promise<unknown>,
): Promise<Handshakes> {
  const failures: string[] = [];
  let tried = 0;
  let over = false;
  const work = async (first: number): Promise<void> => {
    for (let turn = first; !over; turn += 1) {
      tried += 1;
      await handshake(urls[turn % urls.length] ?? "", identity).catch((error: unknown) => failures.push(String(error)));
    }
  };
  const all = Array.from({ length: clients }, (_, index) => work(index));
  try {
    await act();
  } finally {
    over = true;
    await Promise.all(all);
  }
  return { tried, failures };
}

function handshake(url: string, identity: Identity): Promise<void> {
  // Sessions are not cached, so that every connection does a full handshake.
  const agent = new Agent({ keepAlive: false, maxCachedSessions: 0, ...identity });
  return new Promise((resolve, reject) => {
    const asked = get(`${url}/version`, { agent, timeout: timeoutMs }, (answer) => {
      answer.resume();
      answer.once("error", reject);
      answer.once("end", () =>
        answer.statusCode === 200 ? resolve() : reject(new Error(`${url} answered ${answer.statusCode}`)),
      );
    });
    asked.once("timeout", () => asked.destroy(new Error(`${url} did not answer`)));
    asked.once("error", reject);
  });
}

/** Fingerprint of the certificate that a member currently uses. */
export function fingerprintAt(url: string, identity: Identity): Promise<string> {
  const { hostname: host, port } = new URL(url);
  return new Promise((resolve, reject) => {
    const socket = connect({ host, port: Number(port), ...identity }, () => {
      resolve(socket.getPeerX509Certificate()?.fingerprint256 ?? "");
      socket.destroy();
    });
    socket.once("error", reject);
  });
}
