/** Finds in etcd's last log lines why it ended, and how to resolve that. The exit status does not show the cause. */
import { adviceWord } from "../../base/errors/advice.js";
import { everyone, type MemberSpec, type Spec } from "../../cluster-file/spec.js";
import { seriousLines } from "./etcd-log.js";
import { dataFolders } from "./question.js";
import { quorumOf } from "./quorum.js";
import { supervisorOf } from "../../adapters/host/supervisors/supervisors.js";

export interface EtcdFailure {
  /** A clause that continues a message about the member, such as "its disk is full". */
  readonly cause: string;
  readonly next: string;
  /** The member needs the data of the others. */
  readonly needsData?: true;
}

type Explain = (spec: Spec, member: MemberSpec, found: string) => EtcdFailure;

const again = "and run the same command again";

/** Log texts of etcd 3.4 to 3.7 and their causes. The first pattern that matches is used. */
const causes: readonly (readonly [RegExp, Explain])[] = [
  [/(\/[\w./@:+-]+): permission denied/, denied],
  [
    /crc mismatch|invalid database|illegal wireType|cannot use none as id/,
    (spec, member) => ({ cause: "its data is damaged", next: replaceData(spec, member), needsData: true }),
  ],
  [
    /found data inconsistency with peers/,
    (spec, member) => ({
      cause: "its data differs from that of the others",
      next: replaceData(spec, member),
      needsData: true,
    }),
  ],
  [
    /conflicting environment variable.*\b(ETCD_[A-Z_]+)/,
    (spec, member, name) => ({
      cause: `${name} is set in its environment and also on its command line`,
      next: `\`${supervisorOf(spec).advice.show(member)}\` shows where the environment comes from: remove ${name} there, ${again}`,
    }),
  ],
  [
    /invalid downgrade|cannot be downgraded|version "[\d.]+" is not supported/,
    () => ({
      cause: "the cluster runs a newer version of etcd than its host has",
      next: `install on this host the version that \`quorate status\` shows for the other members, ${again}`,
    }),
  ],
  [
    /no space left on device/,
    (_spec, { paths }) => ({ cause: "its disk is full", next: `free some space in ${paths.data}, ${again}` }),
  ],
];

/** @returns undefined when no log line matches a known cause */
export function failureIn(log: readonly string[], spec: Spec, name: string): EtcdFailure | undefined {
  const member = everyone(spec).find((one) => one.name === name);
  if (member === undefined) return undefined;
  const lines = seriousLines(log);
  for (const [pattern, explain] of causes) {
    const match = lines.map((line) => pattern.exec(line)).find((found) => found !== null);
    if (match !== undefined) return explain(spec, member, match?.[1] ?? "");
  }
  return undefined;
}

/** @param path file or folder that the service user may not read or write */
export function denied({ service }: Spec, member: MemberSpec, path: string): EtcdFailure {
  const folder = dataFolders(member).find((one) => path === one || path.startsWith(`${one}/`));
  const { user, group } = service;
  return {
    cause: `the user ${user} has no permission for ${path}`,
    next:
      folder === undefined
        ? `give ${user} access to it, ${again}`
        : `run on its host, as root: chown -R ${user}:${group} ${adviceWord(folder)}; then run the same command again`,
  };
}

/** Data can be replaced only when the other members are a quorum. The file shows only whether they could be one. */
const replaceData = ({ members }: Spec, { name }: MemberSpec): string =>
  members.length > quorumOf(members.length)
    ? `run \`quorate rebuild ${name}\`, which copies the data of the others; if they have no quorum, run \`quorate recover\``
    : "run `quorate recover`, which shows what can be saved before it changes anything";
