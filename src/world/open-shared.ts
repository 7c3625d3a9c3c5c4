/** Opens the shared records of a cluster that keeps them. */
import { successionOf } from "../adapters/pki/open-authority.ts";
import { sharesRecords } from "../cluster-file/local-cluster.ts";
import type { Spec } from "../cluster-file/spec.ts";
import { platformKeeps } from "../platforms/of-cluster.ts";
import { clock } from "./real-clock.ts";
import type { World } from "./world.ts";
import type { SharedSources } from "../adapters/records/shared/open-shared-records.ts";
import type { OpenOptions } from "./open-options.ts";

/** @param onChange called when the records may name other members */
export async function sharedRecordsOf(
  spec: Spec,
  { ledger, authority, isLogged }: Pick<World, "ledger" | "authority"> & Pick<SharedSources, "isLogged">,
  options: OpenOptions,
  onChange: () => Promise<void>,
): Promise<World["shared"]> {
  if (!sharesRecords(spec)) return undefined;
  const { openSharedRecords } = await import("../adapters/records/shared/open-shared-records.ts");
  const tls = platformKeeps(spec, "certificates") ? undefined : spec.tls;
  return openSharedRecords({
    spec,
    ledger,
    cas: tls && (() => successionOf(spec, tls, {})),
    storedClient: () => authority.storedClient(),
    now: () => clock.now(),
    warn: (line) => options.warn?.(line),
    isLogged,
    onChange,
  });
}

/** Whether sudo would record what is sent to one of these members' hosts, unaccepted. A host that cannot tell may. */
export async function isInputLogged(world: World, members: readonly string[]): Promise<boolean> {
  if (world.acceptsLoggedInput === true) return false;
  const logs = async (name: string): Promise<boolean | undefined> =>
    world
      .host(name)
      .logsInput?.()
      .catch(() => true);
  return (await Promise.all(members.map(logs))).includes(true);
}
