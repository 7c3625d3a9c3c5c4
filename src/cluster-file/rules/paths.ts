/** Paths on the members' machines: absolute, used by quorate alone, and none inside another. */
import { posix } from "node:path";
import { quoted, type Problem, type YamlPath } from "../problem.ts";
import type { Candidate } from "../resolve/resolve.ts";
import { systemFolders, tidy, type MemberSpec, type PathsSpec } from "../spec.ts";

type Key = Exclude<keyof PathsSpec, "dataEntries" | "noteDirectories" | "walDir" | "links" | "caCopy">;
const keys: readonly Key[] = ["data", "wal", "certificates", "binaries", "unit", "state"];

export function paths(candidate: Candidate): (Problem | undefined)[] {
  const problems = candidate.spec.members.flatMap((member, index) => {
    const unfit = single(candidate, member, index);
    const reported = new Set(unfit.map((problem) => problem.path.join("/")));
    const further = nested(candidate, member, index).filter((problem) => !reported.has(problem.path.join("/")));
    return [...unfit, ...further, ...unitFile(candidate, index)];
  });
  // A problem with a path for all members is reported once.
  const found = new Map(problems.map((problem) => [`${problem.path.join("/")} ${problem.message}`, problem]));
  return [...found.values(), ...twoLogs(candidate), stateFolder(candidate)];
}

const twoLogs = ({ file, entries }: Candidate): Problem[] =>
  [{ paths: file.paths, at: [] }, ...entries].flatMap(({ paths: written, at }): Problem | [] =>
    written?.wal === undefined || written["wal-dir"] === undefined
      ? []
      : {
          ...{ ...wrong(written["wal-dir"], [...at, "paths", "wal-dir"]), expected: "either wal or wal-dir" },
          ...{ message: "two directories are given for the write-ahead log", next: "leave one of them out" },
        },
  );

function single(candidate: Candidate, member: MemberSpec, index: number): Problem[] {
  return keys.flatMap((key) => {
    const path = member.paths[key];
    const written = writtenPath(candidate, index, key) ?? path;
    if (path === undefined || written === undefined) return [];
    const local = member.host.kind === "local";
    const why =
      unfit(local ? path : written, key, local) ?? (local ? undefined : closed(path, key, candidate.spec.service.user));
    return why === undefined
      ? []
      : {
          ...wrong(written, where(candidate, index, key)),
          message: `${quoted(written)} ${why.says}`,
          ...(why.next === undefined ? {} : { next: why.next }),
        };
  });
}

/** Hosts' paths are also written to units, where spaces and `%` have a meaning; local ones only to a quoted script. */
function unfit(path: string, key: Key, local: boolean): { says: string; next?: string } | undefined {
  if (path.startsWith("~"))
    return { says: "is relative to a home directory, which depends on the user", next: "write the absolute path" };
  if (!path.startsWith("/"))
    return {
      says: "is relative: hosts have no current directory",
      next: `write the absolute path, for example /var/lib/etcd`,
    };
  const plain = tidy(path);
  if (posix.normalize(plain) !== plain)
    return { says: "is not plain: it has `.`, `..` or `//` in it", next: `write ${posix.normalize(plain)}` };
  if (key !== "unit" && systemFolders.has(plain))
    return {
      says: "is a directory of the operating system",
      next: "name a directory inside it that is for etcd alone",
    };
  if (key !== "unit" && /^\/home\/[^/]+$/.test(plain))
    return { says: "is a user's home", next: "name a directory inside it that is for etcd alone" };
  if (!local && /[\s"'\\$`*?<>|;&%]/.test(plain))
    return { says: "has a character with a special meaning in units or shells" };
  return undefined;
}

/** Only root can enter /root. The tutorial keeps its binaries there, since it runs etcd as root. */
function closed(path: string, key: Key, user: string): { says: string; next: string } | undefined {
  if (!inside(path, "/root") || user === "root" || key === "unit" || key === "state") return undefined;
  return {
    says: `is inside /root, which only root may enter, and etcd runs as ${user}`,
    next: "name another directory, or let etcd run as root with `service: { user: root }`",
  };
}

/** quorate moves, replaces and removes these folders as a whole, so none may contain another. */
function nested(candidate: Candidate, member: MemberSpec, index: number): Problem[] {
  const folders = keys
    .filter((key) => key !== "unit")
    .flatMap((key) => (member.paths[key] === undefined ? [] : [{ key, path: member.paths[key] }]));
  return folders.flatMap((one, position) =>
    folders.slice(position + 1).flatMap((other) => {
      const relation =
        one.path === other.path
          ? "is the same as"
          : inside(one.path, other.path)
            ? "is inside"
            : inside(other.path, one.path)
              ? "holds"
              : undefined;
      if (relation === undefined) return [];
      const given = writtenPath(candidate, index, other.key) === undefined ? one.key : other.key;
      const message = `paths.${one.key} (${one.path}) ${relation} paths.${other.key} (${other.path})`;
      return {
        ...wrong(member.paths[given] ?? "", where(candidate, index, given)),
        message,
        next: "give each a directory of its own",
      };
    }),
  );
}

function unitFile(candidate: Candidate, index: number): Problem[] {
  const path = writtenPath(candidate, index, "unit");
  const { service, hosts } = candidate.file;
  if (path === undefined || hosts === "local" || hosts === "kubeadm") return [];
  const named = service?.unit ?? posix.basename(path, ".service");
  if (posix.basename(path) === `${named}.service`) return [];
  const why = service?.unit === undefined ? "" : ", as service.unit says";
  const message = `the unit file is not called ${named}.service${why}`;
  return [{ ...wrong(path, where(candidate, index, "unit")), message, next: "write the path of a .service file" }];
}

function stateFolder({ spec, file }: Candidate): Problem | undefined {
  if (file.state === undefined || !systemFolders.has(spec.stateDir)) return undefined;
  return {
    ...wrong(file.state, ["state"]),
    message: `${quoted(file.state)} is a directory of the operating system`,
    next: "name a directory of its own",
  };
}

const inside = (path: string, folder: string): boolean => path.startsWith(`${folder}/`);

type Written = Candidate["file"]["paths"];

/** The folder of the write-ahead log is in one of two fields, `wal` or `wal-dir`. */
const fieldOf = (written: Written, key: Key): Key | "wal-dir" =>
  key === "wal" && written?.["wal-dir"] !== undefined ? "wal-dir" : key;

const writtenPath = ({ file, entries }: Candidate, index: number, key: Key): string | undefined => {
  const own = entries[index]?.paths;
  return own?.[fieldOf(own, key)] ?? file.paths?.[fieldOf(file.paths, key)];
};

function where({ file, entries }: Candidate, index: number, key: Key): YamlPath {
  const entry = entries[index];
  const field = fieldOf(entry?.paths, key);
  return entry?.paths?.[field] === undefined ? ["paths", fieldOf(file.paths, key)] : [...entry.at, "paths", field];
}

const wrong = (path: string, at: YamlPath): Omit<Problem, "message"> => ({
  code: "E_SPEC_PATH",
  path: at,
  found: quoted(path),
  expected: "an absolute path that is quorate's alone",
});
