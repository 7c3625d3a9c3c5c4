/** Where the key of a CA can be among the records. */
import { relative } from "node:path";
import type { Spec } from "../../cluster-file/spec.ts";
import { certificatesOnly, countKeys, decodePem } from "../pki/supplied-pem.ts";
import type { RecordsEntry } from "./bundle.ts";

/** An own CA's key, one that came with a backup, or a supplied one that is kept among the records. */
export const isCaKey = (spec: Spec, { path }: RecordsEntry): boolean =>
  /^pki\/(supplied-)?ca(-\d+)?-key\.pem$/.test(path) || path === suppliedPaths(spec).key;

/** The entries without the CAs' keys, also where a key is in one file with its certificate. */
export function withoutCaKeys(spec: Spec, entries: readonly RecordsEntry[]): RecordsEntry[] {
  return entries.flatMap((entry): RecordsEntry[] => {
    const { path } = entry;
    const isCaFile = /^pki\/(supplied-)?ca(-\d+)?\.pem$/.test(path) || path === suppliedPaths(spec).cert;
    if (!isCaFile || "link" in entry) return isCaKey(spec, entry) ? [] : [entry];
    const text = decodePem(Buffer.from(entry.base64, "base64"));
    if (countKeys(text) === 0) return [entry];
    return [{ path, base64: Buffer.from(certificatesOnly(text, path)).toString("base64") }];
  });
}

/** The files of a supplied CA, relative to the records. */
function suppliedPaths({ tls, stateDir }: Spec): { readonly cert?: string; readonly key?: string | undefined } {
  if (tls?.ca.kind !== "given") return {};
  return { cert: relative(stateDir, tls.ca.cert), key: tls.ca.key && relative(stateDir, tls.ca.key) };
}
