/** Parses the output of the observe script. */
import { QuorateError } from "../../../base/errors/errors.ts";
import { jsonIn } from "../../../base/files/json.ts";
import type { DataFact, HostQuestion, LockHolder, Reachable } from "../host.ts";
import { judgeRelease } from "../manifest.ts";
import { claimsIn } from "./observe-claims.ts";
import { contentsIn } from "./observe-contents.ts";
import { disksOf, statsOf } from "./observe-disk.ts";
import { binaryUsersOf } from "./observe-leftovers.ts";
import { addressesOf, listenersOf } from "./observe-network.ts";
import { besideDataIn } from "./observe-notes.ts";
import { diskPaths, statPaths } from "./observe-script.ts";
import { fieldsOf, Sections, sectionsOf } from "./observe-sections.ts";
import { hungDiskIn } from "./observe-hung-disk.ts";
import { systemdIn } from "./observe-systemd.ts";
import { binaryVersionIn, processesIn, unitsOf } from "./observe-other-etcds.ts";
import { supervisorOf } from "../places/supervisors.ts";

/** Reads cluster and member ID from the first bytes of a write-ahead log; undefined when the bytes are not from one. */
export type ReadIdentity = (bytes: Uint8Array) => { readonly clusterId: string; readonly memberId: string } | undefined;

const architectures: Readonly<Record<string, string>> = { x86_64: "amd64", aarch64: "arm64" };

/** Distance of an instant from an interval; 0 inside it. The host read its clock at an unknown time in the interval. */
const beyond = (instant: number, [begin, end]: readonly [number, number]): number =>
  instant - Math.min(Math.max(instant, begin), end);

/**
 * @param during operator clock, in milliseconds, when the question was sent and when the answer was complete
 * @throws QuorateError E_HOST_OUTPUT when the output is not a complete answer
 */
export function parseObservation(
  output: Buffer,
  nonce: string,
  question: HostQuestion,
  during: readonly [asked: number, answered: number],
  readIdentity: ReadIdentity,
): Reachable {
  const sections = new Sections(sectionsOf(output, nonce));
  const system = fieldsOf(sections.lines("system"), " ");
  const hostClock = /^\d{19}$/.exec(sections.all("clock")[0]?.words[0] ?? "")?.[0].slice(0, -6);
  const { arch = "" } = system;
  if ((arch === "" && question.only === undefined) || !sections.has("clock")) {
    throw new QuorateError("E_HOST_OUTPUT", "the host's answer is not complete", {
      found: output.subarray(0, 200).toString("utf8"),
    });
  }
  const statLines = [...sections.lines("stats"), ...sections.lines("followed")];
  const stats = statsOf(statLines, sections.perPath("link", statPaths(question)));
  const [born = ""] = sections.lines("born");
  const [, user, group] = /^(\d{1,10}):(\d{1,10})$/.exec(sections.lines("data-ids")[0] ?? "") ?? [];
  const listeners = listeningOf(sections, question.ports);
  const freePorts = question.ports.filter((port) => listeners.every((one) => one.port !== port));
  return {
    reach: "reachable",
    arch: architectures[arch] ?? arch,
    machineId: (system["machine"] ?? "") === "" ? "" : `${system["machine"]} ${system["boot"] ?? ""}`,
    systemd: systemdIn(sections),
    root: system["uid"] === "0",
    openssl: system["openssl"] === "yes",
    ...(system["logs-input"] === "yes" && { logsInput: true }),
    ...(system["user-namespaces"] === "no" && { lacksUserNamespaces: true }),
    clockSkew: hostClock === undefined ? undefined : beyond(Number(hostClock), during),
    memoryTotal: (Number.parseInt(system["memory"] ?? "0", 10) || 0) * 1024,
    addresses: addressesOf(sections.text("net") ?? ""),
    userExists: system["user"] === "yes",
    texts: sections.perPath("text", question.texts),
    stats: Object.fromEntries(Object.entries(stats).filter(([path]) => question.stats.includes(path))),
    digests: digestsOf(sections, question.digests),
    releases: releasesOf(sections, question.releases),
    moved: sections.lines("moved").sort(),
    binaryUsers: binaryUsersOf(sections),
    disks: disksOf(sections, diskPaths(question)),
    closed: sections.lines("closed"),
    ...supervisorOf(question).factsIn(sections, question, stats[question.service.unitPath]),
    data: dataOf(sections, question, readIdentity),
    dataOwners: [...new Set(sections.lines("owners"))],
    // `stat` prints 0, or no number, for a time that it does not know.
    ...(/^[1-9]\d{0,11}$/.test(born) && { dataMadeAt: Number(born) * 1_000 }),
    ...(group !== undefined && user !== undefined && { dataIds: { user, group } }),
    ...(question.noteDirectories && { besideData: besideDataIn(sections, question.noteDirectories) }),
    ...(question.contents && { contents: contentsIn(sections, question.contents.paths) }),
    ...claimsIn(sections),
    ...hungDiskIn(sections),
    listeners,
    ...(sections.has("listeners") && freePorts.length > 0 && { freePorts }),
    lock: sections.has("lock") ? parseHolder(sections.text("lock") ?? "") : undefined,
    marker: sections.text("mark"),
    ...(question.program !== undefined && { processes: processesIn(sections), units: unitsOf(sections) }),
    ...binaryVersionIn(sections),
    ...(question.certificates !== undefined && {
      certificates: sections.perPath("certificates", question.certificates),
    }),
  };
}

