/** How quorate itself reaches fenced members: directly on this machine, and through ssh on a host. */
import { fenceAddress } from "../../../cluster-file/fence.ts";
import type { HostSpec, MemberSpec } from "../../../cluster-file/spec.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { isProhibited } from "./prohibition.ts";
import type { SshTarget } from "./ssh-target.ts";
import { openTunnel, type Tunnels } from "./tunnel.ts";
import { isThisMachine } from "./without-ssh.ts";

const isRemote = (host: HostSpec): host is SshTarget => host.kind === "ssh" && !isThisMachine(host);

/** `through` takes the advertised client port of a member. Each tunnel connects on first use. */
export function openFenceTunnels(members: readonly MemberSpec[]): Pick<Tunnels, "through" | "close"> {
  const ways = members.map(({ name, host, client }) => {
    const inside = { host: fenceAddress, port: client.port };
    return { client, inside, tunnel: isRemote(host) ? openTunnel(name, host, [inside]) : undefined };
  });
  return {
    async through({ host, port }) {
      const way = ways.find(({ client }) => client.address === host && client.port === port);
      return way && (way.tunnel?.pathTo(way.inside) ?? fenceAddress);
    },
    close: () => ways.forEach(({ tunnel }) => tunnel?.close()),
  };
}

/** @throws QuorateError E_FENCE when the host's sshd refuses to forward a connection to the fenced port; E_SSH_* */
export async function checkFence({ name, host, client }: MemberSpec): Promise<void> {
  if (!isRemote(host)) return;
  const target = `${fenceAddress}:${client.port}`;
  const inside = { host: fenceAddress, port: client.port };
  const tunnel = openTunnel(name, host, [inside]);
  if (!(await isProhibited(tunnel, inside).finally(() => tunnel.close()))) return;
  const message = `sshd on ${name} does not forward connections to ${target}, where quorate checks a fenced member`;
  throw new QuorateError("E_FENCE", message, { where: name });
}
