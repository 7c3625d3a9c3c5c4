/** `shared.json` in the records: what this machine knows of the shared records, where no other record has it. */
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import * as z from "zod/mini";
import { readRecordAsItIs } from "../../../base/files/record-file.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import type { Endorsement } from "../../pki/endorsement.ts";
import { writeRecord } from "../folder-ledger.ts";
import { contentShape, joinAccess } from "./content.ts";
import type { AccessEntry } from "./shared-records.ts";

const cacheShape = z.object({
  access: contentShape.shape.access,
  values: contentShape.shape.values,
  endorsements: contentShape.shape.endorsements,
  /** By the name of a record: the digest of this machine's value when it last agreed with `values`. */
  agreed: z.record(z.string(), z.string()),
  /** The certificates of kind "operator", in PEM. */
  operators: z.array(z.string()),
});

export type Cache = z.infer<typeof cacheShape>;

type Records = Pick<Spec, "stateDir">;

/** A damaged cache counts as empty, since the hosts fill it again. @throws QuorateError E_RECORD_FORMAT */
export const readCache = ({ stateDir }: Records): Cache =>
  cacheShape.safeParse(readRecordAsItIs("shared.json", join(stateDir, "shared.json")).value).data ?? {
    access: [],
    values: {},
    endorsements: [],
    agreed: {},
    operators: [],
  };

/** Another command on this machine may have added to the access log meanwhile, so that is joined. */
export async function updateCache(records: Records, change: Partial<Cache>): Promise<void> {
  const present = readCache(records);
  const next = { ...present, ...change, access: joinAccess(present.access, change.access ?? []) };
  if (!isDeepStrictEqual(next, present)) await writeRecord(records.stateDir, "shared.json", next);
}

export async function recordEndorsements(records: Records, added: readonly Endorsement[]): Promise<void> {
  const byWord = new Map([...readCache(records).endorsements, ...added].map((one) => [one.word, one]));
  await updateCache(records, { endorsements: [...byWord.values()] });
}

/** The entries reach the hosts with the next command that changes something there. */
export const recordAccess = (records: Records, access: readonly AccessEntry[]): Promise<void> =>
  updateCache(records, { access: access.map(withinLimits) });

const withinLimits = ({ name, operator, machine, ...entry }: AccessEntry): AccessEntry => ({
  ...entry,
  name: name.slice(0, 256),
  operator: operator.slice(0, 256),
  machine: machine.slice(0, 256),
});
