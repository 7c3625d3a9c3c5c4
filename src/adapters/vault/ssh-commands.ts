/** Runs scripts on a vault's host, as the login user, over one connection of the operator's OpenSSH. */
import { spawn, type ChildProcessWithoutNullStreams as Child } from "node:child_process";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import type { SshVaultSpec } from "../../cluster-file/vault-url.ts";
import { workFolder, type WorkFolder } from "../../base/files/work-folder.ts";
import { awaitedLater } from "../../base/files/write-stream.ts";
import { quote } from "../host/quote.ts";
import { scriptLine } from "../host/shell-script.ts";
import { effectiveConfig, sessionOptions, sshLimits } from "../host/ssh/ssh-config.ts";
import { sshDestination } from "../host/ssh/ssh-target.ts";
import type { Chunks } from "./vault.ts";

/** Precedes the output of a script, since rc files of the login shell may print something first. */
const greeting = "quorate-output-follows";

export type VaultScript =
  | "upload"
  | "publish"
  | "confirm"
  | "read"
  | "read-all"
  | "scan"
  | "remove"
  | "remove-all"
  | "sweep";

export function sshCommands({ host, user, port }: SshVaultSpec) {
  const target = {
    kind: "ssh",
    host,
    user,
    port,
    identity: undefined,
    jump: undefined,
    become: "none",
    ports: "direct",
  } as const;
  let options: string[] | undefined;
  let folder: Promise<WorkFolder> | undefined;
  let master: { child: Child; ready: Promise<unknown> } | undefined;
  const ssh = (own: readonly string[], script: string, words: readonly string[]): Child => {
    options ??= [...sshLimits(10), ...sessionOptions(effectiveConfig(target, {})), ...sshDestination(target)];
    const command = ["sh", "-c", `printf ${greeting}; umask 077; export LC_ALL=C; ${script}`, "sh", ...words];
    return spawn("ssh", ["-T", "-e", "none", ...own, ...options, command.map(quote).join(" ")], { detached: true });
  };
  /** The connection ends with its input, and so with this process. A lost one is made again at the next call. */
  async function connect(): Promise<string[]> {
    const socket = ["-S", join((await (folder ??= workFolder())).path, "ssh")];
    if (master === undefined) {
      const child = ssh([...socket, "-o", "ControlMaster=yes", "-o", "ControlPersist=no"], "echo; exec cat", []);
      for (const event of ["exit", "error"]) child.once(event, () => (master = undefined));
      master = { child, ready: outputOf(child).next() };
    }
    await master.ready;
    return socket;
  }
  return {
    /** @param script the name of a file in scripts/ @param words its arguments */
    async *run(script: VaultScript, words: readonly string[], signal?: AbortSignal, input: Chunks = []) {
      const child = ssh(await connect(), scriptLine(`vault/scripts/${script}.sh`), words);
      // The connection holds the pipes of its commands, so they do not close when a command is ended.
      const stop = (): void => {
        child.kill();
        for (const pipe of child.stdio) pipe?.destroy();
      };
      signal?.addEventListener("abort", stop);
      try {
        signal?.throwIfAborted();
        const sent = awaitedLater(pipeline(input, child.stdin));
        yield* outputOf(child);
        await sent;
      } finally {
        signal?.removeEventListener("abort", stop);
        stop();
      }
    },
    async close(): Promise<void> {
      master?.child.kill();
      await (await folder)?.remove();
    },
  };
}

async function* outputOf(child: Child): AsyncGenerator<Buffer> {
  let complaint = "";
  child.stderr.on("data", (chunk: Buffer) => (complaint = `${complaint}${chunk.toString()}`.slice(-400)));
  const ended = awaitedLater(new Promise((resolve, reject) => child.once("close", resolve).once("error", reject)));
  let before: Buffer | undefined = Buffer.alloc(0);
  for await (const chunk of child.stdout as AsyncIterable<Buffer>) {
    if (before === undefined) yield chunk;
    else {
      before = Buffer.concat([before.subarray(-greeting.length), chunk]);
      if (!before.includes(greeting)) continue;
      yield before.subarray(before.indexOf(greeting) + greeting.length);
      before = undefined;
    }
  }
  if ((await ended) !== 0) throw new Error(complaint.trim().split(/\r?\n/).at(-1) || "the connection ended");
  if (before !== undefined) throw new Error("the account does not run commands");
}
