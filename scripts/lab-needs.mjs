/** Checks and installs the requirements of the lab, which runs real hosts. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fetchLists, install, isDebian, missingPackages } from "./apt.mjs";

/** Required programs, with their Debian packages. */
const programs = {
  "systemd-nspawn": "systemd-container",
  mmdebstrap: "mmdebstrap",
  nft: "nftables",
  ip: "iproute2",
  ssh: "openssh-client",
  openssl: "openssl",
  curl: "curl",
  nsenter: "util-linux",
};

/** Whether root may create namespaces and mounts, which the hosts require. In a default container it may not. */
const mayMakeHosts = () =>
  spawnSync("unshare", ["--mount", "--net", "--pid", "--fork", "mount", "-t", "tmpfs", "lab", "/mnt"], {
    stdio: "ignore",
  }).status === 0;

/**
 * Installs missing requirements of the lab if possible.
 * @returns undefined when the lab can run, else one sentence with the missing requirement
 */
export function labLacks() {
  if (process.platform !== "linux") return "the lab needs Linux";
  const packages = missingPackages(programs);
  if (!isDebian()) return "the lab needs Debian 12 or newer, because its hosts are built from Debian packages";
  if (process.getuid() !== 0) {
    const after = packages.length === 0 ? "" : `, after \`apt-get install ${packages.join(" ")}\``;
    return `the lab needs root, for namespaces and mounts: run the tests as root${after}`;
  }
  if (!mayMakeHosts()) return "the lab needs permission to create namespaces and mounts, which root does not have here";
  if (!/\boverlay$/m.test(readFileSync("/proc/filesystems", "utf8")))
    spawnSync("modprobe", ["overlay"], { stdio: "ignore" });
  if (!/\boverlay$/m.test(readFileSync("/proc/filesystems", "utf8")))
    return "the lab needs a kernel with overlay file systems";
  if (!fetchLists()) return "the lab needs package lists, and `apt-get update` failed";
  if (!install(packages)) return `the lab needs the packages ${packages.join(" ")}, and apt-get could not install them`;
  return undefined;
}
