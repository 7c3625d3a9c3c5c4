/** `paths.links` and `paths.ca-copy`: files of their own, outside of quorate's directories, with something to lead to. */
import { posix } from "node:path";
import { quoted, type Problem, type YamlPath } from "../problem.ts";
import type { Candidate } from "../resolve/resolve.ts";
import { linksIn } from "../shared-paths.ts";
import { systemFolders, type MemberSpec } from "../spec.ts";

interface Field {
  /** Below `paths`. */
  readonly keys: readonly ["links", string] | readonly ["ca-copy"];
  readonly path: string;
}

interface Fault {
  readonly says: string;
  readonly next: string;
}

export function sharedPaths(candidate: Candidate): Problem[] {
  const problems = candidate.spec.members.flatMap((member, index) => {
    const fields = fieldsOf(member);
    return fields.flatMap((field, position): Problem[] => {
      const fault =
        unsupported(candidate, field) ?? unfit(field) ?? overlap(candidate, member, field, fields.slice(0, position));
      if (fault === undefined) return [];
      const message = `${nameOf(field)} ${fault.says}`;
      const path = where(candidate, index, field);
      return [{ code: "E_SPEC_PATH", path, message, found: quoted(field.path), next: fault.next }];
    });
  });
  // A problem with a path for all members is reported once.
  return [...new Map(problems.map((problem) => [`${problem.path.join("/")} ${problem.message}`, problem])).values()];
}

const fieldsOf = ({ paths }: MemberSpec): Field[] => [
  ...linksIn(paths).map(({ name, path }): Field => ({ keys: ["links", name], path })),
  ...(paths.caCopy === undefined ? [] : [{ keys: ["ca-copy"], path: paths.caCopy } as const]),
];

const nameOf = ({ keys }: Field): string => `paths.${keys.join(".")}`;

function where({ entries }: Candidate, index: number, { keys }: Field): YamlPath {
  const entry = entries[index];
  return [...(entry?.paths?.[keys[0]] === undefined ? [] : entry.at), "paths", ...keys];
}

function unsupported({ file: { hosts = "ssh" }, spec: { tls } }: Candidate, { keys }: Field): Fault | undefined {
  if (hosts !== "ssh") return { says: `cannot be set with \`hosts: ${hosts}\``, next: "remove it" };
  if (keys[1] === "etcd" || keys[1] === "etcdctl") return undefined;
  if (tls === undefined) return { says: "cannot be set with `tls: off`", next: "remove it" };
  if (keys[0] === "links" || tls.ca.kind === "given") return undefined;
  return { says: "needs a supplied CA", next: "name the CA under `tls.ca`, or remove this field" };
}

function unfit({ path }: Field): Fault | undefined {
  const next = "write the absolute path of a file";
  if (!path.startsWith("/")) return { says: "is relative", next };
  if (posix.normalize(path) !== path) return { says: "is not plain: it has `.`, `..` or `//` in it", next };
  return path.endsWith("/") || systemFolders.has(path) ? { says: "is a directory", next } : undefined;
}

/** quorate replaces and removes its own paths as a whole. */
function overlap(
  { spec }: Candidate,
  { paths }: MemberSpec,
  { path }: Field,
  before: readonly Field[],
): Fault | undefined {
  const own = [paths.data, paths.wal, paths.binaries, paths.unit, paths.state, `${paths.certificates}/${spec.name}`];
  const overlaps = (other: string | undefined): boolean =>
    other !== undefined && (`${path}/`.startsWith(`${other}/`) || other.startsWith(`${path}/`));
  const ownPath = own.find(overlaps);
  if (ownPath !== undefined) return { says: `overlaps ${ownPath}, which is quorate's`, next: "name a path outside it" };
  const field = before.find((other) => overlaps(other.path));
  return field && { says: `overlaps ${nameOf(field)}`, next: "give each a path of its own" };
}
