/** A member that stops reading quorate's CRL accepts every revoked certificate again. */
import type { RevokedCertificate } from "../../../adapters/pki/authority.ts";
import { byHand, joined, quorate } from "../../../base/errors/advice.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { settingOf } from "../../observe/member-start.ts";
import { reachableHost } from "../../observe/observation.ts";
import { trustPaths } from "../../observe/question.ts";
import type { HazardContext } from "../hazards.ts";
import type { Problem } from "../plan.ts";

export function droppedCrlHazards(context: HazardContext): Problem[] {
  const { spec, observation } = context;
  const readsCrl = (member: MemberSpec): boolean =>
    settingOf(member, reachableHost(observation, member.name), "peer-crl-file") === trustPaths(spec, member).list;
  if (spec.tls === undefined || spec.tls.revokes === true || !spec.members.some(readsCrl)) return [];
  const reopened = (observation.certificates?.revocations ?? []).filter((one) => isOtherwiseValid(one, context));
  if (reopened.length === 0) return [];
  const names = reopened.map(({ name, serial }) => `${name} (serial ${serial})`).join(", ");
  const these = reopened.length === 1 ? "this revoked certificate is" : "these revoked certificates are";
  const message = `the members stop reading the CRL, so ${these} valid again: ${names}`;
  const advice = adviceFor(
    spec,
    byHand`to keep them out, remove \`revocation: false\` from the cluster file`,
    joined("; ", byHand`or first change the CA with ${quorate("certs", "rotate-ca")}`),
  );
  return [{ code: "E_CRL_DROPPED", member: undefined, message, severity: "warn", needsPerson: true, ...advice }];
}

/** It has not expired, and was not revoked before the oldest CA that is still trusted was made. */
const isOtherwiseValid = ({ at, ends }: RevokedCertificate, { observation, outlook }: HazardContext): boolean =>
  (ends === undefined || Date.parse(ends) > observation.at) && Date.parse(at) >= (outlook?.oldestCaFrom ?? 0);
