/** While a restore or a recovery is unfinished, other changes are refused, so doctor advises none. Pure. */
import { byHand, quorate } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { instructionsFor } from "../../platforms/instructions.ts";
import type { Site } from "../../platforms/site.ts";
import type { ClusterEvidence } from "./evidence/cluster-evidence.ts";

const refusedVerbs = ["up", "restart", "rebuild", "recover-space", "compact", "defrag", "certs"];

/** The steps by hand before the first refused command stay, since the unfinished run may need them too. */
export function afterUnfinished(
  remedies: readonly Remedy[],
  { unfinished }: ClusterEvidence,
  site: Site,
): readonly Remedy[] {
  if (unfinished === undefined) return remedies;
  const run = unfinished.restore === undefined ? "recovery" : "restore";
  const refused = run === "restore" ? [...refusedVerbs, "recover"] : refusedVerbs;
  const isRefused = (remedy: Remedy): boolean =>
    instructionsFor([remedy], site).commands.some((argv) => {
      const [program, verb = ""] = argv[0] === "sudo" ? argv.slice(1) : argv;
      return program === "quorate" && refused.includes(verb);
    });
  const first = remedies.findIndex(isRefused);
  if (first < 0) return remedies;
  return [...remedies.slice(0, first), byHand`finish the ${run}, and then run ${quorate("doctor")} again`];
}
