/** Private folders for unencrypted copies of a database. They are removed even when this process is killed. */
import { spawn } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { join } from "node:path";

export interface WorkFolder {
  readonly path: string;
  remove(): Promise<void>;
}

/** A new folder with mode 0700 in TMPDIR, or else in /var/tmp, since /tmp is often kept in memory. */
export async function workFolder(): Promise<WorkFolder> {
  const path = await mkdtemp(join(process.env["TMPDIR"] || "/var/tmp", "quorate-work-"));
  // The input ends with this process. The second attempt is for files that a dying child process has still written.
  const script = `trap '' TERM; read -r _ || { rm -rf -- "$0"; sleep 2; rm -rf -- "$0"; }`;
  const guard = spawn("/bin/sh", ["-c", script, path], { detached: true, stdio: ["pipe", "ignore", "ignore"] });
  guard.on("error", () => undefined).unref();
  return {
    path,
    async remove() {
      await rm(path, { recursive: true, force: true });
      guard.kill("SIGKILL");
    },
  };
}

/** Call `work` with a new work folder, and remove the folder in any case. */
export async function inWorkFolder<T>(work: (path: string) => Promise<T>): Promise<T> {
  const folder = await workFolder();
  try {
    return await work(folder.path);
  } finally {
    await folder.remove();
  }
}
