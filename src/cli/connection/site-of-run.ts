/** An advised command works only with the flags that have named the cluster and the vaults. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { QuorateError, QuorateErrors } from "../../base/errors/errors.ts";
import { instructionsFor } from "../../platforms/instructions.ts";
import { siteOfCluster } from "../../platforms/of-cluster.ts";
import type { Site } from "../../platforms/site.ts";
import { fileWords, type Session } from "../session.ts";
import type { Verb } from "../verb.ts";
import { clusterOfRun } from "./access.ts";
import { wordsOf } from "./from-flags.ts";
import { isUnderSudo } from "./sudo.ts";
import { flagTarget } from "./target.ts";

/** Gives the remedies of what a verb has thrown their words. */
export function adviseOn(thrown: unknown, session: Session, verb: Verb): void {
  const site = siteOfRun(session, verb);
  for (const error of thrown instanceof QuorateErrors ? thrown.problems : [thrown])
    if (error instanceof QuorateError) error.putInWords((remedies) => instructionsFor(remedies, site));
}

function siteOfRun(session: Session, { readsNoClusterFile }: Verb): Site {
  const cluster = clusterOfRun(session);
  if (cluster !== undefined) return siteOfCluster(cluster);
  const usesFile =
    readsNoClusterFile !== true &&
    flagTarget(session.access) === undefined &&
    existsSync(resolve(session.terminal.cwd, session.file));
  return {
    access: usesFile ? "cluster-file" : "connection",
    quorateWords: [...(usesFile ? fileWords(session) : []), ...wordsOf(session.access)],
    vaultWords: session.keyWords,
    sudo: isUnderSudo(session) ? "had" : undefined,
    members: [],
  };
}
