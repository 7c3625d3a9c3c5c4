/** Revoking and rotating change the operator's records first and plan from these, so they have no dry run. */
import { QuorateError } from "../../base/errors/errors.ts";
import type { ChangeOptions } from "../run/options.ts";

export type TrustOptions = Omit<ChangeOptions, "dryRun">;

/** For programs without types. @throws QuorateError E_USAGE */
export function demandRealRun({ dryRun }: ChangeOptions): void {
  if (dryRun === true) throw new QuorateError("E_USAGE", "this job has no dry run; nothing was changed");
}
