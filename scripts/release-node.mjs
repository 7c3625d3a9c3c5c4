/**
 * The Node that is in the executables. It is older than the one that the package needs: from 25 on, Node's builds need
 * libatomic, which a minimal host lacks, and the executable is for hosts on which nothing can be installed.
 */
import { nodeBinary } from "./nodes.mjs";
import { sha256Of } from "./sha256.mjs";

export const releaseNodeVersion = "24.24.0";

/** SHA-256 of `bin/node`, by architecture. */
const digests = {
  x64: "33a44002e9325102d5c6b62ded489d780fa5de598991538bc3c83187718ce48f",
  arm64: "b8f5804352b9aa4f85b08680b5f0f9d98b3fa1f8962ba6666b81bc9d4e1bc04d",
};

export const releaseArchitectures = Object.keys(digests);

/** @returns the path of the binary, which is fetched when it is missing @throws Error when it has another digest */
export function releaseNode(arch = process.arch) {
  if (process.platform !== "linux" || !releaseArchitectures.includes(arch))
    throw new Error(`the executables are made only on Linux, on ${releaseArchitectures.join(" or ")}`);
  const binary = nodeBinary(releaseNodeVersion, arch);
  const found = sha256Of(binary);
  if (found !== digests[arch])
    throw new Error(`${binary} has the SHA-256 ${found}, but scripts/release-node.mjs expects ${digests[arch]}`);
  return binary;
}
