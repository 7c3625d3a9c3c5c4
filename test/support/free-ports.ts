import { createServer } from "node:net";

/** Below Linux's range of ephemeral ports, so that no outgoing connection takes one of these ports. */
const lowest = 10_240;
const highest = 32_767;
const perWorker = 5_000;

/** In a network of its own, a test gets the same ports every time. Elsewhere, other runs begin at other ports. */
function firstOffset(): number {
  if (process.env["QUORATE_OWN_NETWORK"] !== "yes") return Math.floor(Math.random() * (highest - lowest));
  return (Number(process.env["VITEST_POOL_ID"] ?? 1) - 1) * perWorker;
}

let offset = firstOffset();

function isFree(port: number): Promise<boolean> {
  const server = createServer();
  return new Promise((resolve) => {
    server.once("error", () => resolve(false)).listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });
}

/** Free TCP ports on loopback. No other caller in this process gets them, even while their members are stopped. */
export async function freePorts(count: number): Promise<number[]> {
  const ports: number[] = [];
  while (ports.length < count) {
    offset += 1;
    const port = lowest + (offset % (highest - lowest));
    if (await isFree(port)) ports.push(port);
  }
  return ports;
}
