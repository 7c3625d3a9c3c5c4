/** The composition root: the only file that names real adapters. Modules that load slowly are loaded at first use. */
import { openLedger } from "../adapters/records/folder-ledger.js";
import { demandLinuxOrMac, demandProc } from "../base/files/demand-linux.js";
import { clusterFolder } from "../base/files/user-state-folder.js";
import { withOrWithoutTls } from "../adapters/etcd/with-or-without-tls.js";
import { withReportedQuota } from "../adapters/etcd/reported-quota.js";
import { openCluster } from "../adapters/etcd/grpc-cluster.js";
import { fencedOrOpen } from "../adapters/etcd/fenced-or-open.js";
import { checkFence, openFenceTunnels } from "../adapters/host/ssh/fence-tunnels.js";
import { openTunnels } from "../adapters/host/ssh/tunnel.js";
import { dialPort } from "../adapters/host/dial-port.js";
import type { Host } from "../adapters/host/host.js";
import type { AuthorityOptions } from "../adapters/pki/ca.js";
import type { Authority } from "../adapters/pki/authority.js";
import { x509 } from "../adapters/pki/library.js";
import { thisArch } from "../adapters/release/arch.js";
import { openAuthority, successionOf } from "../adapters/pki/open-authority.js";
import type { AskPassphrase, Secret } from "../adapters/pki/secret.js";
import { withFormer, withPlaces } from "../cluster-file/former-members.js";
import { sharesRecords } from "../cluster-file/local-cluster.js";
import { withReplacements } from "../cluster-file/replacements.js";
import { plainListeners } from "../cluster-file/plaintext.js";
import { specBehind, type Connection } from "../cluster-file/connection.js";
import { everyone, everyPlace, memberNamed, type MemberSpec, type Spec } from "../cluster-file/spec.js";
import { machinePlaceOf, placeOf, wasFound } from "../cluster-file/target.js";
import type { StoreOptions } from "../data/backup/store.js";
import { chosenRelease } from "../cluster-file/connection-backup.js";
import { platformKeeps, platformOfCluster } from "../platforms/of-cluster.js";
import { clusterIdOf } from "./cluster-id.js";
import { readNodeLogins } from "./node-logins.js";
import { backupsForRepair, openBackups, openBackupsOfEndpoints } from "./open-backups.js";
import { sealerOf } from "./open-sealer.js";
import { clock } from "./real-clock.js";
import { openEndpoints, transportTimeouts } from "./open-endpoints.js";
import { openHostClocks } from "./open-host-clocks.js";
import { openPeerRoutes } from "./open-peer-routes.js";
import { releaseForTrials, scratchEtcdFrom } from "./open-scratch-etcd.js";
import type { ConnectedWorld, ConnectionWorld, World } from "./world.js";
import { invariant } from "../base/errors/errors.js";
import { milliseconds } from "../base/time/monotonic.js";
import { mayRefuseProbe } from "../adapters/pki/names.js";
import { peerDialler } from "../adapters/pki/peer-dialler.js";
import type { SharedSources } from "../adapters/records/shared/open-shared-records.js";

export interface OpenOptions {
  /** Connect with the stored client certificate, and never issue one: for a world that stays open beside other runs. */
  readonly observing?: boolean;
  /** How long ssh tries to connect, and the first request waits for tunnels. Default: 10, and 8 for the latter. */
  readonly connectSeconds?: number;
  /** Called at most once per connection to a host, when `ssh.become` is "sudo-password" and sudo asks. */
  readonly sudoPassword?: (member: string) => Promise<Secret>;
  /** Send keys and data also to hosts where sudo records its input. */
  readonly acceptLoggedInput?: boolean | undefined;
  /** Reach fenced members too, as a restore and a recovery must. */
  readonly behindFence?: boolean;
  /** Read the quota from the metrics of a member whose status lacks it, since the cluster file may not be applied. */
  readonly readsQuota?: boolean;
  /** Called only when the CA key is encrypted or is to be encrypted. */
  readonly passphrase?: AskPassphrase;
  /** Called when the cluster file says that a user's password is to be prompted for. */
  readonly userPassword?: (user: string) => Promise<Secret>;
  /** Users whose password is prompted for again, although it was set before. */
  readonly newPasswords?: readonly string[];
  /** Renew certificates of these members that were issued before this time (milliseconds since the epoch). */
  readonly renew?: { readonly members: readonly string[]; readonly before: number };
  /** For a cluster of kubeadm: read the client certificate from the nodes, although the copy is not due. */
  readonly rereadLogin?: boolean;
  /** Called with one line for each deviation from the request, such as certificates that end early with their CA. */
  readonly warn?: (line: string) => void;
  /** Called with a line of progress when a release source is queried over the network. */
  readonly notice?: (line: string) => void;
  /** Other vaults or keys for backups than those of the cluster file. */
  readonly backup?: StoreOptions;
  /** Has the place of the user's state folder. Default: the variables of this process. */
  readonly env?: NodeJS.ProcessEnv | undefined;
}

