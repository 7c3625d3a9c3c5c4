import type { Spec } from "./spec.ts";
import { wasFound } from "./target.ts";

/** Whether the members run on the operator's machine (`hosts: local`), with no network between them. */
export const isLocalCluster = ({ members }: Pick<Spec, "members">): boolean =>
  members.some(({ host }) => host.kind === "local");

/** Whether operators share their records through the hosts. Members that live inside the records have one operator. */
export const sharesRecords = (spec: Spec): boolean =>
  !wasFound(spec) &&
  !spec.members.some(({ host, paths }) => host.kind === "local" && paths.state.startsWith(`${spec.stateDir}/`));
