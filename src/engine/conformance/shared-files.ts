/** The links and the copy of the CA on one host. What others have put at these paths is for the plan to report. */
import type { Reachable } from "../../adapters/host/host.ts";
import { linksIn, sharedPaths } from "../../cluster-file/shared-paths.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { linkTarget, obstacleTo, ownLinks } from "../observe/shared-files.ts";
import { deviates, type Deviation } from "./deviation.ts";

export function sharedFileDeviations(spec: Spec, member: MemberSpec, version: string, host: Reachable): Deviation[] {
  const missing = sharedPaths(member.paths).filter((path) => obstacleTo(path, host) === undefined);
  const astray = Object.entries(ownLinks(spec, member, host)).flatMap(([path, target]): Deviation[] => {
    const link = linksIn(member.paths).find((one) => one.path === path);
    if (link === undefined) return [deviates(member.name, `no link at ${path}`, `one to ${target}`)];
    const expected = linkTarget(spec, member, link.name, version);
    return target === expected ? [] : [deviates(member.name, `a link from ${path} to ${expected}`, `one to ${target}`)];
  });
  return [...missing.map((path) => deviates(member.name, path, "nothing there")), ...astray];
}
