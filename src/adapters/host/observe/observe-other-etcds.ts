/**
 * Observes all processes of a program and their units, also those that quorate did not start; `adopt` is based on this.
 * Only the program's own variables (ETCD_…) and those of Go leave the host, and of PEM files only certificates.
 */
import { QuorateError } from "../../../base/errors/errors.ts";
import type { HostQuestion, ProcessFact, Reachable, UnitFact } from "../host.ts";
import { quote, quoteAccount, quotePath } from "../quote.ts";
import { shellScript } from "../shell-script.ts";
import { isHold } from "../places/systemd/hold.ts";
import { fieldsOf, Sections, type Section } from "./observe-sections.ts";
import { systemdIn } from "./observe-systemd.ts";

/** @throws QuorateError E_HOST_VALUE when `program` is not the name of a program */
export function processesScript({ program }: HostQuestion): string[] {
  if (program === undefined) return [];
  if (!/^[a-z][a-z0-9-]{0,14}$/.test(program))
    throw new QuorateError("E_HOST_VALUE", "not the name of a program", { found: JSON.stringify(program) });
  return [shellScript("host/observe/scripts/processes.sh", [quote(program), quote(`${program.toUpperCase()}_`)])];
}

export const certificatesScript = ({ certificates = [] }: HostQuestion): string[] =>
  certificates.length === 0 ? [] : [shellScript("host/observe/scripts/certificates.sh", certificates.map(quotePath))];

export const binaryVersionScript = ({ binary }: HostQuestion): string[] =>
  binary === undefined
    ? []
    : [shellScript("host/observe/scripts/binary-version.sh", [quoteAccount(binary.user), quotePath(binary.path)])];

export function binaryVersionIn(sections: Sections): Pick<Reachable, "binaryVersion"> {
  const version = /^etcd Version: (\d+\.\d+\.\d+[\w.+-]*)$/m.exec(sections.text("version") ?? "")?.[1];
  return version === undefined ? {} : { binaryVersion: version };
}

export function processesIn(sections: Sections): ProcessFact[] {
  return sections.all("program").flatMap(({ words: [pid = "", user = "", ...path], body }) => {
    const arguments_ = bodyOf(sections.all("arguments"), pid);
    if (!/^[1-9]\d{0,9}$/.test(pid) || arguments_ === undefined) return [];
    const controlGroup = body.toString("utf8").split("\n")[0] ?? "";
    const argv = arguments_.toString("utf8").replace(/\n$/, "").split("\0");
    if (argv.at(-1) === "") argv.pop();
    // It has ended while it was read, so the rest is incomplete too.
    if (argv.length === 0) return [];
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
      return [[name, { ...unitFact(value), systemd: systemdIn(sections) }]];
    }),
  );
}

function unitFact(value: (key: string) => string): UnitFact {
  const amount = (key: string): number | undefined => (/^\d{1,15}$/.test(value(key)) ? Number(value(key)) : undefined);
  return {
    path: value("FragmentPath"),
    dropIns: value("DropInPaths")
      .split(" ")
      .filter((path) => path.startsWith("/") && !isHold(path)),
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
