/** The names of a segment's two objects: `eEPOCH-FIRST-LAST-ID` and an ending. */
import { archiveFolder } from "../backup/names.ts";

/** Each header comes right before the endings that its content can have. */
export const endings = [
  ".jsonl",
  ".events",
  ".events.gz",
  ".events.age",
  ".events.gz.age",
  ".merged.jsonl",
  ".merged",
] as const;
export type Ending = (typeof endings)[number];

/** The revisions from `first` to `last`, with both. */
export interface Span {
  readonly first: bigint;
  readonly last: bigint;
}

export interface ObjectName extends Span {
  readonly epoch: number;
  /** 32 bits that separate writers with the same epoch. */
  readonly id: number;
  readonly ending: Ending;
}

export const chainFolder = (backup: string): string => `${archiveFolder}${backup}/`;

export const contains = ({ first, last }: Span, revision: bigint): boolean => first <= revision && revision <= last;
export const isMergedEnding = (ending: Ending): boolean => ending.startsWith(".merged");
export const headerEnding = (ending: Ending): Ending => (isMergedEnding(ending) ? ".merged.jsonl" : ".jsonl");

const padded = (number: bigint | number, digits: number): string => String(number).padStart(digits, "0");

export const stemOf = ({ epoch, first, last, id }: Omit<ObjectName, "ending">): string =>
  `e${padded(epoch, 4)}-${padded(first, 12)}-${padded(last, 12)}-${id.toString(16).padStart(8, "0")}`;

const revision = String.raw`(\d{12}|[1-9]\d{12,18})`;
const pattern = new RegExp(String.raw`^e(\d{4}|[1-9]\d{4,8})-${revision}-${revision}-([\da-f]{8})(\..+)$`);

/** @param name without its folder @returns undefined unless `stemOf` and the ending give exactly this name */
export function parseName(name: string): ObjectName | undefined {
  const [, epoch, first = "", last = "", id = "", end] = pattern.exec(name) ?? [];
  const ending = endings.find((one) => one === end);
  if (ending === undefined || BigInt(first) > BigInt(last)) return undefined;
  return { epoch: Number(epoch), first: BigInt(first), last: BigInt(last), id: Number.parseInt(id, 16), ending };
}
