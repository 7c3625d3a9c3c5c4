/** Mends the database of a data directory on this machine. */
import type { Mend } from "../backup/unpack/choose-database.ts";
import { readSegments } from "../backup/unpack/log-beyond.ts";
import { mendDatabase } from "./mend-database.ts";
import { mendingNotes } from "./mending.ts";

export const mendFiles: Mend = async (database, to, segments) => {
  const mending = await mendDatabase(database, to, (onEntry) => readSegments(segments, onEntry));
  return mending && mendingNotes(mending);
};
