/** Asks a member that was found on a host. One that does not answer is a finding, and no error. */
import { EtcdError, ifEtcdFails, type Member } from "../../adapters/etcd/cluster.ts";
import type { Host } from "../../adapters/host/host.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { again, byHand } from "../../base/errors/advice.ts";
import { endpointAfter } from "../../engine/observe/failed-request.ts";
import type { World } from "../../world/world.ts";
import { nameOf, type AskedMember, type DiscoveredMember } from "../connect/discovery/discovered-member.ts";
import { readBinaryVersion, readNextVersion } from "../connect/discovery/read-host.ts";
import { trustNeeded, type OwnTrust } from "./trust.ts";
import { urlText } from "../../engine/observe/settings/urls.ts";
import { askAt } from "../../engine/observe/settings/routes.ts";

/** Timeout of each request to a member, in milliseconds. */
const deadline = 5_000;

/** @throws QuorateError E_ADOPT_LAYOUT; E_ADOPT_TRUST when the member and the operator's certificates do not fit */
export async function askMember(
  { cluster }: Pick<World, "cluster">,
  host: Host,
  found: DiscoveredMember,
  trust: OwnTrust | undefined,
): Promise<AskedMember> {
  const url = askAt(found);
  const where = found.target.host;
  if (found.configurationFault !== undefined) {
    const { path, line, what } = found.configurationFault;
    const file = line === undefined ? path : `${path}:${line}`;
    throw new QuorateError("E_ADOPT_LAYOUT", `${file}, the configuration of etcd on ${where}, ${what}`, {
      where,
      remedies: [byHand`correct that file`, again],
    });
  }
  if (found.process === undefined && Object.keys(found.flags).length === 0)
    throw new QuorateError("E_ADOPT_LAYOUT", `etcd does not run on ${where}, and its unit does not show its flags`, {
      where,
      expected: "etcd itself in ExecStart, or in a simple command of `sh -c`",
      next: "write the command that the script runs into ExecStart, and run `systemctl daemon-reload`",
    });
  if (url === undefined)
    throw new QuorateError("E_ADOPT_LAYOUT", `${nameOf(found)} listens on no address that others can dial`, {
      where,
      next: "set --listen-client-urls and --advertise-client-urls to an address that others can reach",
    });
  const isSecure = url.scheme === "https";
  const needsTrust = isSecure && found.node === undefined;
  if (needsTrust && trust === undefined) throw trustNeeded(where);
  if (found.process === undefined) return silent(host, found, "etcd does not run");
  if (needsTrust && trust?.client === undefined && trust?.caKey === undefined)
    return silent(host, found, "etcd was not asked, since no client certificate was given");
  try {
    const asked = await answering(cluster.member(urlText(url)), found);
    return { ...asked, versionOnDisk: await readNextVersion(host, found) };
  } catch (error) {
    if (!(error instanceof EtcdError)) throw error;
    const message = `${urlText(url)} did not answer: ${error.message}`;
    if (error.kind === "tls") throw new QuorateError("E_ADOPT_TRUST", message, { where, cause: error });
    // A member that refuses the user is not broken.
    if (endpointAfter(error).state === "denied")
      throw new QuorateError("E_ADOPT_TRUST", `${urlText(url)} refuses this user: ${error.message}`, {
        where,
        cause: error,
        next: "give --cert and --key, or --user, of a user with the role root",
      });
    return silent(host, found, message);
  }
}

async function answering(member: Member, found: DiscoveredMember): Promise<AskedMember> {
  const [status, ownList] = await Promise.all([member.status(deadline), member.memberList(deadline)]);
  const alarms = status.leaderId === "0" ? undefined : await member.alarms(deadline).catch(ifEtcdFails(undefined));
  const { version, raftIndex: reached } = status;
  return { ...found, status, silence: undefined, version, ownList, reached, alarms };
}

async function silent(host: Host, found: DiscoveredMember, silence: string): Promise<AskedMember> {
  const version = found.imageVersion ?? (await readBinaryVersion(host, found));
  return { ...found, status: undefined, silence, version, ownList: undefined, reached: 0n, alarms: undefined };
}
