/**
 * Parses how a member is started while its process or its unit is not quorate's, as after an adoption. Of the
 * variables, only those of etcd are kept: environment files may hold secrets.
 */
import type { EtcdStart, HostQuestion, Reachable } from "../../host.ts";
import { fieldsOf, type Sections } from "../../observe/observe-sections.ts";
import { systemdIn } from "../../observe/observe-systemd.ts";
import { isCutOff } from "./environment-file.ts";
import { environmentFilesOf, onSystemd, serviceSection, specifiersOf, startedBy } from "./unit-file.ts";

export function foreignStartIn(sections: Sections, { service }: HostQuestion): Pick<Reachable, "foreignStart"> {
  const running = sections.has("start-own") ? undefined : runningStart(sections);
  const next = nextStart(sections, service.unit);
  return running === undefined && next === undefined ? {} : { foreignStart: { running, next } };
}

/** Parses the output of `print_running_start`. */
export function runningStart(sections: Sections): EtcdStart | undefined {
  const words = (sections.text("start-arguments") ?? "").replace(/\0\n?$/, "");
  if (words.trim() === "") return undefined;
  const configuration = sections.text("start-configuration") ?? "";
  return {
    arguments: words.split("\0"),
    environment: fieldsOf(sections.lines("start-variables"), "="),
    configuration: configuration === "" ? undefined : configuration,
  };
}

/** @returns undefined when only systemd can tell: a path has a wildcard, a space or a specifier, or a file is huge */
function nextStart(sections: Sections, unit: string): EtcdStart | undefined {
  const units = sections.all("start-unit").map(({ body }) => body.toString("utf8"));
  const files = new Map(sections.all("start-file").map(({ words, body }) => [words.join(" "), body.toString("utf8")]));
  const section = onSystemd(serviceSection(units, specifiersOf(unit)), systemdIn(sections));
  if (environmentFilesOf(section).some((path) => /[*?[% ]/.test(path))) return undefined;
  if (environmentFilesOf(section).some((path) => isCutOff(files.get(path) ?? ""))) return undefined;
  const started = startedBy(section, (path) => files.get(path));
  if (started.arguments.length === 0) return undefined;
  const environment = Object.fromEntries(
    Object.entries(started.environment).filter(([name]) => name.startsWith("ETCD_")),
  );
  const words = [...started.arguments, environment["ETCD_CONFIG_FILE"] ?? ""];
  const configuration = words.map((word) => files.get(word.replace(/^--?config-file=/, ""))).find(Boolean);
  return { arguments: started.arguments, environment, configuration };
}
