/** The private directories in which ssh creates its sockets. */
import { existsSync, lstatSync, mkdtempSync, readdirSync, readlinkSync, rmdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { QuorateError } from "../../../base/errors/errors.ts";
import { processRuns } from "../../../base/files/process-runs.ts";

const mostBytes = process.platform === "linux" ? 107 : 103;

/** Create a folder for the sockets, and remove those that killed runs of the same user left. */
export function privateFolder(): string {
  const link = "/proc/self/ns/pid";
  const space = (existsSync(link) ? /\d+/.exec(readlinkSync(link))?.[0] : undefined) ?? "";
  const prefix = `quorate-tunnel-${space}-`;
  for (const entry of readdirSync(tmpdir())) {
    const pid = entry.startsWith(prefix) ? /^\d+(?=-)/.exec(entry.slice(prefix.length))?.[0] : undefined;
    if (pid === undefined || processRuns(Number(pid))) continue;
    const path = join(tmpdir(), entry);
    if (lstatSync(path, { throwIfNoEntry: false })?.uid === process.geteuid?.())
      rmSync(path, { recursive: true, force: true });
  }
  return mkdtempSync(join(tmpdir(), `${prefix}${process.pid}-`));
}

/** The kernel accepts only a short path for a socket. @throws QuorateError E_SOCKET_PATH */
export function refuseLongPath(name: string, path: string): void {
  if (Buffer.byteLength(path) <= mostBytes) return;
  throw new QuorateError(
    "E_SOCKET_PATH",
    { subject: name, text: "the path of a socket for a tunnel is too long" },
    {
      where: name,
      expected: `at most ${mostBytes} bytes`,
      found: `${Buffer.byteLength(path)} bytes: ${path}`,
      next: "set TMPDIR to a directory with a shorter path",
    },
  );
}

/** A control socket is named "c", and ssh first creates it with a suffix of 17 characters. */
const controlBytes = "/c".length + 17;

/** ssh expands some characters in the path. A full or read-only disk must not keep quorate from its hosts. */
export function canHaveControlSocket(): boolean {
  try {
    const folder = privateFolder();
    rmdirSync(folder);
    return /^[\w./+-]+$/.test(folder) && folder.length + controlBytes <= mostBytes;
  } catch {
    return false;
  }
}

/** They must come before `sshLimits`, since the first value of an option counts. */
export const masterOptions = (control: string): string[] =>
  ["ControlMaster=yes", `ControlPath=${control}`, "ControlPersist=no"].flatMap((option) => ["-o", option]);
