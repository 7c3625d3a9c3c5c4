/** Runs programs of another architecture. `node scripts/qemu.mjs`, as root, only installs what that takes. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { install, isHere } from "./apt.mjs";

/** The other names of Node's architectures. */
const names = {
  x64: { gnu: "x86_64", debian: "amd64" },
  arm64: { gnu: "aarch64", debian: "arm64" },
};

/** The libraries that Node needs, by Debian's package. */
const libraries = { libc6: "libc.so.6", "libstdc++6": "libstdc++.so.6", libatomic1: "libatomic.so.1" };

/**
 * Installs QEMU and the libraries if they are missing. Exits with 3 when it cannot.
 * @returns the words to put before a program of this architecture; none for this machine's own
 */
export function emulatorFor(arch) {
  if (arch === process.arch) return [];
  const { gnu, debian } = names[arch];
  const qemu = `qemu-${gnu}-static`;
  const root = `/usr/${gnu}-linux-gnu`;
  const hasLibraries = Object.values(libraries).every((file) => existsSync(join(root, "lib", file)));
  if (!isHere(qemu) || !hasLibraries) {
    const packages = ["qemu-user-static", ...Object.keys(libraries).map((name) => `${name}-${debian}-cross`)];
    if (process.getuid?.() !== 0 || !isHere("apt-get") || !install(packages)) {
      console.error(`programs for ${arch} need QEMU. On Debian or Ubuntu: sudo apt-get install ${packages.join(" ")}`);
      process.exit(3);
    }
  }
  return [qemu, "-L", root];
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  for (const arch of Object.keys(names)) emulatorFor(arch);
}
