/** The writes that a rebuild, a recovery or a restore may give up, as a phrase. */
import { count } from "../../base/errors/count.ts";
import { describeLoss, type Reverting } from "../copies/reverting.ts";
import type { Diagnosis } from "./diagnosis.ts";

export const mayBeInSetAside = "any writes that are only in the data that is moved aside";

export function lossOfRecovery({ choice }: Diagnosis): string {
  if (choice === undefined) return mayBeInSetAside;
  const { keep, dropped } = choice.loss;
  const writes = dropped.filter((entry) => entry.writes).length;
  const known = writes === 0 ? "" : `, among them ${count(writes, "write")} in its own log`;
  return `any writes after entry ${keep} of ${choice.survivor}${known}`;
}

interface ChosenRestore {
  readonly record: { readonly missing?: string | undefined };
  readonly isInPlace?: boolean | undefined;
  readonly reverting?: Reverting | undefined;
}

/** @returns undefined when the restored data is in place already */
export const lossOfRestore = ({ record, isInPlace, reverting }: ChosenRestore): string | undefined =>
  isInPlace === true ? undefined : (record.missing ?? describeLoss(reverting));
