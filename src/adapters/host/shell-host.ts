/** A Host over one shell, local or remote. Connects on first use and again after a lost connection. */
import { randomBytes } from "node:crypto";
import { QuorateError, type ErrorCode } from "../../base/errors/errors.ts";
import { failureOf } from "./commands/command-failure.ts";
import { commandsFor } from "./commands/commands.ts";
import type { Command } from "./commands/command.ts";
import type { SupervisedMember } from "./commands/supervisor-commands.ts";
import type { Host, HostAction, HostObservation, HostQuestion, LockHolder, Reachable } from "./host.ts";
import { lockScript, unlockScript } from "./lock-script.ts";
import { loggedInputRefusal, sendsSecret } from "./logged-input.ts";
import { observeScript } from "./observe/observe-script.ts";
import { parseHolder, parseObservation, type ReadIdentity } from "./observe/observe-parse.ts";
import { shellScript } from "./shell-script.ts";
import type { Answer, Request, Shell } from "./shell.ts";

export interface ShellHostOptions {
  /** quorate's own folder on the host, which holds the lock. Absolute. */
  readonly state: string;
  /** The supervisor of the host's member. Without it, the host can do every action except those of a supervisor. */
  readonly service?: SupervisedMember["service"];
  /** Reads cluster and member ID from the first 512 bytes of a write-ahead log. */
  readonly readIdentity: ReadIdentity;
  /** Whether the host has accepted a login, which may be long before its shell is ready. */
  readonly hasLogin?: () => boolean;
  /** Its shell runs under sudo. */
  readonly usesSudo?: boolean;
  /** Secrets are sent also where sudo records its input. */
  readonly acceptsLoggedInput?: boolean | undefined;
}

const lockFailures: Partial<Record<ErrorCode, Reachable["lockFailure"]>> = {
  E_NO_SPACE: "full",
  E_READ_ONLY: "read-only",
};

const hungMs = 180_000;

export class ShellHost implements Host {
  roundTrips = 0;
  private shell: Shell | undefined;
  private lockedBy: Shell | undefined;
  private lockFailure: Reachable["lockFailure"];
  /** Its lock has been asked for. What only observes, as `serve` does, must see at once that the host is back. */
  private isOfRun = false;
  private hungUntil: number | undefined;
  private underWay = 0;
  private isAbandoned = false;
  /** undefined until the host has been asked. */
  private isInputLogged: boolean | undefined;
  readonly name: string;
  private readonly open: () => Shell;
  private readonly options: ShellHostOptions;
  private readonly isLocal: boolean;

  /**
   * @param open starts a shell. It must return at once; if the start fails, the shell rejects all requests
   * @param isLocal whether the host is this machine
   */
  constructor(name: string, open: () => Shell, options: ShellHostOptions, isLocal: boolean = false) {
    this.name = name;
    this.open = open;
    this.options = options;
    this.isLocal = isLocal;
  }

  observe(question: HostQuestion): Promise<HostObservation> {
    return this.count(async () => {
      try {
        const nonce = randomBytes(12).toString("hex");
        const asked = Date.now();
        const answer = await this.run({ intent: "observe the host", script: observeScript(question, nonce) });
        const seen = parseObservation(answer.stdout, nonce, question, [asked, Date.now()], this.options.readIdentity);
        if (question.only === undefined) this.isInputLogged = seen.logsInput === true;
        return this.lockFailure === undefined ? seen : { ...seen, lockFailure: this.lockFailure };
      } catch (error) {
        if (error instanceof QuorateError) return { reach: "unreachable", error };
        throw error;
      }
    });
  }

  act(actions: readonly HostAction[], progress?: (bytesSent: number) => void): Promise<void> {
    let sent = 0;
    const report = progress && ((bytes: number) => progress((sent += bytes)));
    return this.count(() => this.runAll(actions, report));
  }

  lock(holder: LockHolder, steal = false): Promise<LockHolder | undefined> {
    return this.count(async () => {
      this.lockedBy = undefined;
      this.isOfRun = true;
      const shell = this.connected();
      const command = { intent: "take the lock", script: lockScript(this.options.state, holder, steal) };
      const answer = await shell.run(command);
      const failure = answer.status === 0 ? undefined : failureOf(this.name, command, answer);
      this.lockFailure = failure && lockFailures[failure.code];
      if (failure !== undefined) throw failure;
      const [verdict = "", ...rest] = answer.stdout.toString("utf8").split("\n");
      if (verdict === "held") return parseHolder(rest.join("\n"));
      this.lockedBy = shell;
      return undefined;
    });
  }

