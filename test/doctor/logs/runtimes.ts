/** Writes a member's lines as journalctl, kubectl, a CRI runtime, Docker and k3s write them. */

export interface Written {
  /** Milliseconds since the epoch. */
  readonly at: number;
  readonly text: string;
  readonly host: string;
  readonly pid: number | undefined;
  readonly program: string;
}

const ownTime = /(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d:\d\d:\d\d(?:\.\d{3})?)/;

/** The lines of a log in UTC, each with the time at which it was written, and a new process after each exit. */
export function writtenBy(host: string, log: string, firstPid = 100): Written[] {
  const lines = log.trimEnd().split("\n");
  const timeOf = (text: string): number => {
    const [, year, month, day, time] = ownTime.exec(text.slice(0, 60)) ?? [];
    return Date.parse(`${year}-${month}-${day}T${time}Z`) || 0;
  };
  let at = lines.map(timeOf).find((time) => time > 0) ?? 0;
  let pid = firstPid - 1;
  let hasStarted = true;
  return lines.map((text) => {
    if (hasStarted && /^\[WARNING\]|recognized and used|Running http and grpc|etcd Version: /.test(text)) {
      pid += 1;
      hasStarted = false;
    }
    hasStarted ||= /starting an etcd server|: name = /.test(text);
    at = Math.max(at, timeOf(text));
    return { at, text, host, pid, program: "etcd" };
  });
}

/** In the order of time, as one journal or `kubectl logs --follow` has several members. */
export const interleaved = (logs: readonly (readonly Written[])[]): Written[] =>
  logs.flat().sort((a, b) => a.at - b.at);

const iso = (at: number): string => new Date(at).toISOString();
const nanoseconds = (at: number): string => iso(at).replace("Z", "000000Z");
/** The operator's zone is 9 hours ahead. */
const local = (at: number): Date => new Date(at + 9 * 3_600_000);

function syslogTime(at: number): string {
  const [, day, month, , time] = local(at).toUTCString().split(" ");
  return `${month} ${day} ${time}`;
}

const sender = ({ host, program, pid }: Written): string => `${host} ${program}${pid === undefined ? "" : `[${pid}]`}:`;

/** Runtimes split lines at 16 KiB; this splits more of them. */
const partsOf = (text: string): string[] => text.match(/.{1,500}/gs) ?? [""];

/** The journal drops empty lines. */
const journal =
  (format: (line: Written) => string) =>
  (line: Written): string[] =>
    line.text === "" ? [] : [format(line)];

type Runtime = (line: Written) => string[];

/** Those whose prefix tells members apart. */
export const naming = {
  journalctl: journal((line) => `${syslogTime(line.at)} ${sender(line)} ${line.text}`),
  "journalctl -o short-iso": journal(
    (line) => `${local(line.at).toISOString().slice(0, 19)}+0900 ${sender(line)} ${line.text}`,
  ),
  "journalctl -o short-iso-precise": journal(
    (line) => `${local(line.at).toISOString().slice(0, 23)}000+0900 ${sender(line)} ${line.text}`,
  ),
  "journalctl -o json": journal(({ at, text, host, pid, program }) =>
    JSON.stringify({
      _HOSTNAME: host,
      MESSAGE: text,
      PRIORITY: "6",
      _TRANSPORT: "stdout",
      __REALTIME_TIMESTAMP: `${at}000`,
      SYSLOG_IDENTIFIER: program,
      _PID: pid?.toString(),
    }),
  ),
  "kubectl logs --prefix": ({ text, host }) => [`[pod/etcd-${host}/etcd] ${text}`],
  "kubectl logs --prefix --timestamps": ({ at, text, host }) => [`[pod/etcd-${host}/etcd] ${nanoseconds(at)} ${text}`],
  "docker compose logs": ({ text, host }) => [`\u001b[36m${host}-1  | \u001b[0m${text}`],
} satisfies Record<string, Runtime>;

export const runtimes = {
  ...naming,
  "journalctl -o cat": journal(({ text }) => text),
  "kubectl logs --timestamps": ({ at, text }) => [`${nanoseconds(at)} ${text}`],
  "a CRI runtime": ({ at, text }) =>
    partsOf(text).map((part, index, all) => `${nanoseconds(at)} stderr ${index < all.length - 1 ? "P" : "F"} ${part}`),
  "Docker's json-file": ({ at, text }) =>
    partsOf(text).map((part, index, all) =>
      JSON.stringify({ log: index < all.length - 1 ? part : `${part}\n`, stream: "stderr", time: nanoseconds(at) }),
    ),
  "k3s in the journal": (line) =>
    [
      `time="${iso(line.at).slice(0, 19)}Z" level=info msg="Reconciling bootstrap data between datastore and disk"`,
      line.text,
      `I1226 ${iso(line.at).slice(11, 23)}000    ${line.pid} controller.go:615] quota admission added evaluator`,
      `{"level":"warn","ts":"${iso(line.at)}","logger":"etcd-client","caller":"v3@v3.5.13-k3s1/retry_interceptor.go:62","msg":"retrying of unary invoker failed","attempt":0}`,
    ].flatMap((text) => naming.journalctl({ ...line, text, program: "k3s" })),
} satisfies Record<string, Runtime>;

export const logOf = (lines: readonly Written[], runtime: Runtime = ({ text }) => [text]): string =>
  lines
    .flatMap((line) => runtime(line))
    .map((line) => `${line}\n`)
    .join("");
