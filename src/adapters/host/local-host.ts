/** This machine as a host. The shell has the same loop and frames as on a remote host, without ssh. */
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { QuorateError } from "../../base/errors/errors.ts";
import { lostShell } from "./commands/command-failure.ts";
import type { Host } from "./host.ts";
import { ShellHost, type ShellHostOptions } from "./shell-host.ts";
import { shellProgram } from "./shell-loop.ts";
import { Shell, type Ending } from "./shell.ts";

/** @param name the member's name, which stands for the host in messages */
export function openLocalHost(name: string, options: ShellHostOptions): Host {
  return new ShellHost(name, () => openLocalShell(name), options, true);
}

/** @param name the host's name, for messages */
export function openLocalShell(name: string): Shell {
  const nonce = randomBytes(12).toString("hex");
  // In its own session, so that Ctrl-C in the terminal reaches only quorate, which then finishes the running step.
  const child = spawn("sh", ["-c", shellProgram(nonce)], { detached: true, stdio: "pipe" });
  return new Shell(child, { name, nonce, explain: (ending) => explainLocal(name, ending) });
}

function explainLocal(name: string, ending: Ending): QuorateError {
  const found = ending.stderr === "" ? ending.reason : ending.stderr;
  if (!ending.ready) {
    return new QuorateError(
      "E_HOST_UNREACHABLE",
      { subject: name, text: "no POSIX shell could be started on this machine" },
      {
        where: name,
        found,
        cause: ending.cause,
        next: "check that `sh -c true` works on this machine",
      },
    );
  }
  return lostShell(name, ending);
}