/** Milliseconds after which the requests to the hosts have been sent: loading the X.509 library would delay them. */
const requestsSentAfterMs = 20;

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

/** What `ClusterApi` is for a connection without a cluster file. */
export type ConnectionApi = ConnectionWorld & Pick<World, "close">;

/**
 * Open only the API of the cluster's members, with the existing client certificate. Nothing is issued or renewed, and
 * no host is connected to, except to forward ports through ssh, or to read kubeadm's client certificate.
 * @throws QuorateError E_TLS_FILE, E_PEM, E_KEY_ENCRYPTED, E_KEY_MISMATCH for the files of `connection.login`
 */
export function openClusterApi(spec: Spec): Promise<ClusterApi>;
export function openClusterApi(connection: Connection): Promise<ConnectionApi>;
export async function openClusterApi(connection: Connection): Promise<ConnectionApi> {
  const spec = specBehind(connection);
  if (spec === undefined) return openEndpoints(connection, clock);
  const ledger = ledgerOf(spec);
  return { ...(await clusterApi(spec, await ledger.knownMembers(), {}, "storedClient")), ledger };
}

/**
 * Open the members' API as `openClusterApi` does, and the vaults.
 * @throws QuorateError as `openClusterApi`
 */
export async function openConnection(
  connection: Connection,
  options: Pick<OpenOptions, "backup" | "env" | "sudoPassword" | "warn"> = {},
): Promise<ConnectedWorld & Pick<World, "close">> {
  const spec = specBehind(connection);
  const api = await openClusterApi(connection);
  const { env = process.env } = options;
  const askId = (): Promise<string> => clusterIdOf(connection, api.cluster, spec ? undefined : env);
  let id: string | undefined;
  const clusterId = async (): Promise<string> => (id ??= await askId());
  const backup = { env, ...options.backup };
  const hasName = (spec ?? connection.workload) !== undefined;
  const vaults = hasName
    ? openBackups(backup, connection, api.cluster)
    : openBackupsOfEndpoints(backup, connection, api.cluster, askId);
  const isFound = spec === undefined && (connection.workload ?? connection.machines) !== undefined;
  const ofMembers = isFound
    ? (await import("./member-programs.js")).openMemberPrograms(connection, options.sudoPassword)
    : undefined;
  return {
    ...vaults,
    ...api,
    ...(ofMembers && { scratchEtcd: scratchEtcdFrom(chosenRelease(connection), env, ofMembers) }),
    clusterId,
    recordsFolder: async () => spec?.stateDir ?? connection.records ?? clusterFolder(env, await clusterId()),
    sealer: sealerOf(connection, options),
    async close() {
      await vaults.close();
      await ofMembers?.close();
      await api.close();
    },
  };
}

