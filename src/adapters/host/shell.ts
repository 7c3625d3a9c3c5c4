/**
 * One persistent shell on a host. Requests are sent as frames over the pipes of a child process (ssh or a local sh),
 * without waiting for earlier answers. Memory, time and output are limited. When the child ends, every pending request
 * is rejected with the same QuorateError.
 */
import type { ChildProcessWithoutNullStreams } from "node:child_process";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Payload } from "./payload.ts";
import type { Links } from "./link.ts";
import { inflated, ShellTraffic } from "./shell-traffic.ts";
import { ErrorReader, OutputReader, type RawAnswer } from "./frame-reader.ts";
import { passwordPrompt } from "./shell-loop.ts";

export interface Request {
  /** POSIX sh. Its input is the payload, or empty. */
  readonly script: string;
  /** Called just before the payload is sent. */
  readonly payload?: (() => Promise<Payload>) | undefined;
  /**
   * Milliseconds without any byte transferred before the shell is closed; 60,000 by default. The total time is limited
   * too: to twice that, and one more second for every 16 kB of payload.
   */
  readonly timeoutMs?: number;
  /** Called with bytes of the payload, however many have crossed for them. */
  readonly progress?: ((bytesSent: number) => void) | undefined;
  /** The most bytes that the script prints. With it, a large output may cross compressed. */
  readonly mostOutputBytes?: number | undefined;
}

export interface Answer {
  /** Exit status of the script; undefined when an earlier request of the same chain failed, so that it did not run. */
  readonly status: number | undefined;
  readonly stdout: Buffer;
  readonly stderr: string;
}

/** What is known when the child has ended or was closed. The caller turns it into an error. */
export interface Ending {
  /** Exit status; undefined when it could not be started or was killed. */
  readonly status: number | undefined;
  /** Whether the shell ever announced itself. */
  readonly ready: boolean;
  /** What the login shell printed before the announcement. */
  readonly chatter: string;
  readonly stderr: string;
  /** Why the shell ended. "exit" means by itself; "endless" means that a request exceeded its total time. */
  readonly reason:
    | "exit"
    | "spawn"
    | "silence"
    | "endless"
    | "output"
    | "password-wrong"
    | "password-missing"
    | "closed";
  readonly cause?: unknown;
}

export interface ShellOptions {
  /** Of the host, for messages. */
  readonly name?: string;
  readonly nonce: string;
  readonly explain: (ending: Ending) => QuorateError | Promise<QuorateError>;
  /** sudo's password. Called only when sudo asks for it. */
  readonly password?: (() => Promise<{ reveal(): string }>) | undefined;
  /** Send nothing before the shell is ready. Needed when sudo may read a password from the same input first. */
  readonly waitForReady?: boolean;
  /** Milliseconds until the shell must announce itself, whatever the login prints before; 30,000 by default. */
  readonly connectPatience?: number;
  /** Maximum size of one answer in bytes; 8 MiB by default. */
  readonly outputLimit?: number;
  /** The link to another machine. Without it, nothing is compressed. */
  readonly links?: Links | undefined;
}

interface Pending {
  readonly request: Request;
  readonly resolve: (answer: Answer) => void;
  readonly reject: (error: unknown) => void;
  /** Time limit in milliseconds, counted from the end of the previous request. */
  longest: number;
  /** When it was registered, in milliseconds of the monotonic clock. */
  sentAt: number;
  isOutputCompressed: boolean;
  raw?: RawAnswer;
  stderr?: string;
}

/** ssh notices a dead host by its keepalives, so only a host that still answers them gets this long. */
const usualPatience = 120_000;
/** The slowest upload that is accepted. */
const bytesPerMillisecond = 16;

export class Shell {
  /** Why the shell ended; undefined while it can be used. */
  ended: QuorateError | undefined;
  /** It has ended because a command did not, although the connection stood. */
  hasHung = false;
  /** Process ID of the shell on its host; undefined until the shell is ready. */
  pid: number | undefined;
  private readonly output: OutputReader;
  private readonly errors: ErrorReader;
  private readonly traffic: ShellTraffic;
  private readonly pending = new Map<number, Pending>();
  private readonly started: Promise<void>;
  private markReady: () => void = () => undefined;
  /** Resolves when the shell has ended. */
  readonly over: Promise<void>;
  private markOver: () => void = () => undefined;
  private sending: Promise<void>;
  private lastId = 0;
  private timer: NodeJS.Timeout | undefined;
  /** The request waited for (undefined while connecting), and its deadline in milliseconds of the monotonic clock. */
  private awaited: { readonly entry: Pending | undefined; readonly end: number } | undefined;
  private hasBegun = false;
  private passwordAsked = false;
  private ending: Promise<void> | undefined;
  private readonly child: ChildProcessWithoutNullStreams;
  private readonly options: ShellOptions;

