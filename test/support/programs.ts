/** Programs of the distribution that single test files need. programs.json has Debian's package for each. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

const packages = JSON.parse(readFileSync(new URL("programs.json", import.meta.url), "utf8")) as Record<string, string>;

export function packageOf(name: string): string {
  const found = packages[name];
  if (found === undefined) throw new Error(`add ${name} to test/support/programs.json`);
  return found;
}

/**
 * Call this in the test file itself, with a literal name. The runner searches the files for such calls: it
 * installs the program where it can, and otherwise leaves the file out and reports that.
 * @returns the program's absolute path @throws Error that explains how to get it
 */
export function needProgram(name: string): string {
  const debianPackage = packageOf(name);
  const folders = `${process.env["PATH"] ?? ""}:/usr/sbin:/sbin`.split(":");
  const found = folders.map((folder) => join(folder, name)).find((path) => existsSync(path));
  if (found === undefined) throw new Error(`this test needs ${name}: \`apt-get install ${debianPackage}\``);
  return found;
}
