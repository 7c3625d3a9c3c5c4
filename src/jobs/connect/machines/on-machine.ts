/** A member that was found on a machine → its place, its addresses and its data. Pure. */
import type { Host } from "../../../adapters/host/host.ts";
import { protectedFolders } from "../../../adapters/host/quote.ts";
import { afterMove } from "../../../cluster-file/data-obstacle.ts";
import type { MachineMember } from "../../../cluster-file/machines.ts";
import type { MachinePlace } from "../../../cluster-file/place.ts";
import type { HostSpec } from "../../../cluster-file/spec.ts";
import { stateRoot } from "../../../cluster-file/state-root.ts";
import { lastingClientUrl } from "../../../engine/observe/settings/routes.ts";
import { urlText, usualUrls, writtenPeerUrl } from "../../../engine/observe/settings/urls.ts";
import { settingsOf } from "../../../engine/observe/settings/values.ts";
import {
  dataFolderOf,
  realFolder,
  valueOf,
  walFolderOf,
  type DiscoveredMember,
} from "../discovery/discovered-member.ts";
import type { FoundMember } from "../discovery/find-member.ts";
import { anchorPathOf, leafPathOf, onItsHost } from "../discovery/member-certificates.ts";
import { kubeadmCertificates } from "../discovery/pods.ts";

/**
 * Why a member has no place. supervisor: quorate cannot stop and start what runs it. managed: quorate has written its
 * unit, from a cluster file. settings: nothing shows where its data is, or its port for clients.
 */
export type Obstacle = "supervisor" | "managed" | "settings" | LayoutFault;

export type Placement =
  | { readonly kind: "placed"; readonly member: MachineMember }
  | { readonly kind: "obstacle"; readonly obstacle: Obstacle };

/** @param version of its program or image, where that was read */
export function placementOf(search: FoundMember, machine: HostSpec, version?: string): Placement {
  const { member: found } = search;
  const obstacle = (why: Obstacle): Placement => ({ kind: "obstacle", obstacle: why });
  if (hasOwnUnit(found)) return obstacle("managed");
  const runner = runnerOf(machine, found, version);
  if (runner === undefined) return obstacle("supervisor");
  const ofSettings = faultOfSettings(found);
  if (ofSettings !== undefined) return obstacle(ofSettings);
  const data = realFolder(found, dataFolderOf(found.flags));
  const clientUrl = lastingClientUrl(onItsHost(search), found.target.host);
  if (data === undefined || clientUrl === undefined) return obstacle("settings");
  const ofWal = realFolder(found, walFolderOf(found.flags));
  const walDir = ofWal === `${data}/member/wal` ? undefined : ofWal;
  const fault = faultOfDirectories(found, data, walDir);
  if (fault !== undefined) return obstacle(fault);
  const start = found.scripts?.start;
  const member: MachineMember = {
    name: valueOf(found.flags, "name") ?? "default",
    clientUrl: urlText(clientUrl),
    peerUrl: writtenPeerUrl(found.flags) ?? usualUrls["initial-advertise-peer-urls"],
    addresses: search.observed.addresses,
    clientFiles: {
      certificate: found.certificates[leafPathOf(found, "client") ?? ""],
      ca: found.certificates[anchorPathOf(found, "client") ?? ""],
    },
    ...runner,
    data,
    walDir,
    state: repairsState(runner.unit ?? runner.platform),
    ...ownerOf(search, data),
    ...(start && { ownersStart: () => start }),
    ...(found.needsProcess === true && { needsProcess: true }),
  };
  return { kind: "placed", member };
}

/** quorate's directory on the host, with the lock. @param runner a unit or a platform */
export const repairsState = (runner: string): string => `${stateRoot}/repairs@${runner}`;

export const hasOwnUnit = ({ variables }: DiscoveredMember): boolean => "QUORATE_CONFIG" in variables;

type Runner = Pick<MachineMember, "place" | "platform" | "title" | "unit" | "manifest">;

