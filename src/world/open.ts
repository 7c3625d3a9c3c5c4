/** The composition root: it and its parts name the real adapters. Modules that load slowly are loaded at first use. */
import { openLedger } from "../adapters/records/folder-ledger.ts";
import { demandLinuxOrMac, demandProc } from "../base/files/demand-linux.ts";
import { clusterFolder } from "../base/files/user-state-folder.ts";
import { checkFence } from "../adapters/host/ssh/fence-tunnels.ts";
import { dialPort } from "../adapters/host/dial-port.ts";
import type { Host } from "../adapters/host/host.ts";
import { x509 } from "../adapters/pki/library.ts";
import { thisArch } from "../adapters/release/arch.ts";
import { withPlaces } from "../cluster-file/former-members.ts";
import { withReplacements } from "../cluster-file/replacements.ts";
import { specBehind, type Connection } from "../cluster-file/connection.ts";
import { everyPlace, memberNamed, type Spec } from "../cluster-file/spec.ts";
import { machinePlaceOf, placeOf, wasFound } from "../cluster-file/target.ts";
import { chosenRelease } from "../cluster-file/connection-backup.ts";
import { platformKeeps } from "../platforms/of-cluster.ts";
import { clusterIdOf } from "./cluster-id.ts";
import { backupsForRepair, openBackups, openBackupsOfEndpoints } from "./open-backups.ts";
import { sealerOf } from "./open-sealer.ts";
import { clock } from "./real-clock.ts";
import { openEndpoints } from "./open-endpoints.ts";
import { clusterApi, type ClusterApi } from "./open-cluster-api.ts";
import type { OpenOptions } from "./open-options.ts";
import { isInputLogged, sharedRecordsOf } from "./open-shared.ts";
import { openHostClocks } from "./open-host-clocks.ts";
import { releaseForTrials, scratchEtcdFrom } from "./open-scratch-etcd.ts";
import type { ConnectedWorld, ConnectionWorld, World } from "./world.ts";
import { invariant } from "../base/errors/errors.ts";

/** Milliseconds after which the requests to the hosts have been sent: loading the X.509 library would delay them. */
const requestsSentAfterMs = 20;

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
    ? (await import("./member-programs.ts")).openMemberPrograms(connection, options.sudoPassword)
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
    import("./open-place.ts"),
    import("../adapters/release/open-release.ts"),
    import("../adapters/pki/user-passwords.ts"),
    clusterApi(spec, knownMembers, partOptions, options.observing === true ? "storedClient" : "client"),
  ]);
  // Without a client certificate, certificates will be issued soon: load the library while the hosts are observed.
  if (spec.tls !== undefined && (await api.authority.storedClient()) === undefined)
    setTimeout(() => void x509(), requestsSentAfterMs).unref();
  let members = everyPlace(withPlaces(spec, knownMembers, places));
  const isLogged = (names: readonly string[]): Promise<boolean> => isInputLogged(world, names);
  const shared = await sharedRecordsOf(spec, { ...api, ledger, isLogged }, options, async () => {
    const healed = withReplacements(spec, world.shared?.newReplacements() ?? []);
    members = [...everyPlace(withPlaces(healed, await ledger.knownMembers(), await ledger.places())), ...members];
  });
  const vaults = backupsForRepair(spec, options, api.cluster);
  const ofMembers = wasFound(spec)
    ? (await import("./member-programs.ts")).openMemberPrograms(spec, options.sudoPassword)
    : undefined;
  const clients =
    spec.clients && (await import("./open-clients.ts")).openListedClients(spec, api.authority, partOptions);
  const hosts = new Map<string, Host>();
  async function programsFor(version: string): Promise<string> {
    const { etcdForProof } = await import("../adapters/release/for-proof.ts");
    // The version of an image may be one that no source has. Its line reads the same files.
    // The release that the hosts get runs only on Linux.
    const { path } =
      platformKeeps(spec, "versions") || process.platform !== "linux"
        ? await etcdForProof(releaseForTrials(spec), version, process.env, ofMembers)
        : await world.release.fetch(version, thisArch());
    return path;
  }
  const salvageOnHost: NonNullable<World["salvageOnHost"]> = async (member, order, workplace, kept) => {
    const onHost = await import("../data/salvage/salvage-on-host.ts");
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
      const { salvage } = await import("../data/salvage/salvage.ts");
      return salvage(() => programsFor(order.version), world.host(member.name), member, order, { copyDatabase, kept });
    },
    // A work copy is a write to a host.
    ...(options.observing !== true && { salvageOnHost }),
    withJoiningData: async (...given) => (await import("../data/salvage/joining-data.ts")).withJoiningData(...given),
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

/** The journals in a directory of records, which need not exist. */
export const openJournals = (records: string): Pick<World["ledger"], "runs" | "read"> => openLedger(records);

/** The members are those that are found, so none becomes a former one. */
const ledgerOf = (spec: Spec, options?: OpenOptions): World["ledger"] => ({
  ...openLedger(spec.stateDir, sealerOf(spec, options)),
  ...(wasFound(spec) && { knownMembers: async () => [], places: async () => [] }),
});
