/** An environment file that was not read must not pass for an empty one, which would give etcd's defaults. Pure. */
import { isCutOff } from "../../../adapters/host/places/systemd/environment-file.js";
import { environmentFilesOf, type ServiceSection } from "../../../adapters/host/places/systemd/unit-file.js";
import type { ConfigurationFault } from "../../../engine/observe/configuration-file.js";

export function environmentFault(
  section: ServiceSection,
  texts: Readonly<Record<string, string>>,
): ConfigurationFault | undefined {
  for (const path of environmentFilesOf(section)) {
    const text = texts[path];
    const isRequired = section["EnvironmentFile"]?.includes(path) === true;
    if (text === undefined && isRequired) return { path, what: "cannot be read" };
    if (text !== undefined && isCutOff(text)) return { path, what: "was not read beyond its first 256 KiB" };
  }
  return undefined;
}
