/**
 * Passwords and passphrases. They come from a file or file descriptor that a flag or the environment names, or are
 * typed without echo; not from a command line, where every user of the machine could read them. Only etcdctl's own
 * flags take a password.
 */
import { statSync } from "node:fs";
import { resolve } from "node:path";
import type { Command } from "commander";
import { adviceWord, again } from "../base/errors/advice.ts";
import { QuorateError } from "../base/errors/errors.ts";
import { readSecretLine } from "../base/files/secret-file.ts";
import { Secret } from "../adapters/pki/secret.ts";
import { ask, withQuestions } from "./ask.ts";
import { declareUser } from "./connection/flags.ts";
import type { Session } from "./session.ts";
import { headings, underHeading } from "./verb.ts";

export interface SecretOptions {
  readonly sudoPasswordFile?: string;
  readonly passphraseFile?: string;
  readonly encryptCaKey?: boolean;
}

/** @param ca use: the verb may use the CA's key. make: it may create that key too */
export function declareSecrets(command: Command, { ca }: { ca?: "use" | "make" } = {}): void {
  underHeading(command, headings.passwords, () => declarePasswords(command, ca));
}

/** For a verb that may send keys or data to the hosts. */
export function declareLoggedInput(command: Command): void {
  underHeading(command, headings.passwords, () =>
    command.option("--accept-logged-input", "send keys and data also to hosts where sudo records its input"),
  );
}

function declarePasswords(command: Command, ca: "use" | "make" | undefined): void {
  command.option(
    "--sudo-password-file <path>",
    "file with the password for sudo on the hosts (QUORATE_SUDO_PASSWORD_FILE); else it is asked for",
  );
  declareUser(command);
  if (ca === undefined) return;
  command.option(
    "--passphrase-file <path>",
    "file with the passphrase of the CA's key (QUORATE_PASSPHRASE_FILE); else it is asked for",
  );
  if (ca === "make") command.option("--encrypt-ca-key", "protect a CA key that is made now with a passphrase");
}

export interface Secrets {
  sudoPassword(member: string): Promise<Secret>;
  passphrase(purpose: "protect" | "unlock"): Promise<Secret | undefined>;
  /** Passphrase of a state file; protect: for a new file. */
  statePassphrase(purpose: "protect" | "unlock"): Promise<Secret>;
  /** Password of an etcd user. It is always typed. */
  userPassword(user: string): Promise<Secret>;
}

/** The password for sudo and the CA's passphrase are read or asked for at most once in a run. */
export function secretsOf(session: Session, options: SecretOptions): Secrets {
  const { env } = session.terminal;
  const sudoFile = options.sudoPasswordFile ?? env["QUORATE_SUDO_PASSWORD_FILE"];
  const passphraseFile = options.passphraseFile ?? env["QUORATE_PASSPHRASE_FILE"];
  let sudo: Promise<Secret> | undefined;
  let passphrase: Promise<Secret | undefined> | undefined;
  return {
    sudoPassword(member) {
      sudo ??= obtainSecret(
        session,
        sudoFile,
        `Password for sudo on ${member} and the other hosts: `,
        "--sudo-password-file",
      );
      return sudo;
    },
    statePassphrase: (purpose) =>
      purpose === "protect" && (passphraseFile === undefined || passphraseFile === "")
        ? chooseNew(session, "passphrase for the state file")
        : obtainSecret(session, passphraseFile, "Passphrase of the state file: ", "--passphrase-file"),
    userPassword(user) {
      if (!session.terminal.interactive) throw noTerminalFor(user);
      return chooseNew(session, `password of the user ${user}`);
    },
    passphrase(purpose) {
      if (purpose === "protect" && passphraseFile === undefined && options.encryptCaKey !== true)
        return Promise.resolve(undefined);
      passphrase ??=
        purpose === "protect" && passphraseFile === undefined
          ? chooseNew(session, "passphrase for the CA's key")
          : obtainSecret(session, passphraseFile, "Passphrase of the CA's key: ", "--passphrase-file");
      return passphrase;
    },
  };
}

/** @param flag names a file with the secret @throws QuorateError E_NO_TERMINAL, E_USAGE */
export async function obtainSecret(
  session: Session,
  file: string | undefined,
  question: string,
  flag: string,
): Promise<Secret> {
  if (file !== undefined && file !== "") return readSecret(session, file);
  if (!session.terminal.interactive) throw noTerminal(question.replace(/: $/, ""), flag);
  return new Secret(await ask(session, question, { hidden: true }));
}

async function chooseNew(session: Session, what: string): Promise<Secret> {
  if (!session.terminal.interactive) throw noTerminal(`A new ${what}`, "--passphrase-file");
  const [first, second] = await withQuestions(
    session,
    async (ask) => [await ask(`New ${what}: `), await ask("Repeat it: ")] as const,
    { hidden: true },
  );
  if (first === second && first !== "") return new Secret(first);
  throw new QuorateError("E_USAGE", first === second ? `the ${what} is empty` : "the two entries differ", {
    where: what,
    remedies: [again],
  });
}

const noTerminal = (what: string, flag: string): QuorateError =>
  new QuorateError("E_NO_TERMINAL", `${what} is needed, and there is no terminal to ask at`, {
    next: `give it with ${flag} FILE`,
  });

const noTerminalFor = (user: string): QuorateError =>
  new QuorateError("E_NO_TERMINAL", `the password of the user ${user} must be typed, and there is no terminal`, {
    next: "name a file or an environment variable in the cluster file",
  });

/** Read the first line of a file, or of a pipe such as /dev/fd/3. Warn when other users can read the file. */
function readSecret(session: Session, path: string): Secret {
  try {
    const file = resolve(session.terminal.cwd, path);
    const stat = statSync(file);
    if (stat.isFile() && (stat.mode & 0o077) !== 0)
      session.warn(`${path} holds a secret, and others on this machine can read it: chmod 600 ${adviceWord(path)}`);
    const { text, flaw } = readSecretLine(file);
    if (flaw !== undefined)
      session.warn(`${path} ${flaw}, so its secret is not what you would type; keep the file if it encrypted anything`);
    return new Secret(text);
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause);
    throw new QuorateError("E_USAGE", `the secret in ${path} cannot be read: ${reason}`, {
      where: path,
      next: "name a file that you can read",
      cause,
    });
  }
}
