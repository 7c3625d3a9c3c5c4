/**
 * Observes how a member is started while its process or its unit is not quorate's, as after an adoption. Of the
 * variables, only those of etcd are kept: environment files may hold secrets.
 */
import type { EtcdStart, HostQuestion, Reachable } from "../../host.js";
import { fieldsOf, type Sections } from "../../observe/observe-sections.js";
import { quotePath, quoteUnit } from "../../quote.js";
import { environmentFilesOf, serviceSection, startedBy } from "./unit-file.js";

/** Maximum size of a file or a command line in bytes; the rest is cut off. */
const sizeLimit = 262_144;

/** Prints the path after `--config-file` or `ETCD_CONFIG_FILE=`. */
const configurationPath = String.raw`'s,.*\(-config-file[= ]\|ETCD_CONFIG_FILE=\)["'\'']*\(/[^"'\'' ]*\).*,\2,p'`;

/** Runs after the service was observed, which leaves its properties in $y and the ID of its process in $x. */
export function foreignStartScript({ service }: HostQuestion): string[] {
  if (service.kind !== "systemd") return [];
  const unitPath = quotePath(service.unitPath);
  return [
    "case $y in *LoadState=loaded*) (",
    `own=$(grep -ls QUORATE_CONFIG= -- ${unitPath} \${x:+"/proc/$x/environ"})`,
    "case ${x:-/environ}$own in */environ*) ;; *)",
    String.raw`  s start-variables; tr "\n\000" " \n" <"/proc/$x/environ" | grep "^ETCD_"`,
    `  s start-configuration; q "$x" head -c ${sizeLimit}`,
    // A process that ends loses all at once. So where there are arguments, what was read before them is complete.
    `  s start-arguments; head -c ${sizeLimit} "/proc/$x/cmdline";;`,
    "esac",
    `case $own in ${unitPath}*) exit;; esac`,
    `print_file() { [ -f "$2" ] && s "$1" "$2" && head -c ${sizeLimit} -- "$2"; }`,
    `paths_of() { systemctl show --value --property="$1" -- ${quoteUnit(service.unit)}; }`,
    "units=$(paths_of FragmentPath; paths_of DropInPaths)",
    'others=$(paths_of EnvironmentFiles | sed "s/ (ignore_errors=.*//")',
    "set -f",
    'for path in $units; do print_file start-unit "$path"; done',
    `for path in $others $(sed -n ${configurationPath} -- $units $others </dev/null); do print_file start-file "$path"; done`,
    ") 2>/dev/null;; esac",
  ];
}

export function foreignStartIn(sections: Sections, { service }: HostQuestion): Pick<Reachable, "foreignStart"> {
  const running = runningStart(sections);
  const next = nextStart(sections, service.unit);
  return running === undefined && next === undefined ? {} : { foreignStart: { running, next } };
}

function runningStart(sections: Sections): EtcdStart | undefined {
  const words = (sections.text("start-arguments") ?? "").replace(/\0\n?$/, "");
  if (words.trim() === "") return undefined;
  const configuration = sections.text("start-configuration") ?? "";
  return {
    arguments: words.split("\0"),
    environment: fieldsOf(sections.lines("start-variables"), "="),
    configuration: configuration === "" ? undefined : configuration,
  };
}

/** @returns undefined when only systemd can tell: a path has a wildcard, a space or a specifier */
function nextStart(sections: Sections, unit: string): EtcdStart | undefined {
  const units = sections.all("start-unit").map(({ body }) => body.toString("utf8"));
  const files = new Map(sections.all("start-file").map(({ words, body }) => [words.join(" "), body.toString("utf8")]));
  const [prefix = unit, instance = ""] = unit.split("@");
  const section = serviceSection(units, { p: prefix, i: instance, N: unit, n: `${unit}.service` });
  if (environmentFilesOf(section).some((path) => /[*?[% ]/.test(path))) return undefined;
  const started = startedBy(section, (path) => files.get(path));
  if (started.arguments.length === 0) return undefined;
  const environment = Object.fromEntries(
    Object.entries(started.environment).filter(([name]) => name.startsWith("ETCD_")),
  );
  const words = [...started.arguments, environment["ETCD_CONFIG_FILE"] ?? ""];
  const configuration = words.map((word) => files.get(word.replace(/^--?config-file=/, ""))).find(Boolean);
  return { arguments: started.arguments, environment, configuration };
}
