/** Fetches other Node versions from the npm registry into the tests' cache. They are not dependencies of the project. */
import { join } from "node:path";
import { fetchPackage } from "./fetch-package.mjs";
import { testCache } from "./test-cache.mjs";

/**
 * @param version such as "26.15.1"
 * @param arch Node's name of the architecture: "x64", "arm64"
 * @returns the path of the binary, which is fetched when it is missing
 */
export function nodeBinary(version, arch = process.arch) {
  const folder = join(testCache, "nodes", `${version}-${arch}`);
  fetchPackage(`node-linux-${arch}@${version}`, folder);
  return join(folder, "bin", "node");
}
