/** Which members refuse a revoked certificate, by the CRL on their hosts and the settings that they run with. */
import type { Reachable } from "../../adapters/host/host.ts";
import { pkiFolder } from "../../adapters/pki/files.ts";
import { crlIn } from "../../adapters/pki/read-crl.ts";
import { readRevocations, unknownName, type RevokedCertificate } from "../../adapters/pki/revocation-record.ts";
import { namesText } from "../../base/errors/advice.ts";
import { quorateText } from "../../base/errors/instructions.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { readCopies } from "../../engine/apply/exchange-records.ts";
import { startIn } from "../../engine/observe/member-start.ts";
import { keptUnitPath, trustPaths } from "../../engine/observe/question.ts";
import type { World } from "../../world/world.ts";
import type { Hosts } from "../run/survey/observe-hosts.ts";

/** A version of etcd that reads every form of a CRL. */
const anyForm = "3.5.0";

/** Gives the members that accept a serial, or of which that is unknown. */
export type Accepting = (serial: string) => readonly string[];

export async function acceptingMembers(spec: Spec, world: World, hosts: Hosts): Promise<Accepting> {
  const { list } = readRevocations(pkiFolder(spec));
  async function refusedBy(member: MemberSpec): Promise<readonly string[]> {
    const host = hosts[member.name];
    const path = trustPaths(spec, member).list;
    if (host?.reach !== "reachable" || !readsCrl(member, host, path)) return [];
    if (list !== undefined && host.digests[path] === list.sha256) return list.serials;
    const [copy] = await readCopies({ spec, world }, [member.name]);
    const crl = copy === undefined || typeof copy.crl === "string" ? undefined : await crlIn(copy.crl, path, anyForm);
    return crl !== undefined && "serials" in crl ? crl.serials.map((serial) => serial.toUpperCase()) : [];
  }
  const refused = await Promise.all(spec.members.map(refusedBy));
  return (serial) => spec.members.filter((_member, index) => !refused[index]?.includes(serial)).map(({ name }) => name);
}

/** A process runs with the unit that has its digest. A stopped member will start with the present one. */
function readsCrl(member: MemberSpec, { texts, service }: Reachable, path: string): boolean {
  const units = [texts[member.paths.unit], texts[keptUnitPath(member)]];
  const unit =
    service.pid === undefined ? units[0] : units.find((one) => service.config && one?.includes(service.config));
  return unit !== undefined && startIn(unit)?.flags["client-crl-file"]?.value === path;
}

/** One line for each group of members that may still accept revoked certificates. */
export function pendingRemarks(spec: Spec, pending: readonly RevokedCertificate[], accepting: Accepting): string[] {
  const membersOf = ({ serial }: RevokedCertificate): string => namesText(accepting(serial));
  return [...new Set(pending.map(membersOf))].map((members) => {
    const names = pending
      .filter((one) => membersOf(one) === members)
      .map(({ name, serial }) => (name === unknownName ? serial : name));
    return `revocation pending: ${members} may still accept ${namesText([...new Set(names)])}; run ${quorateText(spec, "up")}`;
  });
}