function runnerOf(machine: HostSpec, found: DiscoveredMember, version: string | undefined): Runner | undefined {
  const { supervisor, flags, binary, container } = found;
  if (supervisor.kind === "static-pod" && kubeadmCertificates(found) !== undefined) {
    const place = { kind: "static-pod", machine } as const;
    return { place, platform: "kubeadm", title: "the static pod of kubeadm", manifest: supervisor.path };
  }
  if (supervisor.kind !== "unit") return undefined;
  const place: MachinePlace = {
    kind: "owners-unit",
    machine,
    definition: { settings: settingsOf(flags), version },
    program: binary?.startsWith("/") === true ? binary : undefined,
    container: container && { program: container.program, name: container.name, image: container.image },
  };
  return { place, platform: "systemd", title: `the unit ${supervisor.name}`, unit: supervisor.name };
}

/** The user in a container is not the unit's, and shows only by the data. */
function ownerOf({ member, observed }: FoundMember, data: string): Pick<MachineMember, "user" | "group"> {
  const { supervisor, container, stats, flags } = member;
  const ofData = stats[dataFolderOf(flags) ?? ""];
  const isNamed = ofData?.kind === "dir" && ![ofData.owner, ofData.group].includes("UNKNOWN");
  if (supervisor.kind !== "unit" || container !== undefined)
    return isNamed ? { user: ofData.owner, group: ofData.group } : (observed.dataIds ?? root);
  // With DynamicUser=, the user exists only while the unit runs, and systemd gives it the directory at each start.
  if (data.startsWith("/var/lib/private/")) return root;
  const user = supervisor.fact.user || "root";
  return { user, group: supervisor.fact.group || (isNamed && ofData.owner === user ? ofData.group : user) };
}

const root = { user: "root", group: "root" } as const;

interface LayoutFault {
  /** A clause about the member. */
  readonly what: string;
  /** A clause, after which the run can be repeated. */
  readonly correction: string;
}

/** What would keep a member from starting again after a repair has stopped it and moved its data. */
function faultOfSettings({ configurationFault, flags, written, moved }: DiscoveredMember): LayoutFault | undefined {
  if (configurationFault !== undefined)
    return { what: `${configurationFault.path} ${configurationFault.what}`, correction: "correct that file" };
  if (valueOf(written ?? flags, "force-new-cluster") === "true")
    return {
      what: "with force-new-cluster in its settings, each start makes it a cluster of its own",
      correction: "remove that setting",
    };
  return moved === undefined ? undefined : { what: moved, correction: afterMove };
}

const isWithin = (path: string, directory: string): boolean => `${path}/`.startsWith(`${directory}/`);

/**
 * A repair sets aside `member` in the data directory, and all that is in the WAL directory.
 * @param data and `walDir`: with links resolved
 */
function faultOfDirectories(found: DiscoveredMember, data: string, walDir?: string): LayoutFault | undefined {
  const { flags, sources, binary } = found;
  const shared = [data, walDir].find((path) => path !== undefined && protectedFolders.has(path));
  if (shared !== undefined)
    return { what: `its data is directly in ${shared}`, correction: "move it to a directory of its own" };
  if (walDir !== undefined && isWithin(data, walDir))
    return {
      what: `its data directory ${data} lies in its WAL directory ${walDir}`,
      correction: `stop it, move the WAL to ${data}/member/wal, remove wal-dir from its settings`,
    };
  const ofFlags = Object.entries(flags).flatMap(([name, { value }]) => (name.endsWith("-file") ? [value] : []));
  const ofData = [data, dataFolderOf(flags) ?? data].map((path) => `${path}/member`);
  const directories = [...ofData, walDir, walFolderOf(flags)].filter((path) => path !== undefined);
  const needed = [...sources, ...ofFlags, binary ?? ""].find((path) => directories.some((one) => isWithin(path, one)));
  if (needed === undefined) return undefined;
  return { what: `it needs ${needed}, which is in the directory of its data`, correction: "move that file out" };
}

export interface FoundOnMachine {
  readonly host: Host;
  readonly machine: HostSpec;
  readonly found: FoundMember;
}

export interface Placed extends FoundOnMachine {
  readonly member: MachineMember;
}
