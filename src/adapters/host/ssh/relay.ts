/**
 * Short TCP connections from a host, through one session of the login that its shells have. So they cost no second
 * login, and work where sshd forwards nothing. scripts/relay.sh has the protocol.
 */
import type { ChildProcessWithoutNullStreams } from "node:child_process";
import { Duplex } from "node:stream";
import { scriptText } from "../shell-script.ts";
import type { Port } from "./tunnel.ts";

/** failed: the host has tried, in vain. unknown: it has not tried, or has not said. */
export type Dialled = Duplex | "failed" | "unknown";

/** The remote command. It reads the script from its input, so no login shell has to pass it on. */
export const relayCommand = "exec /bin/sh";

const longestLine = 65_536;

interface Connection {
  readonly stream: Duplex;
  readonly settle: (outcome: Dialled) => void;
}

export class Relay {
  /** false: the login has failed, or the host lacks a program. */
  readonly started: Promise<boolean>;
  #state: "starting" | "ready" | "ended" = "starting";
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #connections = new Map<string, Connection>();
  #settleStart: (isReady: boolean) => void = () => undefined;
  #lastId = 0;
  #unread = "";

  /** @param child runs `relayCommand` on the host */
  constructor(child: ChildProcessWithoutNullStreams) {
    this.#child = child;
    this.started = new Promise((resolve) => (this.#settleStart = resolve));
    child.once("error", () => this.close()).once("close", () => this.close());
    child.stderr.resume();
    child.stdout.setEncoding("latin1").on("data", (text: string) => this.#read(text));
    child.stdin.on("error", () => undefined).write(`${scriptText("host/scripts/relay.sh")}\n`);
  }

  get state(): "starting" | "ready" | "ended" {
    return this.#state;
  }

  /**
   * Never rejects. The host ends each connection after 10 s.
   * @param signal ends the attempt, and the connection. Where packets are dropped, nothing else does
   */
  async dial({ host, port }: Port, signal: AbortSignal): Promise<Dialled> {
    await this.started;
    if (this.#state !== "ready" || signal.aborted || !/^[\w.:%-]+$/.test(host)) return "unknown";
    const id = String((this.#lastId += 1));
    return new Promise((settle) => {
      const stream = new Duplex({
        read: () => undefined,
        write: (bytes: Buffer, _encoding, done) => {
          this.#send(`${id} send ${bytes.toString("hex").replace(/../g, "\\x$&")}`);
          done();
        },
        destroy: (_error, done) => {
          this.#connections.delete(id);
          this.#send(`${id} close`);
          settle("unknown");
          done(null);
        },
      });
      signal.addEventListener("abort", () => stream.destroy(), { once: true });
      this.#connections.set(id, { stream, settle });
      this.#send(`${id} open ${host} ${port}`);
    });
  }

  close(): void {
    this.#state = "ended";
    this.#settleStart(false);
    for (const { stream } of this.#connections.values()) stream.destroy();
    // The login's master may hold these open for as long as a connection lasts on the host.
    for (const pipe of this.#child.stdio) pipe?.destroy();
    this.#child.kill();
  }

  #send(line: string): void {
    if (this.#state === "ready") this.#child.stdin.write(`${line}\n`);
  }

  #read(text: string): void {
    const lines = `${this.#unread}${text}`.split("\n");
    this.#unread = lines.pop() ?? "";
    for (const line of lines) this.#take(line);
    if (this.#unread.length > longestLine) this.close();
  }

  #take(line: string): void {
    // A login script may have printed something before.
    if (this.#state === "starting" && line.endsWith("relay ready")) {
      this.#state = "ready";
      this.#settleStart(true);
    }
    const [id = "", verb, ...words] = line.split(" ");
    const connection = this.#connections.get(id);
    if (connection === undefined) return;
    const { stream, settle } = connection;
    if (verb === "open") settle(stream);
    if (verb === "data") stream.push(Buffer.from(words.join(""), "base64"));
    if (verb !== "closed") return;
    this.#connections.delete(id);
    settle("failed");
    stream.push(null);
  }
}
