/** Opens the hosts of the clients that the cluster file lists. */
import type { Host } from "../adapters/host/host.js";
import type { Authority } from "../adapters/pki/authority.js";
import type { AuthorityOptions } from "../adapters/pki/ca.js";
import { openClientIssuer } from "../adapters/pki/listed-certificates.js";
import type { Spec } from "../cluster-file/spec.js";
import { openBareHost } from "./open-hosts.js";
import type { PlaceOptions } from "./open-place.js";
import type { ListedClients, World } from "./world.js";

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
