import { sha256Of } from "../../base/files/digest.ts";
import type { Plan } from "./plan.ts";

/** Digest of all stages. Times in the names of folders that are moved aside are left out. */
export const digestOf = ({ stages }: Plan): string =>
  sha256Of(JSON.stringify(stages).replaceAll(/\d{4}-\d\d-\d\dT\d\d-\d\d-\d\d-\d{3}Z/g, "TIME"));
