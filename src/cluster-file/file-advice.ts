/** How to get a file for a cluster that only flags have named. */
import { advisedCommand, type Invocation } from "../base/errors/advised-command.ts";
import type { ByHand } from "../base/errors/remedy.ts";
import { byHand, withBlank, withoutCluster } from "../base/errors/advice.ts";

/** A connection file cannot name hosts, so `init` has no --ssh. */
export function howToWriteFile(present: Invocation): ByHand {
  const { words = [] } = present;
  if (words.length === 0 || words.includes("--ssh"))
    return byHand`write one with ${withBlank(withoutCluster("init", "--endpoints", "URL"))} and etcdctl's flags`;
  return byHand`write one with ${{ argv: advisedCommand(present, ["init"]), flags: "none" }}`;
}
