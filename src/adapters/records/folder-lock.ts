/**
 * One run at a time in a folder for records. Each run listens on a socket of its own there, and then looks for others
 * that listen. The system closes the socket of a process that is killed, so no process ID is trusted.
 */
import { randomBytes, randomInt } from "node:crypto";
import { once } from "node:events";
import { mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { connect, createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { QuorateError } from "../../base/errors/errors.ts";
import { makeRecordsFolder } from "../../base/files/durable-file.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { jsonIn } from "../../base/files/json.ts";
import type { LockHolder } from "../host/host.ts";

type Release = () => Promise<void>;

/** Runs that start together see each other and both give way, so each tries again after a random pause. */
const attempts = 4;
const longestPauseMs = 150;
/** Bytes of the path of a socket: macOS allows 103, Linux 107. */
const longestPath = 100;
const socketSuffix = ".sock";

/** @returns the release @throws QuorateError E_LOCKED, naming the holder */
export async function lockFolder(records: string, holder: LockHolder): Promise<Release> {
  const folder = join(records, "lock");
  await makeRecordsFolder(records);
  await mkdir(folder, { recursive: true, mode: 0o700 });
  return byShortPath(folder, async (short) => {
    for (let attempt = 1; ; attempt += 1) {
      const own = randomBytes(4).toString("hex");
      const release = await announce(folder, short, own, holder);
      const other = await findOther(short, own).catch(async (error: unknown) => {
        await release();
        throw error;
      });
      if (other === undefined) return release;
      await release();
      if (attempt === attempts) throw await lockedBy(folder, other);
      await pause(randomInt(longestPauseMs));
    }
  });
}

/** The names of the runs that hold the lock, or are taking it. Changes nothing in the folder. */
export async function lockingRuns(records: string): Promise<string[]> {
  const folder = join(records, "lock");
  const sockets = ((await ifThere(readdir(folder))) ?? []).filter((name) => name.endsWith(socketSuffix));
  const runs: string[] = [];
  for (const socket of sockets) {
    if (!(await byShortPath(folder, (short) => mayListen(join(short, socket))))) continue;
    const text = await ifThere(readFile(join(folder, `${socket.slice(0, -socketSuffix.length)}.json`), "utf8"));
    const { run }: Partial<LockHolder> = { ...(jsonIn(text ?? "") as object) };
    if (run !== undefined) runs.push(run);
  }
  return runs;
}

async function byShortPath<T>(folder: string, work: (short: string) => Promise<T>): Promise<T> {
  if (Buffer.byteLength(join(folder, `12345678${socketSuffix}`)) <= longestPath) return work(folder);
  // Not TMPDIR, which may be long too.
  const near = await mkdtemp("/tmp/quorate-");
  try {
    await symlink(folder, join(near, "lock"));
    return await work(join(near, "lock"));
  } finally {
    await rm(near, { recursive: true, force: true });
  }
}

async function announce(folder: string, short: string, name: string, holder: LockHolder): Promise<Release> {
  await writeFile(join(folder, `${name}.json`), JSON.stringify(holder), { mode: 0o600 });
  const server = createServer((socket) => socket.destroy()).unref();
  await once(server.listen(join(short, `${name}${socketSuffix}`)), "listening");
  return async () => {
    server.close();
    await removeEntry(folder, name);
  };
}

/** Removes what killed runs have left. @returns the name of another run that listens */
async function findOther(folder: string, own: string): Promise<string | undefined> {
  const sockets = (await readdir(folder)).filter((name) => name.endsWith(socketSuffix));
  for (const name of sockets.map((socket) => socket.slice(0, -socketSuffix.length))) {
    if (name === own) continue;
    if (await mayListen(join(folder, `${name}${socketSuffix}`))) return name;
    await removeEntry(folder, name);
  }
  return undefined;
}

async function mayListen(path: string): Promise<boolean> {
  const socket = connect(path);
  try {
    await once(socket, "connect");
    return true;
  } catch (error) {
    return !["ECONNREFUSED", "ENOENT"].includes((error as NodeJS.ErrnoException).code ?? "");
  } finally {
    socket.destroy();
  }
}

async function removeEntry(folder: string, name: string): Promise<void> {
  for (const suffix of [socketSuffix, ".json"]) await rm(join(folder, `${name}${suffix}`), { force: true });
}

async function lockedBy(folder: string, name: string): Promise<QuorateError> {
  const text = await ifThere(readFile(join(folder, `${name}.json`), "utf8"));
  const { operator, pid, since, command }: Partial<LockHolder> = { ...(jsonIn(text ?? "") as object) };
  const message =
    pid === undefined
      ? "another run on this machine holds the lock"
      : `${operator} on this machine (pid ${pid}) has held the lock since ${since}: ${command}`;
  return new QuorateError("E_LOCKED", message, { where: folder, next: "wait for it to end, or end that process" });
}
