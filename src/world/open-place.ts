/** A place as a `Host`, which observes its member, stops and starts it, and reaches its files. */
import { readWalIdentity } from "../adapters/etcd/wal-identity.ts";
import type { Host } from "../adapters/host/host.ts";
import { openLocalHost } from "../adapters/host/local-host.ts";
import { noPlace } from "../adapters/host/places/none.ts";
import { openSshHost } from "../adapters/host/ssh/ssh-host.ts";
import type { Secret } from "../adapters/pki/secret.ts";
import { invariant } from "../base/errors/errors.ts";
import type { Place } from "../cluster-file/place.ts";
import type { MemberSpec } from "../cluster-file/spec.ts";
import type { Containers } from "./world.ts";

export interface PlaceOptions {
  readonly containers?: Containers | undefined;
  readonly sudoPassword?: ((member: string) => Promise<Secret>) | undefined;
  readonly connectSeconds?: number | undefined;
  readonly acceptsLoggedInput?: boolean | undefined;
}

/** Connects on first use. @throws QuorateError E_HOST_VALUE for a name that must not be passed to ssh */
export function openPlace(place: Place, { name, paths }: MemberSpec, options: PlaceOptions): Host {
  const { containers, sudoPassword, connectSeconds, acceptsLoggedInput } = options;
  if (place.kind === "none") return noPlace(name);
  if (!("machine" in place)) {
    invariant(containers !== undefined, "the containers are open");
    return containers.openHost(name);
  }
  const service = { kind: place.kind, unitPath: paths.unit, place };
  const common = { state: paths.state, service, readIdentity: readWalIdentity };
  if (place.machine.kind === "local") return openLocalHost(name, common);
  const asked = sudoPassword !== undefined && { sudoPassword: () => sudoPassword(name) };
  return openSshHost(name, place.machine, { ...common, ...asked, connectSeconds, acceptsLoggedInput });
}
