/** Whether sshd forwards to a port. A tunnel opens either way, so only a connection through it shows that. */
import { once } from "node:events";
import { connect } from "node:net";
import { setTimeout as pause } from "node:timers/promises";
import { QuorateError } from "../../../base/errors/errors.ts";
import { within } from "../../../base/time/within.ts";
import type { Port, Tunnel } from "./tunnel.ts";

const answerMs = 10_000;
/** ssh prints the reason before it closes the socket, but into another pipe. */
const reasonMs = 20;

/** Nothing has to listen at the port. etcd would log this connection, so it is for members that have not answered. */
export async function isProhibited(tunnel: Tunnel, port: Port): Promise<boolean> {
  const before = tunnel.prohibitions();
  const socket = connect(await tunnel.pathTo(port));
  socket.resume().end();
  const closing = once(socket, "close").catch(() => undefined);
  await within(answerMs, closing, undefined);
  socket.destroy();
  await untilCounted();
  return tunnel.prohibitions() > before;
}

/** Waits until a tunnel's count includes a connection that has just failed. */
export const untilCounted = (): Promise<void> => pause(reasonMs);

/** @param otherWay a clause with what the operator can do instead */
export function prohibitionError(host: string, { port }: Port, otherWay: string): QuorateError {
  return new QuorateError("E_CANNOT_ASK", `sshd on ${host} forwards no connection to port ${port}`, {
    next: `allow it with \`DisableForwarding no\` and \`AllowTcpForwarding local\`, or ${otherWay}`,
  });
}
