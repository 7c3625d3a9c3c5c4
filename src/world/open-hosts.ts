/** Opens hosts that are in no cluster file. They can be observed and read, and have no member to start or stop. */
import { readWalIdentity } from "../adapters/etcd/wal-identity.ts";
import type { Host } from "../adapters/host/host.ts";
import { openLocalHost } from "../adapters/host/local-host.ts";
import { openSshHost } from "../adapters/host/ssh/ssh-host.ts";
import type { Secret } from "../adapters/pki/secret.ts";
import { demandLinux, demandLinuxOrMac } from "../base/files/demand-linux.ts";
import type { HostSpec } from "../cluster-file/spec.ts";

export interface BareHostOptions {
  readonly connectSeconds?: number | undefined;
  readonly acceptsLoggedInput?: boolean | undefined;
  /** The directory of its lock. */
  readonly state?: string | undefined;
}

/**
 * Connects on first use.
 * @param name stands for the host in messages
 * @throws QuorateError E_HOST_VALUE for a name that must not be passed to ssh
 */
export function openBareHost(
  name: string,
  host: HostSpec,
  sudoPassword?: (name: string) => Promise<Secret>,
  { connectSeconds, acceptsLoggedInput, state = "/var/lib/quorate" }: BareHostOptions = {},
): Host {
  if (host.kind === "local") demandLinux("work on this machine as a host");
  else demandLinuxOrMac("work on hosts");
  const options = { state, readIdentity: readWalIdentity };
  if (host.kind === "local") return openLocalHost(name, options);
  return openSshHost(name, host, {
    ...options,
    connectSeconds,
    acceptsLoggedInput,
    sudoPassword: sudoPassword && (() => sudoPassword(name)),
  });
}
