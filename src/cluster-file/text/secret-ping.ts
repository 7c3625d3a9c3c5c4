/** The URL of `backup.ping` is a secret. Journals and backups keep the cluster file's text, but not this value. */
import { isAlias, isMap, isScalar } from "yaml";
import { parseYaml } from "../../base/files/yaml.ts";
import type { YamlPath } from "../problem.ts";
import { hasReference } from "./document.ts";

export const pingPath: YamlPath = ["backup", "ping"];

/** A file that comes back from a backup takes the URL from this variable. */
const standIn = '"${QUORATE_BACKUP_PING}"';

/** The text with a variable in place of the URL. All else stays as it is written. */
export function withoutPingUrl(text: string): string {
  if (!text.includes("ping")) return text;
  // A single CR ends a line in a cluster file, and the replacement keeps every offset.
  const document = parseYaml(text.replaceAll(/\r(?!\n)/g, "\n"), { schema: "failsafe" });
  const resolved = (node: unknown): unknown => (isAlias(node) ? node.resolve(document) : node);
  const backup = resolved(document.get("backup", true));
  const ping = isMap(backup) ? resolved(backup.get("ping", true)) : undefined;
  if (!isScalar(ping) || !ping.range || !String(ping.value).includes("://") || hasReference(String(ping.value)))
    return text;
  const [start, end] = ping.range;
  const written = text.slice(start, end).trimEnd();
  return text.slice(0, start) + standIn + text.slice(start + written.length);
}
