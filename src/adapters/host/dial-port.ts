/** A TCP connection from this machine, with the results of scripts/probe-routes.sh, whose tools it may lack. */
import { once } from "node:events";
import { connect } from "node:net";
import { within } from "../../base/time/within.ts";
import type { Route } from "./action.ts";

const connectSeconds = 4;

/** A name may have several addresses. A refusal at one of them shows that packets arrive, so it comes first. */
const results: readonly (readonly [code: string, result: string])[] = [
  ["ECONNREFUSED", "refused"],
  ["EHOSTUNREACH", "no route to host"],
  ["EACCES", "no route to host (prohibited)"],
  ["ENETUNREACH", "network is unreachable"],
];

/** Sends nothing, and never throws. */
export async function dialPort(address: string, port: number): Promise<Route["connection"]> {
  const socket = connect({ host: address, port });
  const result = once(socket, "connect").then(() => "open", resultOf);
  try {
    return await within(connectSeconds * 1_000, result, `no answer within ${connectSeconds} s`);
  } finally {
    socket.destroy();
  }
}

function resultOf(error: NodeJS.ErrnoException): Route["connection"] {
  const failures: readonly NodeJS.ErrnoException[] = error instanceof AggregateError ? error.errors : [error];
  return results.find(([code]) => failures.some((failure) => failure.code === code))?.[1];
}
