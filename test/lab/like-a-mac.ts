/** The operator's side of a Mac, as far as Linux can imitate it: its name, no /proc, few tools, and a long TMPDIR. */
import { mkdtemp, rm } from "node:fs/promises";
import { join } from "node:path";
import { type Timed, must, type ExecuteOptions } from "./execute.ts";
import { project } from "./folders.ts";
import type { Lab } from "./lab.ts";

/** As long as a Mac's, which is like /var/folders/zz/zyxvpxvq6csfxvn_n0000000000000/T. mkdtemp adds six characters. */
const temporaryPrefix = "/tmp/quorate-mac".padEnd(42, "-");
const tools = ["sh", "cat", "rm", "sleep", "ssh", "kubectl", "etcd", "etcdutl"];

/** Runs quorate with an empty cache. The etcd on the PATH of `options` stands for one that is built for macOS. */
export async function quorateLikeOnMac(lab: Lab, args: readonly string[], options: ExecuteOptions): Promise<Timed> {
  const temporary = await mkdtemp(temporaryPrefix);
  const bin = join(temporary, "darwin");
  const link = 'mkdir "$0"; for tool; do if path=$(command -v "$tool"); then ln -s "$path" "$0"; fi; done';
  const argv = [
    ...["unshare", "--mount", "sh", "-ec", 'mount -t tmpfs none /proc; exec "$@"', "sh"],
    ...["env", `PATH=${bin}`, `TMPDIR=${temporary}`, `QUORATE_CACHE=${join(temporary, "cache")}`],
    ...[process.execPath, "--import", join(import.meta.dirname, "as-darwin.mjs"), join(project, "dist/cli/main.js")],
  ];
  try {
    await must(["sh", "-ec", link, bin, ...tools], options);
    return await lab.run([...argv, ...args], options);
  } finally {
    await rm(temporary, { recursive: true, force: true });
  }
}
