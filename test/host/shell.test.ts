/** @module-tag slow */
import { spawn, type ChildProcessWithoutNullStreams } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { lostShell } from "../../src/adapters/host/commands/command-failure.ts";
import { remoteCommand, shellProgram } from "../../src/adapters/host/shell-loop.ts";
import { Shell, type ShellOptions } from "../../src/adapters/host/shell.ts";

const nonce = "0123456789abcdef01234567";
const children: ChildProcessWithoutNullStreams[] = [];

/** Starts a shell with a command line, as sshd does: `SHELL -c COMMAND`. */
function open(command: string, options: Partial<ShellOptions> = {}): Shell {
  const child = spawn("sh", ["-c", command], { detached: true, stdio: "pipe" });
  children.push(child);
  return new Shell(child, { nonce, explain: (ending) => lostShell("h", ending), ...options });
}

const program = shellProgram(nonce);
const text = (answer: { stdout: Buffer }): string => answer.stdout.toString("utf8");
const bytes = (content: string) => async () => new TextEncoder().encode(content);

describe("a shell", () => {
  let shell: Shell;
  let folder: string;
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), "quorate-shell-"));
    shell = open(program);
  });
  afterEach(async () => {
    await shell.close();
    for (const child of children.splice(0))
      if (child.exitCode === null && child.pid !== undefined) child.kill("SIGKILL");
    await rm(folder, { recursive: true, force: true });
  });

  it("returns standard output, standard error and exit status", async () => {
    const answer = await shell.run({ script: "echo out; echo err >&2; exit 3" });
    expect([answer.status, text(answer), answer.stderr]).toEqual([3, "out\n", "err\n"]);
  });

  it("returns output without a trailing newline, and empty output", async () => {
    const answers = await Promise.all([shell.run({ script: "printf abc" }), shell.run({ script: ":" })]);
    expect(answers.map(text)).toEqual(["abc", ""]);
  });

  it("returns binary output unchanged", async () => {
    const answer = await shell.run({ script: "printf '\\000\\377\\n\\n'" });
    expect([...answer.stdout]).toEqual([0, 255, 10, 10]);
  });

  it("runs each script with the initial folder, variables, options and umask", async () => {
    await shell.run({ script: "cd /tmp; x=1; set -e; umask 0" });
    expect(text(await shell.run({ script: 'echo "$PWD [${x-}] $(umask)"; false; echo on' }))).toBe("/ [] 0077\non\n");
  });

  it("uses the C locale", async () => {
    expect(text(await shell.run({ script: 'echo "$LC_ALL"' }))).toBe("C\n");
  });

  it("passes a payload only to its own script", async () => {
    const [first, second] = await Promise.all(
      shell.chain([{ script: "cat", payload: bytes("one\ntwo") }, { script: "cat" }]),
    );
    expect([text(first!), text(second!)]).toEqual(["one\ntwo", ""]);
  });

  it("runs the next script correctly when one leaves its payload unread", async () => {
    const payload = async (): Promise<Uint8Array> => new Uint8Array(1_000_000).fill(10);
    const answers = await Promise.all([shell.run({ script: "exit 4", payload }), shell.run({ script: "echo next" })]);
    expect(answers.map((answer) => answer.status)).toEqual([4, 0]);
    expect(text(answers[1])).toBe("next\n");
  });

  it("skips the rest of a chain after a failure, but not the next chain", async () => {
    const made = join(folder, "made");
    const chain = shell.chain([
      { script: "false" },
      { script: `touch ${made}` },
      { script: `cat >${made}`, payload: bytes("x") },
    ]);
    const after = shell.run({ script: "echo after" });
    expect((await Promise.all(chain)).map((answer) => answer.status)).toEqual([1, undefined, undefined]);
    expect(text(await after)).toBe("after\n");
    expect(existsSync(made)).toBe(false);
  });

  it("skips the rest of a chain when a payload cannot be read", async () => {
    const made = join(folder, "made");
    const chain = shell.chain([
      { script: "cat", payload: () => Promise.reject(new Error("gone")) },
      { script: `touch ${made}` },
    ]);
    await expect(Promise.all(chain)).rejects.toThrow("gone");
    await Promise.allSettled(chain);
    expect((await shell.run({ script: "echo fine" })).status).toBe(0);
    expect(existsSync(made)).toBe(false);
  });

  it("does not run a truncated script", async () => {
    const made = join(folder, "made");
    const child = spawn("sh", ["-c", program], { stdio: ["pipe", "ignore", "ignore"] });
    const script = `touch ${made}\nsleep 0\n#${nonce}`;
    child.stdin.end(`1 1 ${script.length} 0\n${script.slice(0, -5)}`);
    await new Promise((resolve) => child.on("exit", resolve));
    expect(existsSync(made)).toBe(false);
  });

  it("rejects all pending scripts with the same error when its process is killed", async () => {
    const waiting = [shell.run({ script: "sleep 60" }), shell.run({ script: "echo never" })];
    await expect.poll(() => shell.pid).toBeDefined();
    process.kill(shell.pid as number, "SIGKILL");
    const reasons = (await Promise.allSettled(waiting)).map((result) =>
      result.status === "rejected" ? (result.reason as QuorateError) : undefined,
    );
    expect(reasons[0]?.code).toBe("E_HOST_LOST");
    expect(reasons[1]).toBe(reasons[0]);
    await expect(shell.run({ script: ":" })).rejects.toBe(reasons[0]);
  });

  it("rejects a script that prints nothing before the timeout", async () => {
    await expect(shell.run({ script: "sleep 60", timeoutMs: 100 })).rejects.toMatchObject({ code: "E_HOST_SILENT" });
  });

  it("restarts the timeout when a slow script prints something", async () => {
    expect(
      (await shell.run({ script: "for i in 1 2 3 4; do echo $i; sleep 0.2; done", timeoutMs: 2_000 })).status,
    ).toBe(0);
  });

  it("rejects a script or a login that keeps printing and does not end", async () => {
    const dots = "while :; do printf .; sleep 0.05; done";
    const error: unknown = await shell.run({ script: dots, timeoutMs: 1_000 }).catch((reason: unknown) => reason);
    expect(error).toMatchObject({ code: "E_HOST_SILENT", message: expect.stringContaining("kept printing") as string });
    const login = open(dots, { connectPatience: 1_000 });
    await expect(login.run({ script: ":" })).rejects.toThrow();
    await login.close();
  });

  it("rejects output above the size limit", async () => {
    const greedy = open(program, { outputLimit: 10_000 });
    await expect(
      greedy.run({ script: "while :; do echo yyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyy; done" }),
    ).rejects.toMatchObject({ code: "E_HOST_OUTPUT" });
    await greedy.close();
  });

  it("completes running scripts before it closes", async () => {
    const made = join(folder, "made");
    const answer = shell.run({ script: `sleep 0.1; echo done >${made}` });
    await shell.close();
    expect((await answer).status).toBe(0);
    expect(await readFile(made, "utf8")).toBe("done\n");
  });

  it("leaves no process behind when it closes", async () => {
    await shell.run({ script: ":" });
    const pid = shell.pid as number;
    await shell.close();
    expect(existsSync(`/proc/${pid}/cmdline`) && (await readFile(`/proc/${pid}/cmdline`, "utf8"))).toBeFalsy();
  });

  it("ignores what the login shell prints first", async () => {
    const chatty = open(`echo Welcome to h; echo news >&2; ${remoteCommand(nonce, "none")}`);
    const answer = await chatty.run({ script: "echo mine; echo complaint >&2" });
    expect([text(answer), answer.stderr]).toEqual(["mine\n", "complaint\n"]);
    await chatty.close();
  });

  it("reports the output of a login that starts no shell", async () => {
    let reported: unknown;
    const none = open("echo This account is currently not available.; exit 1", {
      explain: (ending) => {
        reported = ending;
        return lostShell("h", ending);
      },
    });
    await expect(none.run({ script: ":" })).rejects.toBeInstanceOf(QuorateError);
    expect(reported).toMatchObject({
      ready: false,
      status: 1,
      reason: "exit",
      chatter: "This account is currently not available.",
    });
  });

  it("rejects when no shell starts before the timeout", async () => {
    const mute = open("sleep 60", { connectPatience: 100 });
    await expect(mute.run({ script: ":" })).rejects.toMatchObject({ code: "E_HOST_SILENT" });
  });
});
