/** Another `name` makes the file describe another cluster, so a typing error would end the watch over the real one. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { specBehind } from "../../cluster-file/connection.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { ClusterFile } from "./cluster-files.ts";

const isFormed = ({ stateDir }: Spec): boolean => existsSync(join(stateDir, "formed.json"));

/** @throws QuorateError E_SPEC when the file has named a cluster that exists, and now names one that does not */
export function demandSameCluster(read: ClusterFile, before: ClusterFile | undefined): void {
  const [now, earlier] = [specBehind(read.connection), before && specBehind(before.connection)];
  if (now === undefined || earlier === undefined || now.name === earlier.name) return;
  if (!isFormed(earlier) || isFormed(now)) return;
  throw new QuorateError(
    "E_SPEC",
    `\`name\` is now ${now.name}, of which there are no records, so the cluster ${earlier.name} is still observed`,
    {
      next: `write \`name: ${earlier.name}\` again: a cluster cannot be renamed. Give a new cluster a file of its own`,
    },
  );
}
