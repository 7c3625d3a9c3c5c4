/** The three forms in which an owner writes etcd's settings. Pure. */
import { stringify } from "yaml";
import type { Settings } from "./settings.ts";

export const asFlags = (settings: Settings): string[] =>
  Object.entries(settings).map(([flag, value]) => `--${flag}=${value}`);

export const asVariables = (settings: Settings): Record<string, string> =>
  Object.fromEntries(
    Object.entries(settings).map(([flag, value]) => [`ETCD_${flag.toUpperCase().replaceAll("-", "_")}`, value]),
  );

const securityFlag = /^(peer-)?((?:client-)?(?:cert|key)-file|trusted-ca-file|client-cert-auth|auto-tls)$/;

/** @returns the content of the file that `--config-file` names */
export function asConfigFile(settings: Settings): string {
  const plain: Record<string, unknown> = {};
  const sections: Record<string, Record<string, unknown>> = {};
  for (const [flag, text] of Object.entries(settings)) {
    const value: unknown = /^(\d+|true|false)$/.test(text) ? JSON.parse(text) : text;
    const [, peer, key] = securityFlag.exec(flag) ?? [];
    const section = peer === undefined ? "client-transport-security" : "peer-transport-security";
    if (key === undefined) plain[flag] = flag === "log-outputs" ? [value] : value;
    else sections[section] = { ...sections[section], [key]: value };
  }
  return stringify({ ...plain, ...sections });
}
