/** The state of a member's certificates and keys, as one fact. */
import type { Reachable } from "../../adapters/host/host.ts";
import type { CertificateCheck } from "../../adapters/pki/authority.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import type { MemberFacts } from "./facts.ts";
import { trustPaths } from "./question.ts";

export function trustFact(
  spec: Spec,
  host: Reachable,
  member: MemberSpec,
  certificates: CertificateCheck | undefined,
): MemberFacts["trust"] {
  const keys = trustPaths(spec, member).keys.flatMap((path) => {
    const stat = host.stats[path];
    return stat === undefined ? [] : [stat];
  });
  if (certificates === undefined && keys.length === 0) return "none";
  if (certificates === undefined || keys.length < 2) return "wrong";
  if (keys.some((stat) => (Number.parseInt(stat.mode, 8) & 0o077) !== 0)) return "wrong";
  // A renewal that quorate cannot perform is reported, but not planned.
  if (certificates.state !== "renewal-due") return certificates.state;
  return certificates.renewable === false ? "ok" : certificates.forced === true ? "renewal-forced" : "renewal-due";
}