/** Open the real world of a spec. Nothing is created or connected yet, except ports that are forwarded through ssh. */
export async function openWorld(spec: Spec, options: OpenOptions = {}): Promise<World> {
  demandLinuxOrMac("work on the members' hosts");
  if (spec.members.some((member) => machinePlaceOf(spec, member)?.machine.kind === "local"))
    demandProc("a member on this machine");
  const ledger = ledgerOf(spec, options);
  const [knownMembers, places] = await Promise.all([ledger.knownMembers(), ledger.places()]);
  const hostClocks = openHostClocks(spec, async () =>
    (await ledger.formed()) === undefined ? [] : spec.members.map((member) => [member, world.host(member.name)]),
  );
  const acceptsLoggedInput = options.acceptLoggedInput === true || spec.acceptsLoggedInput === true;
  const partOptions = { ...options, hostClocks, acceptsLoggedInput };
  // Loaded here, so that `openClusterApi` does not wait for these modules.
  const [{ openPlace }, { openRelease }, { openPasswords }, api] = await Promise.all([
    import("./open-place.js"),
    import("../adapters/release/open-release.js"),
    import("../adapters/pki/user-passwords.js"),
    clusterApi(spec, knownMembers, partOptions, options.observing === true ? "storedClient" : "client"),
  ]);
  // Without a client certificate, certificates will be issued soon: load the library while the hosts are observed.
  if (spec.tls !== undefined && (await api.authority.storedClient()) === undefined)
    setTimeout(() => void x509(), requestsSentAfterMs).unref();
  let members = everyPlace(withPlaces(spec, knownMembers, places));
  async function isLogged(names: readonly string[]): Promise<boolean> {
    if (world.acceptsLoggedInput === true) return false;
    // A host that cannot tell may log.
    return (
      await Promise.all(
        names.map(async (name) =>
          world
            .host(name)
            .logsInput?.()
            .catch(() => true),
        ),
      )
    ).includes(true);
  }
  const shared = await sharedRecordsOf(spec, { ...api, ledger, isLogged }, options, async () => {
    const healed = withReplacements(spec, world.shared?.newReplacements() ?? []);
    members = [...everyPlace(withPlaces(healed, await ledger.knownMembers(), await ledger.places())), ...members];
  });
  const vaults = backupsForRepair(spec, options, api.cluster);
  const ofMembers = wasFound(spec)
    ? (await import("./member-programs.js")).openMemberPrograms(spec, options.sudoPassword)
    : undefined;
  const clients =
    spec.clients && (await import("./open-clients.js")).openListedClients(spec, api.authority, partOptions);
  const hosts = new Map<string, Host>();
  async function programsFor(version: string): Promise<string> {
    const { etcdForProof } = await import("../adapters/release/for-proof.js");
    // The version of an image may be one that no source has. Its line reads the same files.
    // The release that the hosts get runs only on Linux.
    const { path } =
      platformKeeps(spec, "versions") || process.platform !== "linux"
        ? await etcdForProof(releaseForTrials(spec), version, process.env, ofMembers)
        : await world.release.fetch(version, thisArch());
    return path;
  }
  const salvageOnHost: NonNullable<World["salvageOnHost"]> = async (member, order, workplace, kept) => {
    const onHost = await import("../data/salvage/salvage-on-host.js");
    const programs = (): Promise<string> => programsFor(order.version);
    return onHost.salvageOnHost({ host: world.host(member.name), member, order, workplace, kept, programs });
  };
  const world: World = {
    ...vaults,
    ...api,
    ...(ofMembers && { scratchEtcd: scratchEtcdFrom(releaseForTrials(spec), process.env, ofMembers) }),
    ...(options.behindFence === true && { checkFence: (name: string) => checkFence(memberNamed(spec, name)) }),
    host(name) {
      const member = members.find((candidate) => candidate.name === name);
      invariant(member !== undefined, `not a member: ${name}`);
      const opened =
        hosts.get(name) ?? openPlace(placeOf(spec, member), member, { ...partOptions, containers: api.containers });
      hosts.set(name, opened);
      return opened;
    },
    ...(clients && { clients }),
    dialPort,
    async salvage(member, order, copyDatabase, kept) {
      const { salvage } = await import("../data/salvage/salvage.js");
      return salvage(() => programsFor(order.version), world.host(member.name), member, order, { copyDatabase, kept });
    },
    // A work copy is a write to a host.
    ...(options.observing !== true && { salvageOnHost }),
    withJoiningData: async (...given) => (await import("../data/salvage/joining-data.js")).withJoiningData(...given),
    release: openRelease(spec.release, process.env, options.notice),
    ledger,
    ...(shared && { shared }),
    hostClocks,
    acceptsLoggedInput,
    passwords: openPasswords(spec, { ask: options.userPassword, anew: options.newPasswords }),
    async close() {
      await Promise.allSettled([...hosts.values(), vaults, ofMembers, clients].map(async (opened) => opened?.close()));
      await api.close();
    },
  };
  // Its renewal at the first connection would ask for the clocks, and use up the time of that request.
  const own = options.observing === true ? undefined : api.authority.ownCertificate?.();
  if (own?.canRenew === true && own.isDue) await hostClocks.read();
  return world;
}

/** @param onChange called when the records may name other members */
async function sharedRecordsOf(
  spec: Spec,
  { ledger, authority, isLogged }: Pick<World, "ledger" | "authority"> & Pick<SharedSources, "isLogged">,
  options: OpenOptions,
  onChange: () => Promise<void>,
): Promise<World["shared"]> {
  if (!sharesRecords(spec)) return undefined;
  const { openSharedRecords } = await import("../adapters/records/shared/open-shared-records.js");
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

/** The journals in a directory of records, which need not exist. */
export const openJournals = (records: string): Pick<World["ledger"], "runs" | "read"> => openLedger(records);

/** The members are those that are found, so none becomes a former one. */
const ledgerOf = (spec: Spec, options?: OpenOptions): World["ledger"] => ({
  ...openLedger(spec.stateDir, sealerOf(spec, options)),
  ...(wasFound(spec) && { knownMembers: async () => [], places: async () => [] }),
});

/** @param identity "client" issues or renews the client certificate when necessary; "storedClient" never does */
async function clusterApi(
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
    import("../adapters/pki/kubeadm-authority.js"),
    import("../adapters/pki/node-login.js"),
  ]);
  const read = (): ReturnType<typeof readNodeLogins> => readNodeLogins(spec, nodeOpener(options));
  if (options.rereadLogin === true) await refreshNodeLogin(spec, read, clock.now(), true);
  return kubeadmAuthority(spec, read, () => clock.now());
}

const nodeOpener =
  ({ sudoPassword }: OpenOptions) =>
  async ({ name, host }: MemberSpec): Promise<Host> =>
    (await import("./open-hosts.js")).openBareHost(name, host, sudoPassword);