function digestsOf(sections: Sections, paths: readonly string[]): Record<string, string> {
  const lines = Object.entries(sections.perPath("digest", paths));
  return Object.fromEntries(
    lines.flatMap(([path, line]) => (/^[0-9a-f]{64}/.test(line) ? [[path, line.slice(0, 64)]] : [])),
  );
}

function releasesOf(sections: Sections, paths: readonly string[]): Record<string, string> {
  const files = sections.perPath("files", paths);
  const manifests = Object.entries(sections.perPath("manifest", paths));
  return Object.fromEntries([
    ...sections.lines("sealed").map((path) => [path, "unchecked"] as const),
    ...manifests.map(([path, manifest]) => [path, judgeRelease(manifest, files[path] ?? "")] as const),
  ]);
}

/**
 * A new file system contains lost+found, a restore keeps old data on it, and a container's volume has quorate's own
 * directory. etcd accepts these, so they are ignored.
 */
function dataOf(sections: Sections, { dataEntries }: HostQuestion, readIdentity: ReadIdentity): DataFact {
  const [denied] = sections.lines("denied");
  if (denied !== undefined) return { kind: "denied", path: denied };
  const log = sections.body("wal");
  const identity = log === undefined ? undefined : readIdentity(log);
  const namesIn = (section: string): string[] =>
    sections
      .all(section)
      .flatMap(({ words, body }) => (words[0] === "folder" ? body.toString("utf8").split("\n") : ["not a folder"]))
      .filter((name) => !["", "lost+found", ".quorate"].includes(name));
  const [data, logs] = [namesIn("data"), namesIn("waldir")];
  if (identity !== undefined) {
    const { clusterId, memberId } = identity;
    const others = data.filter((name) => !["member", "fixtures"].includes(name));
    const beside = [...others, ...logs.filter((name) => !/\.(wal|tmp|broken)$/.test(name))];
    return { kind: "member", clusterId, memberId, ...(beside.length > 0 && { beside }) };
  }
  // A script's note alone, such as a member's ID, is no data.
  const isEtcds = (name: string): boolean => dataEntries === undefined || ["member", "not a folder"].includes(name);
  if (sections.all("data").length + sections.all("waldir").length === 0) return { kind: "absent" };
  // Data that is set aside stays inside a folder that is a mount point.
  const names = [...data.filter(isEtcds), ...logs].filter((name) => !name.startsWith("member.aside-"));
  return names.length === 0
    ? { kind: "empty" }
    : { kind: "foreign", found: names.slice(0, 20).map((name) => name.slice(0, 255)) };
}

function listeningOf(sections: Sections, ports: readonly number[]): Reachable["listeners"] {
  const owners = new Map(
    sections
      .all("owner")
      .map(({ words: [inode = "", pid = "", ...command] }) => [
        inode,
        { pid: Number(pid), command: command.join(" ") },
      ]),
  );
  return listenersOf(sections.lines("listeners"))
    .filter(({ port }) => ports.includes(port))
    .map(({ port, inode }) => ({ port, pid: owners.get(inode)?.pid, command: owners.get(inode)?.command }));
}

/** When the holder's JSON is unreadable, the lock is still held, by an "unknown" run. */
export function parseHolder(text: string): LockHolder {
  const parsed = jsonIn(text);
  const seen: Partial<Record<keyof LockHolder, unknown>> = typeof parsed === "object" && parsed !== null ? parsed : {};
  const textOf = (value: unknown): string => (typeof value === "string" ? value.slice(0, 500) : "unknown");
  return {
    operator: textOf(seen.operator),
    machine: textOf(seen.machine),
    pid: typeof seen.pid === "number" ? seen.pid : 0,
    command: textOf(seen.command),
    since: textOf(seen.since),
    run: textOf(seen.run),
  };
}
