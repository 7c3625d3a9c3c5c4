/** What `quorate --help` prints: the verbs, by task. */
import { tasks, type VerbEntry } from "../verbs.js";

type Row = readonly [term: string, text: string];

/** Options that every verb has: flags, and what they do. */
export const commonOptions: readonly Row[] = [
  ["-f, --file <path>", "the cluster file; default: QUORATE_FILE, else cluster.yaml"],
  ["--json", "print JSON"],
  ["--verbose", "print every step, and the causes of errors"],
  ["--no-color", "no colour, as with NO_COLOR"],
];

const otherOptions: readonly Row[] = [
  ["-V, --version", "print quorate's version"],
  ["-h, --help", "show help"],
];

const section = (title: string, rows: readonly Row[]): string =>
  [`${title}:`, ...rows.map(([term, text]) => `  ${term.padEnd(19)}${text}`)].join("\n");

const rowOf = ({ name, alias, summary }: VerbEntry): Row => [alias === undefined ? name : `${name}, ${alias}`, summary];

export function overview(): string {
  return `Usage: quorate VERB [options]

Builds highly available clusters of the real etcd, and keeps them healthy.

${tasks.map(({ title, verbs }) => section(title, verbs.map(rowOf))).join("\n\n")}

${section("Options of every verb", [...commonOptions, ...otherOptions])}

Begin with:
  $ quorate init --hosts local && quorate up    three members on this machine
  $ quorate status                              the verdict, and the next step
  $ quorate status --endpoints HOST:2379        any etcd, with etcdctl's flags
  $ quorate help backup ls                      help for a verb or subcommand
`;
}
