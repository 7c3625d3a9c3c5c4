/** What every supervisor observes in the same way: a member's process and the end of its log. Pure; accepts any input. */
import { posix } from "node:path";
import type { HostQuestion, ServiceFact } from "../host.ts";
import { quotePath } from "../quote.ts";
import { fieldsOf, type Sections } from "./observe-sections.ts";

/** Log lines to read of a process that ended. After etcd's message, Go may print a stack trace of 30 lines. */
const linesAfterFailure = 60;
const linesOnRequest = 200;

/** The folder of the member's write-ahead log. */
export const walFolder = ({ data, wal }: HostQuestion): string => wal ?? posix.join(data, "member", "wal");

/** The arguments DATA, WAL, FAILURE_LINES and REQUESTED_LINES of a supervisor's observe.sh. */
export const processArguments = (question: HostQuestion): (string | number)[] => [
  quotePath(question.data),
  quotePath(walFolder(question)),
  linesAfterFailure,
  question.log === true ? linesOnRequest : 0,
];

/** Parses the output of `describe_process`. */
export const processIn = (
  sections: Sections,
): Pick<ServiceFact, "pid" | "config" | "fingerprint" | "proxies" | "executable" | "elsewhere"> => {
  const fields = fieldsOf(sections.lines("process"), " ");
  const pid = /^[1-9]\d{0,9}$/.test(fields["pid"] ?? "") ? Number(fields["pid"]) : undefined;
  const fingerprint = /^[0-9a-f]{64}/.exec(fields["print"] ?? "")?.[0];
  return {
    pid,
    config: fields["config"],
    ...(fingerprint !== undefined && { fingerprint }),
    ...(fields["proxies"] !== undefined && { proxies: fields["proxies"].split(" ") }),
    executable: fields["exe"],
    ...((fields["data"] ?? fields["log"]) !== undefined && { elsewhere: { data: fields["data"], wal: fields["log"] } }),
  };
};

export const logTailIn = (sections: Sections): string[] =>
  sections
    .lines("log")
    .slice(-linesOnRequest)
    .map((line) => line.slice(0, 2_000));
