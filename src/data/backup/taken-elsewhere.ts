/** Tells the operator of a backup that a command cannot see. Pure. */
import { adviceWord } from "../../base/errors/advice.ts";

/** The last backup that this machine has taken of the cluster, in locations that a command does not read. */
export interface TakenElsewhere {
  /** In ISO 8601. */
  readonly takenAt: string;
  /** The flags that lead a command to it. */
  readonly words: readonly string[];
}

export const flagsTextOf = ({ words }: TakenElsewhere): string => `\`${words.map(adviceWord).join(" ")}\``;

/** @param takenAt of the backup that a command has found, if any */
export function laterElsewhereNotes(other: TakenElsewhere | undefined, takenAt: string | undefined): string[] {
  if (other === undefined || other.takenAt <= (takenAt ?? "")) return [];
  const which = takenAt === undefined ? "a backup" : "a later backup";
  return [
    `This machine has stored ${which} in another location at ${other.takenAt}. To use it, add ${flagsTextOf(other)}.`,
  ];
}
