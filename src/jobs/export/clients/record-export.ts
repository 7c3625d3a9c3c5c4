/** Keeps the record of what clients were given. */
import type { ExportRecord, Ledger } from "../../../adapters/records/ledger.js";
import { QuorateError } from "../../../base/errors/errors.js";
import type { ExportChoice } from "./client-request.js";
import { nameOf } from "../../run/survey/known-clients.js";

/** An export replaces the one of the same program in the same directory, or with the same user and scope. */
export async function recordExport(ledger: Ledger, added: ExportRecord): Promise<void> {
  const isReplaced = (record: ExportRecord): boolean =>
    record.client === added.client &&
    (record.given === undefined ||
      record.out === added.out ||
      (userOf(record) === userOf(added) && record.scope === added.scope));
  const records = await ledger.exports();
  await ledger.recordExports([...records.filter((record) => !isReplaced(record)), added]);
}

/** @returns the names of the clients @throws QuorateError E_USAGE when there is no such export */
export async function forgetExports(ledger: Ledger, { client, scope, etcdUser }: ExportChoice): Promise<string[]> {
  const records = await ledger.exports();
  const chosen = records
    .filter((record) => record.client === client)
    .filter((record) => scope === undefined || record.scope === scope)
    .filter((record) => etcdUser === undefined || userOf(record) === etcdUser);
  if (chosen.length === 0) {
    const known = records.filter(({ isForgotten }) => isForgotten !== true).map(nameOf);
    throw new QuorateError("E_USAGE", `the records have no export for ${nameOf({ client, scope, etcdUser })}`, {
      found: known.join(", ") || "no export",
    });
  }
  await ledger.recordExports(
    records.map((record) => (chosen.includes(record) ? { ...record, isForgotten: true } : record)),
  );
  return chosen.map(nameOf);
}

const userOf = ({ given, etcdUser }: ExportRecord): string | undefined => given?.user.name ?? etcdUser;
