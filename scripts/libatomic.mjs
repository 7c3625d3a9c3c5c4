/**
 * GCC's libatomic, which Node needs and a minimal host lacks. A release has this machine's copy for each architecture,
 * and its executables look for one beside themselves.
 */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { needPackages } from "./apt.mjs";
import { architectures } from "./architectures.mjs";

/** Node's own builds run on this minor version of glibc 2, so the library must not need a later one. */
const oldestGlibc = 28;

/**
 * Installs the library's package if it is missing.
 * @returns {{ path: string, source: string, license: string }} `source` names the package that it was built from
 * @throws Error when it cannot be had, or would not run wherever Node does
 */
export function libatomicFor(arch) {
  const { gnu, debian } = architectures[arch];
  const isOwn = arch === process.arch;
  const name = isOwn ? "libatomic1" : `libatomic1-${debian}-cross`;
  const link = isOwn ? `/usr/lib/${gnu}-linux-gnu/libatomic.so.1` : `/usr/${gnu}-linux-gnu/lib/libatomic.so.1`;
  if (!existsSync(link)) needPackages([name]);
  const needed = [...readFileSync(link, "latin1").matchAll(/GLIBC_2\.(\d+)/g)].map(([, minor]) => Number(minor));
  if (Math.max(...needed) > oldestGlibc) throw new Error(`${link} needs glibc 2.${Math.max(...needed)}`);
  const format = "--showformat=${source:Package} ${source:Version}";
  const texts = [`/usr/share/doc/${name}/copyright`, "/usr/share/common-licenses/GPL-3"];
  return {
    path: realpathSync(link),
    source: execFileSync("dpkg-query", ["--show", format, name], { encoding: "utf8" }),
    license: texts.map((path) => readFileSync(path, "utf8")).join("\n"),
  };
}

/**
 * Lets a program find the library in its own directory. The system's directories come first, so that no file in a
 * shared directory such as /tmp replaces one of their libraries. Without /proc, a program cannot tell its own
 * directory, so the one of the manual comes last.
 */
export function lookBesideItself(program, arch) {
  const path = [`/usr/lib/${architectures[arch].gnu}-linux-gnu`, "/usr/lib64", "/usr/lib", "$ORIGIN", "/usr/local/bin"];
  execFileSync("patchelf", ["--set-rpath", path.join(":"), program]);
}
