/** A place as a `Host`, which observes its member, stops and starts it, and reaches its files. */
import { readWalIdentity } from "../adapters/etcd/wal-identity.js";
import type { Host } from "../adapters/host/host.js";
import { openLocalHost } from "../adapters/host/local-host.js";
import { noPlace } from "../adapters/host/no-place.js";
import type { ShellHostOptions } from "../adapters/host/shell-host.js";
import { openSshHost } from "../adapters/host/ssh/ssh-host.js";
import type { Secret } from "../adapters/pki/secret.js";
import { invariant } from "../base/errors/errors.js";
import type { Place } from "../cluster-file/place.js";
import type { HostSpec, MemberSpec } from "../cluster-file/spec.js";
import type { Containers } from "./world.js";

export interface PlaceOptions {
  readonly containers?: Containers | undefined;
  readonly sudoPassword?: ((member: string) => Promise<Secret>) | undefined;
  readonly connectSeconds?: number | undefined;
}

/** Connects on first use. @throws QuorateError E_HOST_VALUE for a name that must not be passed to ssh */
export function openPlace(place: Place, { name, paths }: MemberSpec, options: PlaceOptions): Host {
  const { containers, sudoPassword, connectSeconds } = options;
  function onMachine(machine: HostSpec, service: Omit<NonNullable<ShellHostOptions["service"]>, "unitPath">): Host {
    const common = { state: paths.state, service: { ...service, unitPath: paths.unit }, readIdentity: readWalIdentity };
    if (machine.kind === "local") return openLocalHost(name, common);
    const asked = sudoPassword !== undefined && { sudoPassword: () => sudoPassword(name) };
    return openSshHost(name, machine, { ...common, ...asked, connectSeconds });
  }
  switch (place.kind) {
    case "process":
      return onMachine({ kind: "local" }, { kind: "process" });
    case "own-unit":
      return onMachine(place.machine, { kind: "systemd" });
    case "unit":
      return onMachine(place.machine, { kind: "unit", place });
    case "static-pod":
      return onMachine(place.machine, { kind: "static-pod" });
    case "engine":
    case "pod":
      invariant(containers !== undefined, "the containers are open");
      return containers.openHost(name);
    case "none":
      return noPlace(name);
  }
}
