/** Reads etcd's --config-file. Keys are flag names, and shorter in the two TLS parts (server/embed/config.go). */
import { goDuration } from "../../cluster-file/quantities.ts";
import { settingKind } from "../../cluster-file/flags/kinds.ts";
import { tlsKeys } from "../../cluster-file/flags/tls-keys.ts";
import { withLineFeeds } from "../../base/files/user-text.ts";
import { syntaxErrorIn, yamlIn } from "../../base/files/yaml.ts";
import type { Flag } from "./flags.ts";

/** Keys that restrict the certificates of incoming connections. Their flags start with `client-` or `peer-`. */
const visitorKeys: Readonly<Record<string, string>> = {
  "allowed-cn": "cert-allowed-cn",
  "allowed-hostname": "cert-allowed-hostname",
};

/** @returns undefined when the text is not a mapping */
export function configurationFlags(text: string): Record<string, Flag> | undefined {
  const value = yamlIn(withLineFeeds(text), { schema: "failsafe" });
  if (!isMapping(value)) return undefined;
  const flags: Record<string, Flag> = {};
  const put = (name: string, written: unknown): void => {
    const plain = textOf(name, written);
    // YAML's null, as after a bare key, leaves the default in force.
    if (name === "auto-compaction-mode" && plain === "" && hasEmptyText(text, name))
      flags[name] = { value: "periodic", source: "configuration file", isBlank: true };
    if (plain === undefined || plain === "") return;
    const isMistyped = settingKind(name) === "duration" && typeof written === "string" && !/^-?\d+$/.test(written);
    flags[name] = { value: plain, source: "configuration file", ...(isMistyped && { isMistyped }) };
  };
  for (const [key, written] of Object.entries(value)) {
    const prefix = key === "client-transport-security" ? "" : key === "peer-transport-security" ? "peer-" : undefined;
    if (prefix === undefined) put(key, written);
    else if (isMapping(written))
      for (const [inner, each] of Object.entries(written))
        if (tlsKeys.includes(inner)) put(`${prefix}${inner}`, each);
        else if (visitorKeys[inner] !== undefined) put(`${prefix || "client-"}${visitorKeys[inner]}`, each);
  }
  return flags;
}

function hasEmptyText(text: string, key: string): boolean {
  const typed = yamlIn(withLineFeeds(text), { schema: "core" });
  return isMapping(typed) && typed[key] === "";
}

export interface ConfigurationFault {
  readonly path: string;
  readonly line?: number | undefined;
  /** Follows the file's name, such as "is not valid YAML". */
  readonly what: string;
}

/** Why the file gives no flags. @param text undefined: it could not be read */
export function configurationFault(path: string, text: string | undefined): ConfigurationFault | undefined {
  if (text === undefined) return { path, what: "cannot be read" };
  const error = syntaxErrorIn(withLineFeeds(text));
  if (error !== undefined) return { path, line: error.line, what: `is not valid YAML: ${error.message}` };
  // etcd takes a file without settings.
  const value = yamlIn(withLineFeeds(text), { schema: "failsafe" });
  return value === null || isMapping(value) ? undefined : { path, what: "is not one YAML mapping of settings" };
}

/** A duration in this file may be a whole number of nanoseconds. Lists become text with commas. */
function textOf(name: string, written: unknown): string | undefined {
  if (Array.isArray(written)) return written.map(String).join(",");
  if (isMapping(written))
    return Object.entries(written)
      .map(([key, each]) => `${key}=${String(each)}`)
      .join(",");
  if (typeof written !== "string" || /^(null|~)$/.test(written)) return undefined;
  const nanoseconds = settingKind(name) === "duration" && /^\d{7,}$/.test(written) ? Number(written) : undefined;
  return nanoseconds === undefined ? written : goDuration(nanoseconds / 1_000_000);
}

const isMapping = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);
