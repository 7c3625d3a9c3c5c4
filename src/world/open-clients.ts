/** Opens the hosts of the clients that the cluster file lists. */
import type { Host } from "../adapters/host/host.ts";
import type { Authority } from "../adapters/pki/authority.ts";
import type { AuthorityOptions } from "../adapters/pki/ca.ts";
import { openClientIssuer } from "../adapters/pki/listed-certificates.ts";
import type { Spec } from "../cluster-file/spec.ts";
import { openBareHost } from "./open-hosts.ts";
import type { PlaceOptions } from "./open-place.ts";
import type { ListedClients, World } from "./world.ts";

export function openListedClients(
  spec: Spec,
  authority: Authority,
  options: AuthorityOptions & Pick<PlaceOptions, "sudoPassword" | "connectSeconds" | "acceptsLoggedInput">,
): ListedClients & Pick<World, "close"> {
  const hosts = new Map<string, Host>();
  return {
    ...openClientIssuer(spec, authority, options),
    hostOf({ name, host }) {
      const opened = hosts.get(name) ?? openBareHost(name, host, options.sudoPassword, options);
      hosts.set(name, opened);
      return opened;
    },
    async close() {
      await Promise.allSettled([...hosts.values()].map((host) => host.close()));
    },
  };
}
