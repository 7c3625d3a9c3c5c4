/** Opens the API of the members that a spec names, with the tunnels and the certificates that it needs. */
import { withOrWithoutTls } from "../adapters/etcd/with-or-without-tls.ts";
import { withReportedQuota } from "../adapters/etcd/reported-quota.ts";
import { openCluster } from "../adapters/etcd/grpc-cluster.ts";
import { fencedOrOpen } from "../adapters/etcd/fenced-or-open.ts";
import { openFenceTunnels } from "../adapters/host/ssh/fence-tunnels.ts";
import { openTunnels } from "../adapters/host/ssh/tunnel.ts";
import type { Host } from "../adapters/host/host.ts";
import type { AuthorityOptions } from "../adapters/pki/ca.ts";
import type { Authority } from "../adapters/pki/authority.ts";
import { openAuthority } from "../adapters/pki/open-authority.ts";
import { withFormer } from "../cluster-file/former-members.ts";
import { plainListeners } from "../cluster-file/plaintext.ts";
import { everyone, type MemberSpec, type Spec } from "../cluster-file/spec.ts";
import { wasFound } from "../cluster-file/target.ts";
import { platformKeeps, platformOfCluster } from "../platforms/of-cluster.ts";
import { readNodeLogins } from "./node-logins.ts";
import { clock } from "./real-clock.ts";
import { openEndpoints, transportTimeouts } from "./open-endpoints.ts";
import { openPeerRoutes } from "./open-peer-routes.ts";
import type { World } from "./world.ts";
import { milliseconds } from "../base/time/monotonic.ts";
import { mayRefuseProbe } from "../adapters/pki/names.ts";
import { peerDialler } from "../adapters/pki/peer-dialler.ts";
import type { OpenOptions } from "./open-options.ts";

/** Milliseconds to wait for the SSH tunnels before the first request. The requests themselves have shorter timeouts. */
const tunnelTimeoutMs = 8_000;

/** The part of the world that is needed to send requests to the members. */
export type ClusterApi = Pick<
  World,
  | "cluster"
  | "authority"
  | "foundLogin"
  | "ledger"
  | "through"
  | "peerThrough"
  | "tryTunnel"
  | "clock"
  | "openNode"
  | "containers"
  | "close"
>;

/** @param identity "client" issues or renews the client certificate when necessary; "storedClient" never does */
export async function clusterApi(
  spec: Spec,
  knownMembers: readonly MemberSpec[],
  options: OpenOptions & Pick<AuthorityOptions, "hostClocks">,
  identity: "client" | "storedClient",
): Promise<Omit<ClusterApi, "ledger">> {
  if (wasFound(spec)) {
    const api = await openEndpoints(spec, clock);
    const cluster = withReportedQuota(api.cluster, milliseconds);
    return { ...api, cluster, authority: openAuthority(spec, options), foundLogin: api.authority };
  }
  const members = everyone(withFormer(spec, knownMembers));
  const tunnels = openTunnels(members);
  const peers = openPeerRoutes(
    members.map(({ host, peer }) => ({ host, peer: { host: peer.address, port: peer.port } })),
    tunnels?.through,
  );
  const through = { ...(tunnels && { through: tunnels.through }), ...(peers && { peerThrough: peers.through }) };
  const authority =
    platformOfCluster(spec).certificatesOf !== undefined
      ? await openKubeadmAuthority(spec, options)
      : openAuthority(spec, { ...options, ...through });
  const asClient = { tls: () => authority[identity](), userLogin: spec.login?.user, timeouts: transportTimeouts(spec) };
  const open = openCluster({
    ...through,
    ...asClient,
    mayRefuseProbe: mayRefuseProbe(spec),
    isBorrowed: async () => (await authority.storedClient())?.isBorrowed === true,
    probe: async () => peerDialler(spec, await authority[identity](), authority),
  });
  const fence = options.behindFence === true ? openFenceTunnels(spec.members) : undefined;
  const behind = fence && openCluster({ ...asClient, through: fence.through });
  const reached = behind === undefined ? open : fencedOrOpen(open, behind);
  const readsQuota = options.readsQuota === true || platformKeeps(spec, "settings");
  const cluster = readsQuota ? withReportedQuota(reached, milliseconds) : reached;
  await tunnels?.begin(options.connectSeconds === undefined ? tunnelTimeoutMs : options.connectSeconds * 1000);
  return {
    ...through,
    ...(tunnels && { tryTunnel: tunnels.tryTunnel }),
    cluster: withOrWithoutTls(cluster, plainListeners(spec, knownMembers)),
    authority,
    ...(platformOfCluster(spec).hasControlPlane === true && { openNode: nodeOpener(options) }),
    clock,
    async close() {
      await cluster.close().catch(() => undefined);
      await peers?.close();
      tunnels?.close();
      fence?.close();
    },
  };
}

async function openKubeadmAuthority(spec: Spec, options: OpenOptions): Promise<Authority> {
  const [{ kubeadmAuthority }, { refreshNodeLogin }] = await Promise.all([
    import("../adapters/pki/kubeadm-authority.ts"),
    import("../adapters/pki/node-login.ts"),
  ]);
  const read = (): ReturnType<typeof readNodeLogins> => readNodeLogins(spec, nodeOpener(options));
  if (options.rereadLogin === true) await refreshNodeLogin(spec, read, clock.now(), true);
  return kubeadmAuthority(spec, read, () => clock.now());
}

const nodeOpener =
  ({ sudoPassword }: OpenOptions) =>
  async ({ name, host }: MemberSpec): Promise<Host> =>
    (await import("./open-hosts.ts")).openBareHost(name, host, sudoPassword);
