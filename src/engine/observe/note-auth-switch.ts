/** Records whether authentication is enabled, since a recovery must know that when only an older member is left. */
import { ifEtcdFails, type Member } from "../../adapters/etcd/cluster.ts";
import type { Passwords } from "../../adapters/pki/passwords.ts";

const deadlineMs = 3_000;

/** A member that does not tell leaves the records as they are, until the next run. */
export async function noteAuthSwitch(member: Member, passwords: Passwords): Promise<void> {
  const isEnabled = await member.auth.isEnabled(deadlineMs).catch(ifEtcdFails(undefined));
  if (isEnabled === undefined) return;
  // The index is read second, so it is never one from before the switch.
  const status = await member.status(deadlineMs).catch(ifEtcdFails(undefined));
  if (status === undefined) return;
  await passwords.recordSwitch({ isEnabled, clusterId: status.clusterId, index: String(status.raftIndex) });
}
