/** The hosts of a cluster file for which ssh is not run: this machine, and those that the file rules it out for. */
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { hostname } from "node:os";
import { QuorateError } from "../../../base/errors/errors.ts";
import { byHand, repeating, withBlank, withoutCluster } from "../../../base/errors/advice.ts";
import { lostShell } from "../commands/command-failure.ts";
import { remoteCommand } from "../shell-loop.ts";
import { Shell, type Ending } from "../shell.ts";
import type { SshOptions, SshTarget } from "./ssh-target.ts";

export const isThisMachine = ({ machine }: SshTarget): boolean => machine === hostname();

/** @returns undefined for a host that is reached with ssh @throws QuorateError E_HOST_UNREACHABLE */
export function shellWithoutSsh(name: string, target: SshTarget, options: SshOptions): Shell | undefined {
  if (isThisMachine(target)) return openShellHere(name, target, options);
  if (target.isOff !== true) return undefined;
  throw new QuorateError(
    "E_HOST_UNREACHABLE",
    { subject: name, text: "the cluster file has no SSH for its host" },
    {
      where: name,
      remedies: [
        byHand`run quorate on that host, or adopt the cluster with ${withBlank(withoutCluster("adopt", "HOST..."))}`,
      ],
    },
  );
}

function openShellHere(name: string, { become }: SshTarget, options: SshOptions): Shell {
  const nonce = randomBytes(12).toString("hex");
  // In its own session, so that Ctrl-C reaches only quorate. The current directory may be data that is moved.
  const child = spawn("sh", ["-c", remoteCommand(nonce, become)], { detached: true, stdio: "pipe", cwd: "/" });
  return new Shell(child, {
    name,
    nonce,
    password: options.sudoPassword,
    waitForReady: become === "sudo-password",
    explain: (ending) => (ending.ready ? lostShell(name, ending) : notRoot(name, ending)),
  });
}

const notRoot = (name: string, { stderr, reason }: Ending): QuorateError =>
  new QuorateError("E_NOT_ROOT", `${name} is on this machine, where no shell could be started as root`, {
    where: name,
    found: stderr.trim() || reason,
    remedies: [repeating`run the same command with sudo`],
  });
