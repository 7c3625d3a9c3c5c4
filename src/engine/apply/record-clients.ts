/** Records what each listed client uses, so that a plan can judge it while its host is down. */
import type { World } from "../../world/world.ts";
import { equal, type Facts } from "../observe/facts.ts";

export async function recordClients(
  { ledger }: World,
  { clients }: Pick<Facts, "clients">,
  when: "at-start" | "midway",
): Promise<void> {
  if (clients === undefined) return;
  const earlier = await ledger.clients();
  const records = Object.entries(clients).flatMap(([name, { state, isStale, uses, obstacle }]) => {
    if (obstacle?.usesOtherEtcd === true) return [];
    const kept = when === "midway" ? earlier.find((record) => record.name === name) : undefined;
    if (state === "unknown" && kept !== undefined) return [kept];
    // No balancer has the members that this run has added.
    const { presumed } = kept !== undefined && uses.presumed.length > 0 ? kept : uses;
    // Which CAs a process has loaded is unknown once their file has changed.
    return [{ name, ...uses, presumed, cas: isStale ? undefined : uses.cas }];
  });
  if (!equal(records, earlier)) await ledger.recordClients(records);
}
