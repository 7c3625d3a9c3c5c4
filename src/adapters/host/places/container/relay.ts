/**
 * Passes each connection to a member through `nc` in a helper, where neither a route nor a port-forward leads to the
 * member. The helper has no volume, and opens no port.
 */
import type { ChildProcessWithoutNullStreams } from "node:child_process";
import { once } from "node:events";
import { createServer, type AddressInfo, type Server, type Socket } from "node:net";
import { within } from "../../../../base/time/within.ts";
import { quote } from "../../quote.ts";
import { shellScript } from "../../shell-script.ts";
import type { HelperContainer, HelperRequest } from "./runtime.ts";
import { HelperShell } from "./volume-shell.ts";

export interface RelayContainer extends HelperContainer {
  /** Runs a program in it, whose input and output are the child's. Returns at once. */
  spawn(argv: readonly string[]): ChildProcessWithoutNullStreams;
}

export const relayRequest = (image: string): HelperRequest => ({ image, volumes: [], isRelay: true });

/** `nc` has so many milliseconds to end after its input has ended. */
const endingMs = 5_000;

const enteringMs = 30_000;

/** A channel is one `exec` of kubectl or an engine, which carries one connection. */
interface Channel {
  readonly child: ChildProcessWithoutNullStreams;
  readonly entered: Promise<unknown>;
  readonly ended: Promise<unknown>;
}

export class Relay {
  readonly #helper: RelayContainer;
  readonly #shell: HelperShell;
  readonly #servers = new Map<string, Promise<Server>>();
  /** `exec` may take longer to start than a request may last, so a route is given out with its channel ready. */
  readonly #waiting = new Map<string, Channel>();
  #isClosed = false;
  /** Each open connection has the end of its channel. */
  readonly #connections = new Map<Socket, Promise<void>>();

  /** @param helper one for `relayRequest` */
  constructor(helper: RelayContainer) {
    this.#helper = helper;
    this.#shell = new HelperShell(helper, "/nonexistent");
  }

  /** @returns 127.0.0.1:PORT @throws QuorateError E_CONTAINER, E_CONTAINER_DENIED */
  async routeTo(address: string, port: number): Promise<string> {
    // It may be from etcd's member list.
    if (address.startsWith("-")) throw new Error("that is no name of a host");
    await this.#shell.ready();
    if (this.#isClosed) throw new Error("the relay was closed");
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
    const script = shellScript("host/places/container/relay.sh", [quote(address), port]);
    const child = this.#helper.spawn(["/bin/sh", "-c", script]);
    child.stderr.resume();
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
