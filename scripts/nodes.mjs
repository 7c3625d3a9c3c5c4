/** Fetches other Node versions from the npm registry into the tests' cache. They are not dependencies of the project. */
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { run } from "./ready.mjs";
import { testCache } from "./test-cache.mjs";

/** The oldest supported version, and the newer supported release lines. */
export const nodeVersions = ["20", "22", "24", "26"];

/**
 * @param version such as "24" or "24.9.0"
 * @param arch Node's name of the architecture: "x64", "arm64"
 * @returns the path of the binary, which is fetched when it is missing
 */
export function nodeBinary(version, arch = process.arch) {
  const folder = join(testCache, "nodes", `${version}-${arch}`);
  const binary = join(folder, "bin", "node");
  if (existsSync(binary)) return binary;
  const fresh = `${folder}.${process.pid}`;
  const onFailure = () => rmSync(fresh, { recursive: true, force: true });
  mkdirSync(fresh, { recursive: true });
  // `npm pack`, because `npm install` refuses a binary for another architecture.
  run("npm", ["pack", `node-linux-${arch}@${version}`, "--pack-destination", fresh, "--silent"], {
    onFailure,
    stdio: ["ignore", "ignore", "inherit"],
  });
  const tarballs = readdirSync(fresh).filter((name) => name.endsWith(".tgz"));
  for (const tarball of tarballs) {
    run("tar", ["-xzf", join(fresh, tarball), "-C", fresh, "--strip-components=1"], { onFailure });
    rmSync(join(fresh, tarball));
  }
  rmSync(folder, { recursive: true, force: true });
  renameSync(fresh, folder);
  return binary;
}
