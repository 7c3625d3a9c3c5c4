/** Renders the run script of a local member, which replaces a systemd unit. Pure. */
import { quote, quotePath } from "../../quote.ts";

export interface RunScriptValue {
  /** The executable's absolute path and its arguments, unquoted. */
  readonly execStart: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** Path of a file with further NAME=VALUE lines, which are used literally. The file may be absent. */
  readonly environmentFile: string | undefined;
  /** Paths of files with assignments for the shell. Their values reach no command line. */
  readonly variableFiles?: readonly string[];
  readonly workingDirectory: string;
}

/** @throws QuorateError E_HOST_VALUE for a NUL or an unusable path */
export function renderRunScript(run: RunScriptValue): string {
  const environment = Object.entries(run.environment).map(([name, value]) => quote(`${name}=${value}`));
  const words = [...environment, ...run.execStart.map(quote)].join(" \\\n  ");
  const { variableFiles = [] } = run;
  const loader = variableFiles.length === 0 ? "" : ' /bin/sh -c "$load" sh';
  return `${[
    "#!/bin/sh",
    "# Written by quorate; it is replaced whenever the cluster file asks for something else.",
    "umask 077",
    `cd ${quotePath(run.workingDirectory)} || exit 1`,
    "set --",
    ...(run.environmentFile === undefined ? [] : readAssignments(run.environmentFile)),
    ...(variableFiles.length === 0 ? [] : loading(variableFiles)),
    // The member inherits no environment from the process that starts it.
    `exec env -i PATH=/usr/local/bin:/usr/bin:/bin${loader} "$@" \\\n  ${words}`,
  ].join("\n")}\n`;
}

/** Passes the file's NAME=VALUE lines to env as arguments. Nothing in them is expanded or executed. */
const readAssignments = (path: string): string[] => [
  `if [ -r ${quotePath(path)} ]; then`,
  '  while IFS= read -r line; do case $line in [A-Z]*=*) set -- "$@" "$line" ;; esac; done <' + quotePath(path),
  "fi",
];

/** A second shell reads the files, after env has cleared the environment. */
const loading = (paths: readonly string[]): string[] => [
  `load='set -a; until [ "$1" = -- ]; do . "$1"; shift; done; shift; exec env "$@"'`,
  `set -- ${paths.map(quotePath).join(" ")} -- "$@"`,
];
