import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readFile, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { execute, must } from "./execute.ts";
import { labFolder, project } from "./folders.ts";

const usual = [
  "systemd-sysv", "openssh-server", "iproute2", "dbus", "ca-certificates", "sudo", "procps", "nftables", "openssl",
]; // prettier-ignore
const setup = join(project, "test", "lab", "rootfs-setup.sh");
/** It has systemd 257. Debian 12 has 252. */
export const debian13 = "trixie";
const debianKeys = "/usr/share/keyrings/debian-archive-keyring.gpg";

/**
 * Build a root file system that hosts share: Debian with sshd and systemd, from this machine's apt sources. This takes
 * about half a minute. The result is cached under a digest of everything that it is built from.
 * @param containers adds docker and podman
 * @param release a codename; by default this machine's
 * @returns its folder. @throws Error with the end of mmdebstrap's output.
 */
export async function rootFileSystem(containers = false, release?: string): Promise<string> {
  const packages = [...usual, ...(containers ? ["docker.io", "podman", "crun"] : [])];
  const own = /^VERSION_CODENAME=(\S+)$/m.exec(await readFile("/etc/os-release", "utf8"))?.[1] ?? "unknown";
  const codename = release ?? own;
  const recipe = [codename, process.arch, ...packages, await readFile(setup, "utf8")].join("\n");
  const digest = createHash("sha256").update(recipe).digest("hex").slice(0, 12);
  const folder = join(labFolder, `rootfs-${digest}`);
  if (existsSync(folder)) return folder;

  await mkdir(labFolder, { recursive: true });
  const unfinished = `${folder}.${process.pid}`;
  const built = await execute(
    // Its mounts end with it, also when it is killed. Otherwise, removing the folder could reach this machine's /sys.
    [
      "unshare", "--mount",
      "mmdebstrap", "--variant=minbase", `--include=${packages.join(",")}`, "--aptopt=APT::Sandbox::User \"root\"",
      ...(await acquireOptions()), `--customize-hook=sh ${setup} "$1"`, codename, unfinished, "-",
    ], // prettier-ignore
    { input: (await debianSources()).replaceAll(` ${own}`, ` ${codename}`), timeout: 600_000 },
  );
  if (built.code !== 0) {
    await rm(unfinished, { recursive: true, force: true });
    throw new Error(
      `no root file system for the lab: mmdebstrap ended with ${built.code}\n${built.stderr.slice(-2000)}`,
    );
  }
  try {
    await rename(unfinished, folder);
  } catch (problem) {
    if (!existsSync(folder)) throw problem; // otherwise another lab has built the same file system
    await rm(unfinished, { recursive: true, force: true });
  }
  return folder;
}

/** This machine's own Debian sources, one line each; third-party sources are left out. */
async function debianSources(): Promise<string> {
  const format = "$(ORIGIN) $(REPO_URI) $(RELEASE) $(COMPONENT)";
  const targets = await must(["apt-get", "indextargets", "--format", format, "Created-By: Packages"]);
  const signed = existsSync(debianKeys) ? `[signed-by=${debianKeys}] ` : "";
  const lines = targets
    .split("\n")
    .filter((line) => line.startsWith("Debian "))
    .map((line) => `deb ${signed}${line.slice("Debian ".length)}`);
  if (lines.length === 0) throw new Error("apt knows no Debian packages here; run `apt-get update` as root first");
  return `${[...new Set(lines)].join("\n")}\n`;
}

/** How this machine's apt reaches its mirrors: proxies and certificates. */
async function acquireOptions(): Promise<readonly string[]> {
  const settings = await must(["apt-config", "dump"]);
  const wanted = /^Acquire::(https?|ftp|tor)::\S+ ".+";$/i;
  return settings
    .split("\n")
    .filter((line) => wanted.test(line))
    .map((line) => `--aptopt=${line}`);
}
