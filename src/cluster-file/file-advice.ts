/** How to get a file for a cluster that only flags have named. */
import type { Invocation } from "../base/errors/advised-command.js";
import { quorateText } from "../base/errors/instructions.js";

/** A connection file cannot name hosts, so `init` has no --ssh. */
export function howToWriteFile(present: Invocation): string {
  const { words = [] } = present;
  if (words.length > 0 && !words.includes("--ssh")) return `write one with ${quorateText(present, "init")}`;
  return "write one with `quorate init --endpoints URL` and etcdctl's flags";
}
