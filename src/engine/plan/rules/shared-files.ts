/** The steps for one member's `paths.links` and `paths.ca-copy`. They leave out every path that is taken. */
import { linksIn } from "../../../cluster-file/shared-paths.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import type { MemberFacts } from "../../observe/facts.ts";
import { linkTarget } from "../../observe/shared-files.ts";
import type { Step } from "../../steps/kinds.ts";
import type { LinkChange } from "../../steps/put-links.ts";
import type { PlanRequest } from "../request.ts";

/** @param version the release that the member runs next */
export function sharedFileSteps(
  { spec, trustAnchors }: PlanRequest,
  member: MemberSpec,
  { links = {}, taken = [] }: MemberFacts,
  version: string,
): Step[] {
  const wanted = new Map(
    linksIn(member.paths).map(({ name, path }) => [path, linkTarget(spec, member, name, version)]),
  );
  const changes = [...new Set([...wanted.keys(), ...Object.keys(links)])]
    .map((path): LinkChange => ({ path, from: links[path], to: wanted.get(path) }))
    .filter(({ path, from, to }) => from !== to && !taken.includes(path));
  const steps: Step[] = changes.length === 0 ? [] : [{ kind: "put-links", member: member.name, changes }];
  const { caCopy } = member.paths;
  const cas = trustAnchors?.desired ?? [];
  if (caCopy === undefined || taken.includes(caCopy) || cas.length === 0) return steps;
  return [...steps, { kind: "copy-ca", member: member.name, path: caCopy, cas }];
}
