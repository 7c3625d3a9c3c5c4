/** Installs Debian packages that tests need. */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";

const path = `${process.env.PATH ?? ""}:/usr/sbin:/sbin`;
export const isHere = (program) => path.split(":").some((folder) => existsSync(`${folder}/${program}`));

/** @param programs Debian's package by program @returns the packages of the programs that this machine lacks */
export const missingPackages = (programs) => [
  ...new Set(Object.entries(programs).flatMap(([program, name]) => (isHere(program) ? [] : [name]))),
];

export const isDebian = () =>
  existsSync("/etc/os-release") && /^ID=debian$/m.test(readFileSync("/etc/os-release", "utf8"));

const apt = (...args) =>
  spawnSync("apt-get", args, { stdio: "inherit", env: { ...process.env, DEBIAN_FRONTEND: "noninteractive" } })
    .status === 0;

/** Fetches package lists unless apt has some. New container images have none. @returns whether there are lists */
export const fetchLists = () =>
  spawnSync("apt-get", ["indextargets", "--format", "$(ORIGIN)", "Created-By: Packages"], {
    encoding: "utf8",
  }).stdout?.includes("Debian") || apt("update", "-q");

/** While this program exits with 101, packages start no services (invoke-rc.d(8)). */
const policy = "/usr/sbin/policy-rc.d";
/** It has no effect after this process has ended, in case that it is left behind. */
const policyText = `#!/bin/sh\n# Written by the tests of quorate.\n[ ! -d /proc/${process.pid} ] || exit 101\n`;

/** Installs packages. A service with the name of its package does not run, now or at boot. @returns success */
export function install(packages) {
  if (packages.length === 0) return true;
  const isOurs = !existsSync(policy) || readFileSync(policy, "utf8").includes("the tests of quorate");
  const hasUnit = (name) => existsSync(`/lib/systemd/system/${name}.service`);
  const withoutUnit = packages.filter((name) => !hasUnit(name));
  const once = () => apt("install", "-qy", "--no-install-recommends", ...packages);
  if (isOurs) writeFileSync(policy, policyText, { mode: 0o755 });
  try {
    // Old package lists contain versions that the mirrors no longer have.
    return once() || (apt("update", "-q") && once());
  } finally {
    if (isOurs) rmSync(policy, { force: true });
    for (const name of withoutUnit.filter(hasUnit)) spawnSync("systemctl", ["disable", name], { stdio: "ignore" });
  }
}

/** Like `install`. @throws Error with the command for a person, where that fails or takes root */
export function needPackages(packages) {
  if (packages.length === 0 || (process.getuid?.() === 0 && isHere("apt-get") && install(packages))) return;
  throw new Error(`packages are missing. On Debian or Ubuntu: sudo apt-get install ${packages.join(" ")}`);
}
