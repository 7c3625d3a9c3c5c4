/** A balancer on loopback that gives each new connection to the next of its ports. */
import { once } from "node:events";
import { connect, createServer, type AddressInfo, type Socket } from "node:net";

export interface TcpBalancer {
  readonly port: number;
  close(): void;
}

/** @param targets ports of 127.0.0.1 */
export async function tcpBalancer(targets: readonly number[]): Promise<TcpBalancer> {
  const sockets = new Set<Socket>();
  let accepted = 0;
  const server = createServer((near) => {
    const far = connect(targets[accepted % targets.length] ?? 0, "127.0.0.1");
    accepted += 1;
    sockets.add(near);
    near.on("error", () => undefined).on("close", () => far.destroy());
    far.on("error", () => near.destroy());
    near.pipe(far).pipe(near);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    port: (server.address() as AddressInfo).port,
    close() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
