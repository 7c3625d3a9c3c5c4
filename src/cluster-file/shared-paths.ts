/** Paths in directories that other programs use too: `paths.links` and `paths.ca-copy`. */
import { posix } from "node:path";
import type { LinkName, MemberSpec, PathsSpec } from "./spec.ts";

export const linkNames: readonly LinkName[] = ["etcd", "etcdctl", "cert", "key"];

export interface NamedLink {
  readonly name: LinkName;
  readonly path: string;
}

export const linksIn = ({ links = {} }: Pick<PathsSpec, "links">): NamedLink[] =>
  linkNames.flatMap((name) => (links[name] === undefined ? [] : [{ name, path: links[name] }]));

/** The paths that the cluster file asks for. */
export const sharedPaths = (paths: PathsSpec): string[] => [
  ...linksIn(paths).map(({ path }) => path),
  ...(paths.caCopy === undefined ? [] : [paths.caCopy]),
];

/** From the outermost, without the root directory. */
export function directoriesAbove(path: string): string[] {
  const parent = posix.dirname(path);
  return parent === posix.dirname(parent) ? [] : [...directoriesAbove(parent), parent];
}

/** These paths, the directories above them, and the links of earlier cluster files. */
export function sharedPathsToObserve({ paths, earlierLinks = [] }: MemberSpec): string[] {
  const wanted = sharedPaths(paths);
  const earlier = earlierLinks.flatMap(linksIn).map(({ path }) => path);
  return [...new Set([...wanted, ...wanted.flatMap(directoriesAbove), ...earlier])];
}
