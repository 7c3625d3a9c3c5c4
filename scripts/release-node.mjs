/** The Node that is in the executables. */
import { nodeBinary } from "./nodes.mjs";
import { sha256Of } from "./sha256.mjs";

export const releaseNodeVersion = "26.15.1";

/** SHA-256 of `bin/node`, by architecture. */
const digests = {
  x64: "6ed25b3b5f44fc7cc4802bd4e71535b0a55a0b693f4d60c7f134b0ee06042a33",
  arm64: "62ef2e996f2243b00e542354359321a1fad6325906847ae49f6df1db3c2b5f5b",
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