  constructor(child: ChildProcessWithoutNullStreams, options: ShellOptions) {
    this.child = child;
    this.options = options;
    const { outputLimit = 8_388_608 } = options;
    this.output = new OutputReader(options.nonce, outputLimit);
    this.traffic = new ShellTraffic(options.links, outputLimit);
    this.errors = new ErrorReader(options.nonce);
    this.started = new Promise((resolve) => (this.markReady = resolve));
    this.over = new Promise((resolve) => (this.markOver = resolve));
    this.sending = options.waitForReady === true ? this.started : Promise.resolve();
    child.stdin.on("error", () => undefined);
    child.stdout.on("data", (chunk: Buffer) => this.onOutput(chunk));
    child.stderr.on("data", (chunk: Buffer) => this.onErrorOutput(chunk));
    child.on("error", (cause) => void this.end({ reason: "spawn", status: undefined, cause }));
    // A background process may keep the pipes open, so that "close" is not emitted: stop 300 ms after the exit.
    child.on("exit", (status) => setTimeout(() => this.onExit(status), 300).unref());
    child.on("close", (status) => this.onExit(status));
    this.watch();
  }

  run(request: Request): Promise<Answer> {
    return this.chain([request])[0] as Promise<Answer>;
  }

  /** Send requests without waiting for answers. They run in order, each only if all before it succeeded. */
  chain(requests: readonly Request[]): Promise<Answer>[] {
    const chain = this.lastId + 1;
    let broken: unknown;
    return requests.map((request) => {
      const id = ++this.lastId;
      return new Promise<Answer>((resolve, reject) => {
        if (this.ended !== undefined) return reject(this.ended);
        const longest = 2 * (request.timeoutMs ?? usualPatience);
        const entry: Pending = { request, resolve, reject, longest, sentAt: 0, isOutputCompressed: false };
        this.sending = this.sending.then(async () => {
          try {
            if (broken !== undefined) throw broken;
            const payload = await request.payload?.();
            // Only the announcement tells whether the host has gzip.
            if (this.traffic.mayCompress(payload)) await this.started;
            if (this.ended !== undefined) throw this.ended;
            entry.sentAt = performance.now();
            entry.isOutputCompressed = payload === undefined && this.traffic.compressesOutput(request.mostOutputBytes);
            entry.longest += (payload?.length ?? 0) / bytesPerMillisecond;
            this.pending.set(id, entry);
            this.watch();
            await this.write(id, chain, entry, payload);
          } catch (error) {
            broken = error;
            this.pending.delete(id);
            reject(error);
          }
        });
      });
    });
  }

  /** Wait up to 10 s until all requests are sent and 2 s until the shell ends, then kill it. Never rejects. */
  async close(): Promise<void> {
    await Promise.race([this.sending.catch(() => undefined), this.over, pause(10_000)]);
    if (this.ended === undefined) this.child.stdin.end();
    await Promise.race([this.over, pause(2_000)]);
    await this.kill();
  }

  kill(): Promise<void> {
    return this.end({ reason: "closed", status: undefined });
  }

  private async write(id: number, chain: number, entry: Pending, payload: Payload | undefined): Promise<void> {
    const { request, isOutputCompressed } = entry;
    const script = Buffer.from(`${request.script}\n#${this.options.nonce}`, "utf8");
    const { size, pieces } = this.traffic.upload(payload);
    const header = `${id} ${chain} ${script.length} ${size}${isOutputCompressed ? " gzip" : ""}\n`;
    await this.send(Buffer.concat([Buffer.from(header), script]));
    let writtenAt = performance.now();
    for await (const { bytes, payloadBytes } of pieces) {
      if (this.ending !== undefined) return;
      await this.send(bytes);
      this.traffic.noteSent(bytes.length, performance.now() - writtenAt);
      writtenAt = performance.now();
      if (payloadBytes > 0) request.progress?.(payloadBytes);
    }
  }

  /** Resolves when the bytes are written to the pipe, or at once when the shell has ended. */
  private send(bytes: Uint8Array): Promise<void> {
    return new Promise((resolve) => {
      if (this.ended !== undefined || !this.child.stdin.writable) return resolve();
      this.child.stdin.write(bytes, () => {
        this.watch();
        resolve();
      });
    });
  }

  private onOutput(chunk: Buffer): void {
    if (this.ended !== undefined) return;
    this.watch();
    this.traffic.noteReceived(chunk.length, this.output.isWithinAnswer);
    try {
      for (const event of this.output.push(chunk)) {
        if ("ready" in event) this.onReady(event.pid, event.hasGzip === true);
        else this.onAnswer(event);
      }
    } catch (cause) {
      void this.end({ reason: "output", status: undefined, cause });
    }
  }

  /** @throws when a compressed answer is damaged, or longer than its request allows */
  private onAnswer(raw: RawAnswer): void {
    const entry = this.pending.get(raw.id);
    if (entry === undefined) return;
    const isCompressed = entry.isOutputCompressed && raw.status !== "skip";
    const stdout = isCompressed ? inflated(raw.stdout, entry.request.mostOutputBytes ?? 0) : raw.stdout;
    this.complete(raw.id, { raw: { ...raw, stdout } });
  }

