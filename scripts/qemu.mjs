/** Runs programs of another architecture. `node scripts/qemu.mjs`, as root, only installs what a release takes. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { isHere, missingPackages, needPackages } from "./apt.mjs";
import { architectures } from "./architectures.mjs";

/** The libraries that Node needs, by Debian's package. */
const libraries = { libc6: "libc.so.6", "libstdc++6": "libstdc++.so.6", libatomic1: "libatomic.so.1" };

/**
 * Installs QEMU and the libraries if they are missing. @throws Error when it cannot
 * @returns the words to put before a program of this architecture; none for this machine's own
 */
export function emulatorFor(arch) {
  if (arch === process.arch) return [];
  const { gnu, debian } = architectures[arch];
  const qemu = `qemu-${gnu}-static`;
  const root = `/usr/${gnu}-linux-gnu`;
  const hasLibraries = Object.values(libraries).every((file) => existsSync(join(root, "lib", file)));
  const packages = ["qemu-user-static", ...Object.keys(libraries).map((name) => `${name}-${debian}-cross`)];
  if (!isHere(qemu) || !hasLibraries) needPackages(packages);
  return [qemu, "-L", root];
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  needPackages(missingPackages({ patchelf: "patchelf" }));
  for (const arch of Object.keys(architectures)) emulatorFor(arch);
}
