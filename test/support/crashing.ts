import { join } from "node:path";

/** @returns arguments of Node to run quorate and kill it at the n-th step boundary; append quorate's own arguments */
export const crashingQuorate = (boundary: number): readonly string[] => [
  join(import.meta.dirname, "crashing-quorate.ts"),
  String(boundary),
];
