/**
 * What is at `paths.links` and `paths.ca-copy`. A link is quorate's when it leads to quorate's own file of its kind.
 * The copy of the CA is a file that no step changes or removes.
 */
import { basename, dirname, join } from "node:path";
import type { Reachable } from "../../adapters/host/host.ts";
import { directoriesAbove, linksIn, sharedPaths } from "../../cluster-file/shared-paths.ts";
import type { LinkName, LinkPaths, MemberSpec, Spec } from "../../cluster-file/spec.ts";
import type { MemberFacts } from "./facts.ts";
import { releasePath, trustPaths } from "./question.ts";

/** Certificates are linked through `live`, so neither a renewal nor new keys change these links. */
export function linkTarget(spec: Spec, member: MemberSpec, name: LinkName, version: string): string {
  if (name === "etcd" || name === "etcdctl") return join(releasePath(member, version), name);
  return join(trustPaths(spec, member).live, name === "cert" ? "server.pem" : "server-key.pem");
}

/** Targets by path, also of links that only an earlier cluster file has named. */
export function ownLinks(spec: Spec, member: MemberSpec, { stats }: Reachable): Record<string, string> {
  const ofPaths = (paths: LinkPaths): (readonly [string, string])[] =>
    linksIn(paths).flatMap(({ name, path }) => {
      const target = stats[path]?.target;
      if (target === undefined) return [];
      const version = basename(dirname(target)).replace(/^etcd-v/, "");
      const then = { ...member, paths: { ...member.paths, ...paths } };
      return target === linkTarget(spec, then, name, version) ? [[path, target] as const] : [];
    });
  return Object.fromEntries([member.paths, ...(member.earlierLinks ?? [])].flatMap(ofPaths));
}

/** What keeps quorate from creating a path: anything that is there, or a file in place of a directory above it. */
export function obstacleTo(path: string, { stats }: Reachable): string | undefined {
  const isFile = (above: string): boolean => stats[above]?.kind === "file" || stats[above]?.kind === "other";
  return stats[path] === undefined ? directoriesAbove(path).find(isFile) : path;
}

export type SharedFacts = Pick<MemberFacts, "links" | "taken">;

export function sharedFacts(spec: Spec, member: MemberSpec, host: Reachable): SharedFacts {
  const links = ownLinks(spec, member, host);
  const taken = sharedPaths(member.paths).filter(
    (path) => links[path] === undefined && obstacleTo(path, host) !== undefined,
  );
  return { ...(Object.keys(links).length > 0 && { links }), ...(taken.length > 0 && { taken: taken.toSorted() }) };
}
