import { backupOf, type BackupSpec } from "../backup-spec.js";
import { operatorPath, type FileContext } from "../file-context.js";
import { parseDuration } from "../quantities.js";
import type { ClusterFile } from "../shape/schema.js";
import { parseVault } from "../vault-url.js";

/** Invalid vaults are left out; the rules report them. */
export function resolveBackup(
  written: NonNullable<ClusterFile["backup"]>,
  stateDir: string,
  context: FileContext,
): BackupSpec {
  const { to, keep, encrypt } = written;
  const usual = backupOf({ stateDir });
  const absolute = (path: string): string => operatorPath(context, path);
  return {
    to: to?.map((text) => parseVault(text, absolute)).filter((vault) => typeof vault !== "string") ?? usual.to,
    everyMs: parseDuration(written.every ?? ""),
    verify: written.verify !== "false",
    verifyEveryMs: parseDuration(written["verify-every"] ?? ""),
    ...(written["rehearse-every"] !== undefined && { rehearseEveryMs: parseDuration(written["rehearse-every"]) }),
    archive: written.archive === "true",
    keep: keep && Object.fromEntries(Object.entries(keep).map(([rule, count]) => [rule, Number(count)])),
    compress: written.compress !== "none",
    recipients: encrypt?.recipients ?? [],
    passphraseFile: encrypt?.["passphrase-file"] && absolute(encrypt["passphrase-file"]),
    identity: encrypt?.identity && absolute(encrypt.identity),
    trust: written.trust?.map(absolute) ?? [],
    caKey: written["ca-key"] === "true",
    ...(written["control-plane"] === "true" && { controlPlane: true }),
    timeoutMs: parseDuration(written.timeout ?? "") ?? usual.timeoutMs,
  };
}
