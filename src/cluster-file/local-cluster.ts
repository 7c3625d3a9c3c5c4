import type { Spec } from "./spec.js";

/** Whether the members run on the operator's machine (`hosts: local`), with no network between them. */
export const isLocalCluster = ({ members }: Pick<Spec, "members">): boolean =>
  members.some(({ host }) => host.kind === "local");