  unlock(): Promise<void> {
    return this.count(async () => {
      const held = this.lockedBy;
      this.lockedBy = undefined;
      // The lock was released when the shell that held it ended.
      if (held === undefined || held.ended !== undefined) return;
      await this.run({ intent: "release the lock", script: unlockScript(this.options.state) });
    });
  }

  async logsInput(): Promise<boolean> {
    if (this.options.usesSudo !== true) return false;
    this.isInputLogged ??= await this.count(async () => {
      const { stdout } = await this.connected().run({ script: shellScript("host/scripts/observe-input-log.sh") });
      return stdout.includes("logs-input yes");
    });
    return this.isInputLogged;
  }

  hasAnswered(): boolean {
    return this.shell?.pid !== undefined || this.options.hasLogin?.() === true;
  }

  abandon(): void {
    this.isAbandoned = true;
  }

  async close(): Promise<void> {
    const shell = this.shell;
    this.shell = undefined;
    this.lockedBy = undefined;
    await (this.isAbandoned ? shell?.kill() : shell?.close());
  }

  /** Concurrent operations wait for the host at the same time, so they count as one round trip. */
  private async count<T>(operation: () => Promise<T>): Promise<T> {
    if (this.underWay === 0) this.roundTrips += 1;
    this.underWay += 1;
    try {
      return await operation();
    } finally {
      this.underWay -= 1;
    }
  }

  private async runAll(actions: readonly HostAction[], progress: Request["progress"]): Promise<void> {
    if (actions.length === 0) return;
    const { usesSudo, acceptsLoggedInput } = this.options;
    // A known answer is not awaited, since callers rely on the order in which they have sent their actions.
    if (
      usesSudo === true &&
      acceptsLoggedInput !== true &&
      actions.some(sendsSecret) &&
      (this.isInputLogged ?? (await this.logsInput()))
    )
      throw loggedInputRefusal(this.name);
    const commands = commandsFor(actions, { ...this.options, isLocal: this.isLocal });
    this.mayChange();
    const answers = this.connected().chain(
      commands.map(({ script, payload, timeoutMs, mostOutputBytes }) => ({
        script,
        payload,
        mostOutputBytes,
        ...(timeoutMs === undefined ? {} : { timeoutMs }),
        progress,
      })),
    );
    const results = await Promise.allSettled(answers);
    results.forEach((result, index) => {
      if (result.status === "rejected") throw result.reason;
      this.accept(commands[index] as Command, result.value);
    });
  }

  /** @throws QuorateError E_LOCK_LOST when the shell that held the lock has ended: another run may hold it by now */
  mayChange(): void {
    const ended = this.lockedBy?.ended;
    if (ended === undefined) return;
    throw new QuorateError(
      "E_LOCK_LOST",
      { subject: this.name, text: "the connection that held the lock was lost, so nothing more is changed" },
      { where: this.name, found: ended.message },
    );
  }

  private async run(command: Command): Promise<Answer> {
    const answer = await this.connected().run(command);
    this.accept(command, answer);
    return answer;
  }

  /** @throws QuorateError when the command failed. Skipped commands always come after the failed one */
  private accept(command: Command, answer: Answer): void {
    if (answer.status !== 0) throw failureOf(this.name, command, answer);
    command.answerBytes?.(answer.stdout);
    command.answer?.(answer.stdout.toString("utf8"));
  }

  private connected(): Shell {
    if (this.shell === undefined || (this.shell.ended !== undefined && !this.hasJustHung())) this.shell = this.open();
    return this.shell;
  }

  /** Every further command would wait as long, so for a while a run takes the host for unreachable, with that reason. */
  private hasJustHung(): boolean {
    if (!this.isOfRun || this.shell?.hasHung !== true) return false;
    this.hungUntil ??= performance.now() + hungMs;
    if (performance.now() < this.hungUntil) return true;
    this.hungUntil = undefined;
    return false;
  }
}
