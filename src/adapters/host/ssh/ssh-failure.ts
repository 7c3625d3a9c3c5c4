/**
 * Finds out why a shell could not be opened: because of ssh, sudo or the login shell. ssh exits with 255 for all errors
 * of its own, so its messages (in the C locale) decide which error it was.
 */
import { commandText } from "../../../base/errors/instructions.ts";
import { QuorateError, type ErrorCode, type ErrorDetails } from "../../../base/errors/errors.ts";
import { again, byHand, joined, repeating } from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import { lostShell } from "../commands/command-failure.ts";
import type { Ending } from "../shell.ts";
import { hasRecentLogin } from "./recent-logins.ts";
import { sshDestination, type SshOptions, type SshTarget } from "./ssh-target.ts";
import { deniedDetails, hostKeyDetails } from "./ssh-diagnosis.ts";

/** The first match counts. For example, ssh reports a changed key also as a failed verification. */
const sshWords: readonly (readonly [RegExp, ErrorCode, string])[] = [
  [
    /REMOTE HOST IDENTIFICATION HAS CHANGED/,
    "E_SSH_HOST_KEY_CHANGED",
    "the host key differs from the one in known_hosts",
  ],
  [
    /Host key verification failed|No \S+ host key is known for/,
    "E_SSH_HOST_KEY_UNKNOWN",
    "the host key is not in known_hosts",
  ],
  [
    /Bad configuration option|Bad owner or permissions on|terminating, \d+ bad configuration|Can't open user config file/,
    "E_SSH_CONFIG",
    "ssh refuses its configuration",
  ],
  [
    /ControlPath too long|too long for Unix domain socket/,
    "E_SOCKET_PATH",
    "the path of ssh's control socket is too long",
  ],
  [
    /UNPROTECTED PRIVATE KEY FILE|bad permissions/,
    "E_SSH_KEY_UNUSABLE",
    "the private key's file may be read by others, so ssh does not use it",
  ],
  [
    /Permission denied \((?:password|keyboard-interactive|,)+\)/,
    "E_SSH_PASSWORD_ONLY",
    "the host accepts passwords only",
  ],
  [
    /Permission denied|Too many authentication failures|No supported authentication methods/,
    "E_SSH_DENIED",
    "the host accepts none of the keys that ssh offers",
  ],
  [/Could not resolve hostname|Name or service not known/, "E_SSH_NAME", "the host's name does not resolve"],
  [/Connection refused/, "E_SSH_REFUSED", "the host's SSH port refuses the connection"],
  [
    /Connection timed out|Operation timed out|timed out during banner|Timeout, server/,
    "E_SSH_TIMEOUT",
    "the host does not answer; it is down or a firewall drops the connection",
  ],
  [
    /No route to host|Network is unreachable|Host is down/,
    "E_SSH_NO_ROUTE",
    "the host cannot be reached from this network",
  ],
  [/Unable to negotiate/, "E_SSH_ALGORITHMS", "ssh and the host have no algorithm in common"],
  [
    /invalid format|kex_exchange_identification|Connection (?:closed|reset) by|Bad protocol|banner/,
    "E_SSH_NOT_SSH",
    "the service at the host's SSH port does not speak SSH, or closes the connection at once",
  ],
];

/** The words of sudo, and those of sudo-rs (its src/common/error.rs and src/pam/error.rs). */
const sudoWords: readonly (readonly [RegExp, ErrorCode, string])[] = [
  [/must have a tty|no tty present|a terminal is required/i, "E_SUDO_TTY", "sudo requires a terminal"],
  [/incorrect (?:password|authentication) attempt/i, "E_SUDO_PASSWORD_WRONG", "sudo did not accept the password"],
  [
    /(?:a password|interactive authentication) is required|interaction (?:is )?required/i,
    "E_SUDO_PASSWORD_NEEDED",
    "sudo wants a password",
  ],
  [
    /not in the sudoers|not allowed to|may not run|I'm afraid I can't do that/,
    "E_SUDO_REFUSED",
    "the user may not become root",
  ],
  [/sudo: (?:command )?not found|sudo.*No such file/, "E_SUDO_REFUSED", "there is no sudo on the host"],
];

