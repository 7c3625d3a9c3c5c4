/** The further files that the operator names for a renewal, as PATH or HOST:PATH. Pure. */
import { posix } from "node:path";
import { QuorateError } from "../../../base/errors/errors.ts";
import { certificatesOf, fileAt, keptMark, type Leaf } from "./leaves.ts";
import type { HostSurvey } from "./survey.ts";

interface NamedFile {
  /** undefined: every host that has it. */
  readonly host: string | undefined;
  readonly path: string;
}

/** @throws QuorateError E_USAGE */
function parseNamedFile(text: string): NamedFile {
  const [, host, path] = /^(?:([^/]+):)?(\/\P{Cc}*[^/\p{Cc}])$/u.exec(text) ?? [];
  if (path !== undefined) return { host, path: posix.normalize(path) };
  throw new QuorateError("E_USAGE", `${JSON.stringify(text)} is not the absolute path of a file on a host`, {
    expected: "PATH or HOST:PATH, such as /etc/ssl/etcd/ssl/admin-node1.pem",
    next: "write the path after --also as the list of certificates shows it",
  });
}

/** @throws QuorateError E_USAGE */
export const namedPathsOn = (name: string, also: readonly string[] = []): string[] =>
  also.map(parseNamedFile).flatMap(({ host = name, path }) => (host === name ? [path] : []));

/** @returns those of `unused` that are named @throws QuorateError E_USAGE for a name that leads to no certificate */
export function namedLeaves(also: readonly string[], hosts: readonly HostSurvey[], unused: readonly Leaf[]): Leaf[] {
  const files = also.flatMap((text) => {
    const found = hosts.flatMap((host) => namedPathsOn(host.name, [text]).flatMap((path) => fileAt(host, path) ?? []));
    if (found.some(({ real }) => real.includes(keptMark)))
      throw new QuorateError("E_USAGE", `${text} is the old file that a renewal has kept, and stays as it is`, {
        next: `name the file without ${keptMark}… after --also`,
      });
    if (found.every((file) => certificatesOf(file).length === 0))
      throw new QuorateError("E_USAGE", `no certificate was found at ${text}`, {
        expected: `a certificate's file on ${hosts.map(({ name }) => name).join(" or ")}`,
        next: "write the host and the path after --also as the list of certificates shows them; a * is not expanded",
      });
    return found;
  });
  return unused.filter(({ host, file }) => files.some((one) => host.files.includes(one) && one.real === file.real));
}
