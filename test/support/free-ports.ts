import { createServer, type Server } from "node:net";

/** Below Linux's range of ephemeral ports, so that no outgoing connection takes one of these ports. */
const [lowest, highest] = [10_240, 32_767];

/** Finds distinct TCP ports that are free on loopback. All are kept open until the last one is found. */
export async function freePorts(count: number): Promise<number[]> {
  const held: Server[] = [];
  const ports: number[] = [];
  while (ports.length < count) {
    const port = lowest + Math.floor(Math.random() * (highest - lowest));
    const server = createServer();
    const free = await new Promise<boolean>((resolve) => {
      server.once("error", () => resolve(false)).listen(port, "127.0.0.1", () => resolve(true));
    });
    if (!free) continue;
    held.push(server);
    ports.push(port);
  }
  await Promise.all(held.map((server) => new Promise((resolve) => server.close(resolve))));
  return ports;
}

const taken = new Set<number>();

/** Free ports that no other caller in this process gets, even while their members are stopped. */
export async function reservePorts(count: number): Promise<number[]> {
  for (;;) {
    const ports = await freePorts(count);
    if (ports.some((port) => taken.has(port))) continue;
    for (const port of ports) taken.add(port);
    return ports;
  }
}

export function releasePorts(ports: readonly number[]): void {
  for (const port of ports) taken.delete(port);
}
