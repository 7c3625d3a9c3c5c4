/** The directory that an export for a client writes. */
import { isAbsolute, relative, resolve } from "node:path";
import type { ExportRecord } from "../../../adapters/records/ledger.ts";
import { adviceWord } from "../../../base/errors/advice.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { exportIn, scopeDirectory } from "../../run/scope-directory.ts";
import type { ClientExport } from "./client-request.ts";

/** @returns an absolute path @throws QuorateError E_EXPORT when `out` has the files of another of Patroni's scopes */
export async function exportDirectory(
  spec: Pick<Spec, "stateDir">,
  records: readonly ExportRecord[],
  cwd: string,
  { client, out, scope }: ClientExport,
): Promise<string> {
  const asked = resolve(cwd, out ?? client);
  if (client !== "patroni") return asked;
  const own = await scopeDirectory(spec, records, asked, scope);
  if (out === undefined && own !== undefined) return own;
  const held = await exportIn(asked);
  if (held === undefined || held.scope === scope) return asked;
  const whose = held.scope === undefined ? "an export without --scope" : `the scope ${held.scope}`;
  const other = own && (isAbsolute(out ?? "") ? own : relative(cwd, own));
  throw new QuorateError("E_EXPORT", `${out ?? client} has the files of ${whose}; nothing was written`, {
    ...(other !== undefined && { next: `give this export a directory of its own, with --out ${adviceWord(other)}` }),
  });
}
