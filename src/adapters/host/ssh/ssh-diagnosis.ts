/**
 * Collects what the operator needs to fix a refused connection: fingerprints of host keys and of the keys that ssh
 * offers. OpenSSH's own tools are run for this, only after a failure; if one fails, its details are left out.
 */
import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { homedir } from "node:os";
import { adviceWord } from "../../../base/errors/advice.ts";
import { effectiveConfig, type SshConfig } from "./ssh-config.ts";
import { sshDestination, type SshOptions, type SshTarget } from "./ssh-target.ts";

interface HostKeyDetails {
  found?: string;
  expected?: string;
  next: string;
}

/** Fingerprints of an unknown host key, or of the recorded and the offered key. */
export async function hostKeyDetails(
  code: "E_SSH_HOST_KEY_UNKNOWN" | "E_SSH_HOST_KEY_CHANGED",
  target: SshTarget,
  options: SshOptions,
  words: string,
): Promise<HostKeyDetails> {
  const config = effectiveConfig(target, options);
  const address = config("hostname")[0] ?? target.host;
  const port = config("port")[0] ?? "22";
  const recordedAs = config("hostkeyalias")[0] ?? (port === "22" ? address : `[${address}]:${port}`);
  if (code === "E_SSH_HOST_KEY_CHANGED") {
    const offered = /SHA256:[A-Za-z0-9+/]+/.exec(words)?.[0];
    // The text may come from the host's own banner, so it may only select one of the files that ssh reads.
    const named = /Offending \S+ key in (\S+?):\d+/.exec(words)?.[1];
    const file = knownHosts(config).find((path) => path === named);
    const listed = file === undefined ? "" : await ask("ssh-keygen", ["-l", "-F", recordedAs, "-f", file], options);
    const recorded = [...listed.matchAll(/SHA256:[A-Za-z0-9+/]+/g)].map(([print]) => print);
    return {
      ...(offered === undefined ? {} : { found: offered }),
      expected: recorded.length === 0 ? `the key recorded in ${file ?? "known_hosts"}` : recorded.join(", "),
      next: `find out why the key changed; only if the host was really reinstalled: ssh-keygen -R ${adviceWord(recordedAs)}${file === undefined ? "" : ` -f ${adviceWord(file)}`}`,
    };
  }
  const behindJump = (config("proxyjump")[0] ?? "none") !== "none" || (config("proxycommand")[0] ?? "none") !== "none";
  const scanned = behindJump ? "" : await ask("ssh-keyscan", ["-T", "5", "-p", port, address], options);
  const prints = scanned === "" ? "" : await ask("ssh-keygen", ["-l", "-f", "-"], options, scanned);
  const offered = prints.split("\n").flatMap((line) => {
    const [, print, , kind] = /^\d+ (SHA256:\S+) (.*) \((\S+)\)$/.exec(line.trim()) ?? [];
    return print === undefined ? [] : [`${kind} ${print}`];
  });
  const command = ["ssh", ...sshDestination(target, options.environment).filter((word) => word !== "--"), "true"];
  return {
    ...(offered.length === 0 ? {} : { found: offered.join(", ") }),
    next: `compare the fingerprint with the host's own (on its console: ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub); then record it: ${command.map(adviceWord).join(" ")}`,
  };
}

/** The files with known host keys that ssh reads. */
const knownHosts = (config: SshConfig): string[] =>
  ["userknownhostsfile", "globalknownhostsfile"]
    .flatMap((keyword) => config(keyword).flatMap((line) => line.split(" ")))
    .map((path) => path.replace(/^~(?=\/)/, homedir()));

/** The keys that ssh offers, and the first encrypted one that no agent holds: its passphrase cannot be entered here. */
export async function deniedDetails(
  target: SshTarget,
  options: SshOptions,
  words: string,
): Promise<{ found: string; next?: string; encrypted?: string }> {
  const config = effectiveConfig(target, options);
  const agent = (await ask("ssh-add", ["-l"], options)).split("\n").filter((line) => line.includes("SHA256:"));
  const files = await Promise.all(
    config("identityfile").map((file) =>
      describeKey(file.replace(/^~(?=\/)/, options.environment?.["HOME"] ?? homedir()), options),
    ),
  );
  const keys = files.filter((key) => key !== undefined);
  const offered = [...agent.map((line) => `agent: ${line}`), ...keys.map(({ path, print }) => `${path}: ${print}`)];
  const locked = keys.find(
    ({ path, print, encrypted }) =>
      encrypted && !agent.some((line) => line.includes(/SHA256:\S+/.exec(print)?.[0] ?? path)),
  );
  const user = config("user")[0] ?? target.user ?? "the user";
  return {
    found: `${lastLine(words)}; offered ${offered.length === 0 ? "no key" : offered.join("; ")}`,
    ...(locked === undefined
      ? {
          next: `add one of these public keys for ${user} on the host, for example with ssh-copy-id, or correct the user or the identity`,
        }
      : { next: `load it first: ssh-add ${adviceWord(locked.path)}`, encrypted: locked.path }),
  };
}

async function describeKey(
  path: string,
  options: SshOptions,
): Promise<{ path: string; print: string; encrypted: boolean } | undefined> {
  const text = await readFile(path, "utf8").catch(() => undefined);
  if (text === undefined) return undefined;
  const print = (await ask("ssh-keygen", ["-l", "-f", path], options)).trim();
  return { path, print: print === "" ? "no fingerprint is available" : print, encrypted: isEncrypted(text) };
}

/** An OpenSSH key names its cipher right after the magic string; older formats contain the word ENCRYPTED. */
export function isEncrypted(keyFile: string): boolean {
  const body = /-----BEGIN OPENSSH PRIVATE KEY-----([A-Za-z0-9+/=\s]+)-----END/.exec(keyFile)?.[1];
  if (body === undefined) return keyFile.includes("ENCRYPTED");
  const bytes = Buffer.from(body, "base64");
  const magic = Buffer.from("openssh-key-v1\0");
  if (!bytes.subarray(0, magic.length).equals(magic) || bytes.length < magic.length + 4) return false;
  const length = bytes.readUInt32BE(magic.length);
  return bytes.subarray(magic.length + 4, magic.length + 4 + Math.min(length, 64)).toString("latin1") !== "none";
}

/** Standard output of a tool; empty when it fails or takes longer than ten seconds. */
function ask(program: string, argv: readonly string[], { environment }: SshOptions, input = ""): Promise<string> {
  return new Promise((resolve) => {
    const options = { env: environment, timeout: 10_000, maxBuffer: 1_048_576 };
    const child = execFile(program, [...argv], options, (error, stdout) => resolve(error === null ? stdout : ""));
    child.stdin?.on("error", () => undefined);
    child.stdin?.end(input);
  });
}

const lastLine = (text: string): string => text.trim().split("\n").at(-1) ?? "";
