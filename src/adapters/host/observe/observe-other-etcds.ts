/**
 * Observes all processes of a program and their units, also those that quorate did not start; `adopt` is based on this.
 * Only the program's own variables (ETCD_…) and those of Go leave the host, and of PEM files only certificates.
 */
import { QuorateError } from "../../../base/errors/errors.js";
import type { HostQuestion, ProcessFact, UnitFact } from "../host.js";
import { quotePath, quoteUnit } from "../quote.js";
import { fieldsOf, Sections, type Section } from "./observe-sections.js";

const unitProperties =
  "Id,LoadState,UnitFileState,FragmentPath,DropInPaths,User,Group,LimitNOFILE,MemoryMax,Type,Restart,StandardOutput";

/** Shell function `q PID COMMAND…`: runs a command with the path of the configuration file that etcd was started with. */
export const withConfigurationFile = [
  'q() { (p=$(cat "/proc/$1/cmdline" "/proc/$1/environ" | tr "\\000" "\\n" | sed -n',
  `'s/^--\\{0,1\\}config-file=//p; s/^ETCD_CONFIG_FILE=//p; /^--\\{0,1\\}config-file$/{n;p;}' | head -n 1);`,
  '[ -n "$p" ] && cd "/proc/$1/cwd" && shift && "$@" -- "$p") 2>/dev/null; }',
].join(" ");

/** @throws QuorateError E_HOST_VALUE when `program` is not the name of a program */
export function processesScript({ program, certificates = [], service }: HostQuestion): string[] {
  const pem = certificates.map(
    (path, index) =>
      `[ -f ${quotePath(path)} ] && { s certificates ${index}; sed -n ${pemBlocks} -- ${quotePath(path)}; }`,
  );
  if (program === undefined) return pem;
  if (!/^[a-z][a-z0-9]{0,14}$/.test(program))
    throw new QuorateError("E_HOST_VALUE", "not the name of a program", { found: JSON.stringify(program) });
  const variables = `${program.toUpperCase()}_`;
  return [
    ...pem,
    `j() { if [ -d /run/systemd/system ]; then s held "$1"; systemctl show --property=${unitProperties} -- "$1" 2>/dev/null; fi; }`,
    "k=",
    `for f in /proc/[0-9]*; do c=; { read -r c <"$f/comm"; } 2>/dev/null; [ "$c" = ${program} ] || continue; i=\${f#/proc/}`,
    // Kernel threads and zombies have an empty command line.
    '  [ -n "$(head -c 1 "$f/cmdline" 2>/dev/null | tr "\\000" x)" ] || continue',
    '  g=; { read -r g <"$f/cgroup"; } 2>/dev/null; { while read -r l; do case $l in *name=systemd:*|0::*) g=$l;; esac; done <"$f/cgroup"; } 2>/dev/null',
    '  s program "$i" "$(stat -c %U -- "$f" 2>/dev/null)" "$(readlink -- "$f/exe" 2>/dev/null)"; echo "${g##*:}"',
    '  s folder "$i"; readlink -- "$f/cwd" 2>/dev/null',
    '  [ "$f/root/" -ef / ] || s contained "$i"',
    // The start time is in hundredths of a second since the boot, whose own time is in whole seconds.
    '  p=$(q "$i" stat -L -c %Y) && { read -r l <"$f/stat"; set -- ${l##*) }',
    '    [ "$p" -gt $(($(sed -n "s/^btime //p" /proc/stat) + ${20} / 100 + 2)) ] && s newer "$i"; } 2>/dev/null',
    `  s variables "$i"; { tr "\\n\\000" " \\n" <"$f/environ" | while read -r l; do case $l in ${variables}*|GO[A-Z]*=*) echo "$l";; esac; done; } 2>/dev/null`,
    // A process that ends loses both at once. So where there are arguments, the variables before them are complete.
    '  s arguments "$i"; head -c 65536 "$f/cmdline" 2>/dev/null',
    '  case $g in *.service) h=${g##*/}; case "$k " in *" $h "*) ;; *) k="$k $h"; j "$h";; esac;; esac',
    "done",
    ...(service.kind === "systemd"
      ? [`h=${quoteUnit(service.unit)}; case "$k " in *" $h "*) ;; *) j "$h";; esac`]
      : []),
  ];
}

/** Selects each certificate from its first to its last line. A key in the same file stays on the host. */
const pemBlocks = "'/-----BEGIN [A-Z0-9 ]*CERTIFICATE-----/,/-----END [A-Z0-9 ]*CERTIFICATE-----/p'";

export function processesIn(sections: Sections): ProcessFact[] {
  return sections.all("program").flatMap(({ words: [pid = "", user = "", ...path], body }) => {
    const arguments_ = bodyOf(sections.all("arguments"), pid);
    if (!/^[1-9]\d{0,9}$/.test(pid) || arguments_ === undefined) return [];
    const controlGroup = body.toString("utf8").split("\n")[0] ?? "";
    const argv = arguments_.toString("utf8").replace(/\n$/, "").split("\0");
    if (argv.at(-1) === "") argv.pop();
    const folder = bodyOf(sections.all("folder"), pid)?.toString("utf8").replace(/\n$/, "") ?? "";
    const variables = bodyOf(sections.all("variables"), pid)?.toString("utf8") ?? "";
    return {
      pid: Number(pid),
      user,
      executable: path.join(" "),
      ...(folder !== "" && { folder }),
      ...(bodyOf(sections.all("contained"), pid) !== undefined && { contained: true }),
      ...(bodyOf(sections.all("newer"), pid) !== undefined && { hasNewerFile: true }),
      arguments: argv,
      environment: fieldsOf(variables.split("\n"), "="),
      controlGroup,
      unit: /([^/]+)\.service$/.exec(controlGroup)?.[1],
    };
  });
}

/** Units by name, without .service. */
export function unitsOf(sections: Sections): Record<string, UnitFact> {
  return Object.fromEntries(
    sections.all("held").flatMap(({ body }) => {
      const fields = fieldsOf(body.toString("utf8").split("\n"), "=");
      const value = (key: string): string => fields[key] ?? "";
      const name = value("Id").replace(/\.service$/, "");
      const loaded = value("LoadState");
      if (name === "" || loaded === "" || loaded === "not-found") return [];
      return [[name, unitFact(value)]];
    }),
  );
}

function unitFact(value: (key: string) => string): UnitFact {
  const amount = (key: string): number | undefined => (/^\d{1,15}$/.test(value(key)) ? Number(value(key)) : undefined);
  return {
    path: value("FragmentPath"),
    dropIns: value("DropInPaths")
      .split(" ")
      .filter((path) => path.startsWith("/")),
    enabled: /^(enabled|enabled-runtime|static|generated|indirect|alias)$/.test(value("UnitFileState")),
    user: value("User") === "" ? "root" : value("User"),
    group: value("Group"),
    openFiles: amount("LimitNOFILE"),
    memoryMax: amount("MemoryMax"),
    type: value("Type"),
    restart: value("Restart"),
    output: value("StandardOutput"),
  };
}

const bodyOf = (all: readonly Section[], pid: string): Buffer | undefined =>
  all.find(({ words }) => words[0] === pid)?.body;