/** The error for an ssh shell that ended or could not be opened. @param name the host's name in messages */
export async function explainSsh(
  name: string,
  target: SshTarget,
  options: SshOptions,
  ending: Ending,
): Promise<QuorateError> {
  if (ending.ready) return lostShell(name, ending);
  const words = ending.stderr;
  const fail = (
    code: ErrorCode,
    message: string,
    details: Pick<ErrorDetails, "found" | "expected" | "next" | "remedies"> = {},
  ): QuorateError =>
    new QuorateError(
      code,
      { subject: name, text: message },
      {
        where: target.host,
        found: words === "" ? `exit status ${ending.status}` : words,
        cause: ending.cause,
        remedies: withDestination(code, target, options),
        ...details,
      },
    );

  switch (ending.reason) {
    case "spawn":
      return fail("E_SSH_MISSING", "the ssh program cannot be run", { found: String(ending.cause) });
    case "password-wrong":
      return fail("E_SUDO_PASSWORD_WRONG", "sudo did not accept the password", { found: "sudo asked again" });
    case "password-missing":
      return fail("E_SUDO_PASSWORD_NEEDED", "sudo requires a password, and none was supplied", {
        found: "no password",
      });
    case "closed":
      return lostShell(name, ending);
    case "endless":
    case "silence":
      if (ending.chatter !== "" || words !== "") return loginShell(fail, ending);
      return fail(
        "E_SSH_TIMEOUT",
        hasRecentLogin(target, options)
          ? "the host has accepted a login, but starts no shell in time"
          : "the host does not answer",
        { found: "no output before the timeout" },
      );
    case "output":
      return loginShell(fail, ending);
    case "exit":
      break;
  }
  const sudo = target.become === "none" ? undefined : sudoWords.find(([pattern]) => pattern.test(words));
  if (sudo !== undefined && ending.status !== 255) return fail(sudo[1], sudo[2]);
  if (target.become === "sudo-password" && words.includes("invalid option provided"))
    return fail("E_SUDO_PASSWORD_NEEDED", "this sudo lacks the option -p, which quorate needs to give it a password", {
      next: "update sudo-rs on the host to 0.2.5 or newer, or log in as root",
    });
  const ssh = ending.status === 255 ? sshWords.find(([pattern]) => pattern.test(words)) : undefined;
  if (ssh === undefined)
    return ending.status === 255 ? fail("E_HOST_UNREACHABLE", "ssh could not connect") : loginShell(fail, ending);
  const [, code, message] = ssh;
  if (code === "E_SSH_HOST_KEY_UNKNOWN" || code === "E_SSH_HOST_KEY_CHANGED")
    return fail(code, message, await hostKeyDetails(code, target, options, words));
  if (code === "E_SSH_REFUSED" && hasRecentLogin(target, options))
    return fail(code, "the host refuses a connection, right after it has accepted a login", {
      remedies: [
        byHand`wait a minute`,
        joined(
          ", and ",
          repeating`run the same command again: a firewall may limit the rate of logins, as \`ufw limit\` does`,
        ),
      ],
    });
  if (code === "E_SSH_DENIED") {
    const { encrypted, ...details } = await deniedDetails(target, options, words);
    return encrypted === undefined
      ? fail(code, message, details)
      : fail("E_SSH_KEY_UNUSABLE", `the key ${encrypted} is encrypted and no agent holds it`, details);
  }
  return fail(code, message);
}

/** @returns undefined where the catalogue's next step has no command for this host */
function withDestination(code: ErrorCode, target: SshTarget, { environment }: SshOptions): Remedy[] | undefined {
  const destination = sshDestination(target, environment).filter((word) => word !== "--");
  const ssh = (...words: readonly string[]): string => commandText({ argv: ["ssh", ...words] });
  if (code === "E_HOST_UNREACHABLE")
    return [byHand`check that ${ssh(...destination, "true")} works from this machine`, joined(", then ", again)];
  if (code === "E_SSH_CONFIG")
    return [byHand`correct what ssh names; ${ssh("-G", ...destination)} shows the effective configuration`];
  if (code === "E_SSH_ALGORITHMS")
    return [byHand`update the older of the two; ${ssh("-v", ...destination)} shows what each offers`];
  return undefined;
}

/** ssh connected, but the host did not run quorate's command: because of nologin, a forced command or an rc file. */
function loginShell(
  fail: (code: ErrorCode, message: string, details?: { found?: string }) => QuorateError,
  ending: Ending,
): QuorateError {
  const said = [ending.chatter, ending.stderr]
    .filter((text) => text !== "")
    .join("\n")
    .slice(0, 2_000);
  return fail("E_LOGIN_SHELL", "the login shell did not run quorate's commands", {
    found: said === "" ? `it ended with status ${ending.status} and printed nothing` : said,
  });
}
