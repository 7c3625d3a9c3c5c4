import type { StatusEvidence } from "../../evidence/api-evidence.ts";
import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";

/** The names of the members whose answers are such. */
export const answering = ({ members }: ClusterEvidence, isSuch: (status: StatusEvidence) => boolean): string[] =>
  members.filter(({ api }) => api?.state === "serving" && isSuch(api)).map(({ name }) => name);
