import { nodeBinary, nodeVersions } from "../../scripts/nodes.mjs";

/** Call this in the test file itself, so that the runner fetches them first. @returns the programs, by version */
export function needNodes(): Map<string, string> {
  return new Map(nodeVersions.map((version) => [version, nodeBinary(version)]));
}