  private onReady(pid: number, hasGzip: boolean): void {
    this.pid = pid;
    this.traffic.hasGzip = hasGzip;
    this.markReady();
    this.watch();
  }

  private onErrorOutput(chunk: Buffer): void {
    if (this.ended !== undefined) return;
    for (const { id, stderr } of this.errors.push(chunk)) {
      if (id === 0) this.onBeginning();
      else this.complete(id, { stderr });
    }
    if (this.pid === undefined) void this.answerPasswordPrompt();
    else if (this.errors.pending.includes(`${this.options.nonce} hangs`)) this.onHungDisk();
  }

  private onHungDisk(): void {
    const { name = "the host" } = this.options;
    const error = new QuorateError("E_DISK_HANGS", `a command on ${name} has waited for a disk for 30 s`, {
      where: name,
    });
    this.ending ??= this.finish({ reason: "closed", status: undefined }, error);
  }

  /** The shell reports its own beginning, and then that of each frame. No script's time is in that round trip. */
  private onBeginning(): void {
    const entry = [...this.pending.values()].find(({ stderr }) => stderr === undefined);
    if (this.hasBegun && entry !== undefined) this.traffic.noteRoundTrip(performance.now() - entry.sentAt);
    this.hasBegun = true;
  }

  private async answerPasswordPrompt(): Promise<void> {
    const prompt = passwordPrompt(this.options.nonce);
    const asked = this.errors.pending.split(prompt).length - 1;
    if (asked === 0) return;
    if (asked > 1) return this.end({ reason: "password-wrong", status: undefined });
    if (this.passwordAsked) return;
    this.passwordAsked = true;
    this.stopWatching();
    const password = await this.options.password?.().catch(() => undefined);
    this.awaited = undefined;
    this.watch();
    if (password === undefined) return this.end({ reason: "password-missing", status: undefined });
    if (this.ended === undefined) this.child.stdin.write(`${password.reveal()}\n`);
  }

  private complete(id: number, part: { raw?: RawAnswer; stderr?: string }): void {
    const entry = this.pending.get(id);
    if (entry === undefined) return;
    Object.assign(entry, part);
    if (entry.raw === undefined || entry.stderr === undefined) return;
    this.pending.delete(id);
    const status = entry.raw.status === "skip" ? undefined : entry.raw.status;
    entry.resolve({ status, stdout: entry.raw.stdout, stderr: entry.stderr });
    this.watch();
  }

  private onExit(status: number | null): void {
    void this.end({ reason: "exit", status: status ?? undefined });
  }

  /** Restart the timeout of the oldest request; called whenever a byte was transferred. */
  private watch(): void {
    this.stopWatching();
    if (this.ended !== undefined) return;
    const oldest = this.pending.values().next().value;
    if (this.pid !== undefined && oldest === undefined) return;
    const connecting = this.options.connectPatience ?? 30_000;
    const entry = this.pid === undefined ? undefined : oldest;
    if (this.awaited === undefined || this.awaited.entry !== entry)
      this.awaited = { entry, end: performance.now() + (entry?.longest ?? connecting) };
    const left = Math.max(0, this.awaited.end - performance.now());
    const silence = entry === undefined ? connecting : (entry.request.timeoutMs ?? usualPatience);
    const reason = entry === undefined || silence <= left ? "silence" : "endless";
    this.timer = setTimeout(() => void this.end({ reason, status: undefined }), Math.min(silence, left));
    this.timer.unref();
  }

  private stopWatching(): void {
    clearTimeout(this.timer);
  }

  private end(how: Pick<Ending, "reason" | "status" | "cause">): Promise<void> {
    this.ending ??= this.finish(how);
    return this.ending;
  }

  private async finish(how: Pick<Ending, "reason" | "status" | "cause">, error?: QuorateError): Promise<void> {
    this.stopWatching();
    this.hasHung = error !== undefined || (this.pid !== undefined && how.reason === "silence");
    const facts = { ready: this.pid !== undefined, chatter: this.output.chatter, stderr: this.errors.pending.trim() };
    this.child.stdin.destroy();
    if (this.child.pid !== undefined && this.child.exitCode === null && this.child.signalCode === null)
      killGroup(this.child.pid);
    this.ended = error ?? (await this.options.explain({ ...facts, ...how }));
    this.markReady();
    for (const entry of this.pending.values()) entry.reject(this.ended);
    this.pending.clear();
    this.child.stdout.destroy();
    this.child.stderr.destroy();
    this.markOver();
  }
}

const pause = (milliseconds: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, milliseconds).unref());

/** Kill the child, which leads its own process group, and what it started in that group. */
function killGroup(pid: number): void {
  try {
    process.kill(-pid, "SIGKILL");
  } catch {
    // It has just ended by itself.
  }
}
