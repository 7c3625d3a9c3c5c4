/** A cluster whose members reach each other through proxies that delay all data. */
import { once } from "node:events";
import { connect, createServer, type AddressInfo, type Socket } from "node:net";
import type { RealEtcd } from "../../../support/real-etcd.ts";
import type { Setting } from "../trial.ts";
import { plainEtcd, started, type Staged } from "./staged.ts";

export interface FarPeers extends Staged {
  readonly etcd: RealEtcd;
  /** By member: the delay in each direction of the connections to its peer port. It can be changed at any time. */
  readonly delaysMs: Map<string, number>;
  flagsOf(index: number): string[];
}

export async function farPeers(setting: Setting, flags: readonly string[] = []): Promise<FarPeers> {
  const etcd = await plainEtcd(setting, { flags });
  const delaysMs = new Map<string, number>();
  const urls = await Promise.all(
    etcd.members.map(({ name, peerUrl }) => delayingProxy(setting, peerUrl, () => delaysMs.get(name) ?? 0)),
  );
  const cluster = etcd.members.map(({ name }, index) => `${name}=${urls[index]}`).join(",");
  const flagsOf = (index: number): string[] => [
    `--initial-advertise-peer-urls=${urls[index]}`,
    `--initial-cluster=${cluster}`,
  ];
  return { ...(await started(setting, etcd, flagsOf)), etcd, delaysMs, flagsOf };
}

/** @returns its URL */
async function delayingProxy(setting: Setting, target: string, delayMs: () => number): Promise<string> {
  const sockets = new Set<Socket>();
  function forward(from: Socket, to: Socket): void {
    let sent: Promise<unknown> = Promise.resolve();
    function later(action: () => unknown): void {
      const due = new Promise((resolve) => setTimeout(resolve, delayMs()));
      sent = Promise.all([sent, due]).then(action);
    }
    sockets.add(from);
    from.setNoDelay();
    from.on("data", (data) => later(() => to.write(data)));
    from.on("error", () => undefined);
    from.on("close", () => {
      sockets.delete(from);
      later(() => to.destroy());
    });
  }
  const server = createServer((near) => {
    const far = connect(Number(new URL(target).port), "127.0.0.1");
    forward(near, far);
    forward(far, near);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  setting.atEnd(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}
