/**
 * A port-forward reaches only a pod's loopback address. Where etcd listens on the pod's own address alone, each
 * connection instead goes through `nc` in a helper pod. That pod has no volume, and opens no port.
 */
import { spawn, type ChildProcessByStdio } from "node:child_process";
import { once } from "node:events";
import { createServer, type AddressInfo, type Server, type Socket } from "node:net";
import type { Readable, Writable } from "node:stream";
import { within } from "../../../../../base/time/within.js";
import { notRunning, type HelperRequest } from "../runtime.js";
import { helperName, HelperShell } from "../volume-shell.js";
import type { Kubectl } from "./kubectl.js";
import { helperPod, type MemberPod } from "./volume-pod.js";

/** `nc` has so many milliseconds to end after its input has ended. */
const endingMs = 5_000;

const enteringMs = 30_000;

/** It prints one byte when it runs, and dials when it has read a line. */
const dialOnRequest = 'echo; read -r _ && exec nc "$0" "$1"';

/** A channel is one `kubectl exec`, which carries one connection. */
interface Channel {
  readonly child: ChildProcessByStdio<Writable, Readable, null>;
  readonly entered: Promise<unknown>;
  readonly ended: Promise<unknown>;
}

export class Relay {
  readonly #kubectl: Kubectl;
  readonly #name: string;
  readonly #shell: HelperShell;
  readonly #servers = new Map<string, Promise<Server>>();
  /** kubectl may take longer to start than a request may last, so a route is given out with its channel ready. */
  readonly #waiting = new Map<string, Channel>();
  #isClosed = false;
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
    if (this.#isClosed) throw notRunning(`the pod ${this.#name}`);
    const key = `${address} ${port}`;
    const channel = this.#takeChannel(address, port);
    this.#waiting.set(key, channel);
    const server = this.#servers.get(key) ?? this.#listen(address, port);
    this.#servers.set(key, server);
    const { port: local } = (await server).address() as AddressInfo;
    await channel.entered;
    return `127.0.0.1:${local}`;
  }

  /** The connections end first, since a helper with other processes is taken for another run's. */
  async close(): Promise<void> {
    this.#isClosed = true;
    for (const server of this.#servers.values()) (await server).close();
    for (const socket of this.#connections.keys()) socket.destroy();
    await Promise.all([...this.#connections.values(), ...[...this.#waiting.values()].map(endChannel)]);
    await this.#shell.close();
  }

  async #listen(address: string, port: number): Promise<Server> {
    const server = createServer({ noDelay: true }, (socket) => {
      const passing = passOn(socket, this.#takeChannel(address, port)).finally(() => this.#connections.delete(socket));
      this.#connections.set(socket, passing);
    });
    await once(server.unref().listen(0, "127.0.0.1"), "listening");
    return server;
  }

  #takeChannel(address: string, port: number): Channel {
    const key = `${address} ${port}`;
    const waiting = this.#waiting.get(key);
    this.#waiting.delete(key);
    if (waiting?.child.exitCode === null) return waiting;
    const [program = "", ...flags] = this.#kubectl.argv;
    const command = ["/bin/sh", "-c", dialOnRequest, address, String(port)];
    const args = [...flags, "exec", "--stdin", this.#name, "--container=helper", "--", ...command];
    const child = spawn(program, args, { env: this.#kubectl.env, detached: true, stdio: ["pipe", "pipe", "ignore"] });
    child.stdin.on("error", () => undefined);
    const ended = new Promise((resolve) => child.once("close", resolve).once("error", resolve));
    const greeted = new Promise((resolve) => child.stdout.once("data", resolve));
    return { child, ended, entered: within(enteringMs, Promise.race([greeted, ended]), undefined) };
  }
}

async function passOn(socket: Socket, channel: Channel): Promise<void> {
  const { stdin, stdout } = channel.child;
  const closed = new Promise((resolve) => socket.once("close", resolve).on("error", () => undefined));
  await Promise.race([channel.entered, closed]);
  if (!socket.destroyed) {
    stdin.write("\n");
    socket.pipe(stdin);
    stdout.pipe(socket);
  }
  await Promise.race([closed, channel.ended]);
  // What the client still sends is dropped, so that its socket can close.
  socket.unpipe(stdin).resume().end();
  await endChannel(channel);
}

async function endChannel({ child, ended }: Channel): Promise<void> {
  child.stdin.end();
  child.stdout.unpipe().resume();
  await within(endingMs, ended, undefined);
  child.kill();
}
