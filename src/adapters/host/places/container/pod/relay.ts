/**
 * A port-forward reaches only a pod's loopback address. Where etcd listens on the pod's own address alone, each
 * connection instead goes through `nc` in a helper pod. That pod has no volume, and opens no port.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer, type AddressInfo, type Server, type Socket } from "node:net";
import { within } from "../../../../../base/time/within.js";
import type { HelperRequest } from "../runtime.js";
import { helperName, HelperShell } from "../volume-shell.js";
import type { Kubectl } from "./kubectl.js";
import { helperPod, type MemberPod } from "./volume-pod.js";

/** `nc` has so many milliseconds to end after its input has ended. */
const endingMs = 2_000;

export class Relay {
  readonly #kubectl: Kubectl;
  readonly #name: string;
  readonly #shell: HelperShell;
  readonly #servers = new Map<string, Promise<Server>>();
  /** Each open connection has the end of its kubectl. */
  readonly #connections = new Map<Socket, Promise<void>>();

  /** @param readNeighbour gives a running member, whose node and rights the helper gets */
  constructor(kubectl: Kubectl, firstPod: string, image: string, readNeighbour: () => Promise<MemberPod>) {
    this.#kubectl = kubectl;
    const request: HelperRequest = { image, volumes: [], isRelay: true };
    this.#name = helperName(firstPod, request);
    this.#shell = new HelperShell(helperPod(kubectl, firstPod, readNeighbour, request), "/nonexistent");
  }

  /** @returns 127.0.0.1:PORT @throws QuorateError E_CONTAINER, E_CONTAINER_DENIED */
  async routeTo(address: string, port: number): Promise<string> {
    await this.#shell.ready();
    const key = `${address} ${port}`;
    const server = this.#servers.get(key) ?? this.#listen(address, port);
    this.#servers.set(key, server);
    return `127.0.0.1:${((await server).address() as AddressInfo).port}`;
  }

  /** The connections end first, since a helper with other processes is taken for another run's. */
  async close(): Promise<void> {
    for (const server of this.#servers.values()) (await server).close();
    for (const socket of this.#connections.keys()) socket.destroy();
    await Promise.all(this.#connections.values());
    await this.#shell.close();
  }

  async #listen(address: string, port: number): Promise<Server> {
    const server = createServer({ noDelay: true }, (socket) => {
      const passing = this.#pass(socket, address, port).finally(() => this.#connections.delete(socket));
      this.#connections.set(socket, passing);
    });
    await once(server.unref().listen(0, "127.0.0.1"), "listening");
    return server;
  }

  async #pass(socket: Socket, address: string, port: number): Promise<void> {
    const [program = "", ...flags] = this.#kubectl.argv;
    const args = [...flags, "exec", "--stdin", this.#name, "--container=helper", "--", "nc", address, String(port)];
    const child = spawn(program, args, { env: this.#kubectl.env, detached: true, stdio: ["pipe", "pipe", "ignore"] });
    const ended = new Promise((resolve) => child.once("close", resolve).once("error", resolve));
    for (const stream of [socket, child.stdin]) stream.on("error", () => socket.destroy());
    socket.pipe(child.stdin);
    child.stdout.pipe(socket);
    await new Promise((resolve) => socket.once("close", resolve));
    child.stdin.end();
    child.stdout.unpipe(socket).resume();
    await within(endingMs, ended, undefined);
    child.kill();
  }
}
