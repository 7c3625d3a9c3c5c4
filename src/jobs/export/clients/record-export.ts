/** Keeps the record of what clients were given. */
import type { ExportRecord, Ledger } from "../../../adapters/records/ledger.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { ExportChoice } from "./client-request.ts";
import { nameOf } from "../../run/survey/known-clients.ts";

/**
 * An export replaces the one of the same program with the same user and scope. In the same directory it also replaces
 * one that names no other scope. A password that was given out stays on record, so that a revocation replaces it.
 */
export async function recordExport(ledger: Ledger, added: ExportRecord): Promise<void> {
  function afterwards(record: ExportRecord): ExportRecord[] {
    if (record.client !== added.client) return [record];
    const hasSameUser = userOf(record) === userOf(added);
    if (record.given === undefined || (hasSameUser && record.scope === added.scope)) return [];
    if (record.out !== added.out || (record.scope !== undefined && record.scope !== added.scope)) return [record];
    return hasSameUser || record.given.password === undefined ? [] : [{ ...record, isForgotten: true }];
  }
  await ledger.recordExports([...(await ledger.exports()).flatMap(afterwards), added]);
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
