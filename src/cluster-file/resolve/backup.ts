import { Secret } from "../../base/errors/secret.ts";
import { backupOf, type BackupSpec, type Keep, type LocationSpec, type PingSpec } from "../backup-spec.ts";
import { operatorPath, type FileContext } from "../file-context.ts";
import { parseDuration } from "../quantities.ts";
import type { ClusterFile } from "../shape/schema.ts";
import { parseVault } from "../vault-url.ts";

type Written = NonNullable<ClusterFile["backup"]>;

/** Invalid vaults are left out; the rules report them. */
export function resolveBackup(written: Written, stateDir: string, context: FileContext): BackupSpec {
  const { to, keep, encrypt } = written;
  const usual = backupOf({ stateDir });
  const absolute = (path: string): string => operatorPath(context, path);
  return {
    to: to?.flatMap((location) => resolveLocation(location, absolute)) ?? usual.to,
    everyMs: parseDuration(written.every ?? ""),
    ...(written.at !== undefined && { at: written.at }),
    ...(written.zone !== undefined && { zone: written.zone }),
    ...(written.ping !== undefined && { ping: resolvePing(written.ping, context) }),
    verify: written.verify !== "false",
    verifyEveryMs: parseDuration(written["verify-every"] ?? ""),
    ...(written["rehearse-every"] !== undefined && { rehearseEveryMs: parseDuration(written["rehearse-every"]) }),
    archive: written.archive === "true",
    keep: keep && resolveKeep(keep),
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

function resolveLocation(
  written: NonNullable<Written["to"]>[number],
  absolute: (path: string) => string,
): LocationSpec[] {
  const { url, keep } = typeof written === "string" ? { url: written, keep: undefined } : written;
  const vault = parseVault(url, absolute);
  return typeof vault === "string" ? [] : [{ ...vault, ...(keep && { keep: resolveKeep(keep) }) }];
}

const resolvePing = (url: string, { whyNoPing }: FileContext): PingSpec =>
  whyNoPing === undefined ? { url: new Secret(url) } : { whyUnknown: whyNoPing };

const resolveKeep = (written: NonNullable<Written["keep"]>): Keep =>
  Object.fromEntries(Object.entries(written).map(([rule, count]) => [rule, Number(count)]));
