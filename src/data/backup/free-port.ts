/** A port is free when it is chosen, and any connection of this machine can take it before etcd listens. */
import { once } from "node:events";
import { createServer, type AddressInfo } from "node:net";
import { QuorateError } from "../../base/errors/errors.ts";

const mostAttempts = 5;

/** @param start is called again with another URL when etcd found the port taken; it has not touched its data then */
export async function onFreePort<T>(start: (url: string) => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await start(`https://127.0.0.1:${await freePort()}`);
    } catch (error) {
      if (attempt === mostAttempts || !isPortTaken(error)) throw error;
    }
  }
}

const isPortTaken = (error: unknown): boolean =>
  error instanceof QuorateError && error.code === "E_SCRATCH_ETCD" && error.message.includes("address already in use");

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}
