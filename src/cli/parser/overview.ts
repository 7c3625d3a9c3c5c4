/** What `quorate --help` prints: the ten verbs that most people need, and then the others. */
import { verbNamed, verbs, type VerbEntry } from "../verbs.ts";

type Row = readonly [term: string, text: string];

/** Options that every verb has: flags, and what they do. */
export const commonOptions: readonly Row[] = [
  ["-f, --file <path>", "the cluster file; default: QUORATE_FILE, else cluster.yaml"],
  ["--json", "print JSON"],
  ["--verbose", "print every step, and the causes of errors"],
  ["-q, --quiet", "print only warnings, unless the exit code is not 0"],
  ["--no-color", "no colour, as with NO_COLOR"],
];

const otherOptions: readonly Row[] = [
  ["-V, --version", "print quorate's version"],
  ["-h, --help", "show help"],
  ["--help-all", "show help with all options"],
];

const section = (title: string, rows: readonly Row[]): string =>
  [`${title}:`, ...rows.map(([term, text]) => `  ${term.padEnd(19)}${text}`)].join("\n");

const rowOf = ({ name, alias, summary }: VerbEntry): Row => [alias === undefined ? name : `${name}, ${alias}`, summary];

/** The verbs that most people need. They are listed first, and not again. */
const leading: readonly (readonly [title: string, names: readonly string[]])[] = [
  ["Look", ["status", "doctor"]],
  ["Repair and back up", ["recover", "recover-space", "restore", "backup"]],
  ["Build and run", ["init", "up", "adopt", "serve"]],
];

function verbSections(): string[] {
  const isLeading = ({ name }: VerbEntry): boolean => leading.some(([, names]) => names.includes(name));
  const rowsOf = (names: readonly string[]): Row[] => names.flatMap((name) => verbNamed(name) ?? []).map(rowOf);
  return [
    ...leading.map(([title, names]) => section(title, rowsOf(names))),
    firstSteps,
    section("More commands", verbs.filter((verb) => !isLeading(verb)).map(rowOf)),
  ];
}

const firstSteps = `Examples:
  $ quorate doctor --endpoints HOST:2379        any etcd, with etcdctl's flags
  $ quorate init --hosts local && quorate up    three members on this machine
  $ quorate help restore                        help for a command`;

const fewOptions = "--help-all also explains --file, --json, --verbose, --quiet and --version.";

export function overview(isFull = false): string {
  return `Usage: quorate COMMAND [options]

Builds, diagnoses, repairs and backs up etcd clusters.

${verbSections().join("\n\n")}

${isFull ? section("Options of every command", [...commonOptions, ...otherOptions]) : fewOptions}
\`quorate help connect\` explains the options that name a cluster.
`;
}
