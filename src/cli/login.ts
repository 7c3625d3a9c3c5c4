/** Options for the login on hosts, for the verbs that write a cluster file. */
import type { Command } from "commander";
import type { Draft } from "../cluster-file/draft.ts";
import { writtenPath } from "../cluster-file/file-context.ts";
import type { Session } from "./session.ts";
import { underHeading } from "./verb.ts";

export interface LoginOptions {
  readonly sshUser?: string | undefined;
  readonly sshPort?: string | undefined;
  readonly sshIdentity?: string | undefined;
  readonly sshJump?: string | undefined;
  readonly become?: "none" | "sudo" | "sudo-password";
}

export const declareLogin = (command: Command): Command =>
  underHeading(command, "Login on the hosts", () =>
    command
      .option("--ssh-user <user>", "login name on the hosts")
      .option("--ssh-port <port>", "TCP port of sshd")
      .option("--ssh-identity <path>", "private key file")
      .option("--ssh-jump <host>", "jump host")
      .addOption(
        command.createOption("--become <how>", "how to become root").choices(["none", "sudo", "sudo-password"]),
      ),
  );

/** The section `ssh` of the cluster file, with only the fields that were supplied. */
export function loginOf(session: Session, options: LoginOptions): NonNullable<Draft["ssh"]> {
  const { sshUser, sshPort, sshIdentity, sshJump, become } = options;
  const identity = sshIdentity && writtenPath(sshIdentity, session.terminal.cwd, session.file);
  const login = { user: sshUser, port: sshPort, identity, jump: sshJump, become };
  return Object.fromEntries(Object.entries(login).filter(([, value]) => value !== undefined));
}
