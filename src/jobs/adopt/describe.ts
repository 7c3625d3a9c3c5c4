/** Running members → the cluster file that describes them. Pure. */
import { posix } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Problem } from "../../engine/plan/plan.ts";
import type { Draft, DraftMember } from "../../cluster-file/draft.ts";
import { isAnyAddress, isLoopback } from "../../cluster-file/address.ts";
import {
  dataFolderOf,
  nameOf,
  realFolder,
  valueOf,
  walFolderOf,
  type InspectedMember,
} from "../connect/discovery/discovered-member.ts";
import { leafPathOf } from "../connect/discovery/member-certificates.ts";
import { goneMember } from "./gone-member.ts";
import { entryOf, unread } from "./member-list.ts";
import { settingsOf } from "./settings.ts";
import { trustOf, type OwnTrust } from "./trust.ts";
import { dialable, metricsUrlsOf, urlsIn, urlText } from "../../engine/observe/settings/urls.ts";
import type { Url } from "../../cluster-file/resolve/endpoint.ts";
import { isFreeVariable } from "../../cluster-file/rules/names.ts";
import { refusalOf } from "../../base/versions/hazards.ts";
import { compareVersions, isExactVersion } from "../../base/versions/versions.ts";

export interface Describing {
  readonly name: string;
  /** CA and certificate files that the operator supplied. */
  readonly trust: OwnTrust | undefined;
  /** SSH options in the cluster file that apply to all hosts. */
  readonly ssh: NonNullable<Draft["ssh"]>;
  /** The member whose settings apply to every member. */
  readonly settingsOf: string | undefined;
  /** A directory of this machine with the programs that the members run. */
  readonly releaseFrom?: string | undefined;
  /** The cluster is only shown, so a missing CA key is a warning. */
  readonly look?: boolean | undefined;
}

/**
 * @returns `missing`: the key that an adoption would need, and that the draft therefore lacks; only with `look`
 * @throws QuorateError E_ADOPT_* when a cluster file cannot describe the members
 */
export function describe(
  members: readonly InspectedMember[],
  options: Describing,
): { draft: Draft; problems: Problem[]; missing: QuorateError | undefined } {
  const version = same(members, "versions of etcd", (member) => member.version);
  const { tls, missing } = trustOf(members, options.trust);
  if (missing !== undefined && options.look !== true) throw missing;
  const gone = members[0] === undefined ? [] : unread(members[0].listing, members);
  const size = members.length + gone.length;
  const { settings, problems } = settingsOf(members, version, options.settingsOf);
  const { environment, problems: unfit } = environmentOf(members);
  const variables = Object.keys(environment).length > 0 && { environment };
  const token = valueOf(members[0]?.flags ?? {}, "initial-cluster-token") ?? "etcd-cluster";
  // The cluster file refuses such a version, but an upgrade can start from it.
  const isUnsafe = isExactVersion(version) && compareVersions(version, "3.4.0") > 0 && refusalOf(version) !== undefined;
  const units = members.map(unitOf);
  const oneUnit = new Set(units).size === 1;
  const paths = members.map((member) => ({
    ...pathsOf(member, tls),
    ...(!oneUnit && { unit: `/etc/systemd/system/${unitOf(member)}.service` }),
  }));
  const shared = areEqual(paths);
  const metrics = members.map(({ flags }) => metricsUrlsOf(flags));
  const sharedMetrics = areEqual(metrics);
  const described = members.map((member, index) => ({
    ...memberOf(member, tls, options),
    ...(!sharedMetrics && { metrics: metrics[index] ?? [] }),
    ...(!shared && { paths: paths[index] ?? {} }),
  }));
  const draft: Draft = {
    name: options.name,
    ...(size === 1 && { "allow-single": "true" }),
    ...(size % 2 === 0 && { "allow-even": "true" }),
    members: [...described, ...gone.map((entry) => goneMember(entry, described[0]))],
    ...(Object.keys(options.ssh).length > 0 && { ssh: options.ssh }),
    etcd: { ...(!isUnsafe && { version }), token, settings: { ...settings } },
    tls,
    ...(sharedMetrics && { metrics: metrics[0] ?? [] }),
    ...(shared && Object.keys(paths[0] ?? {}).length > 0 && { paths: paths[0] ?? {} }),
    service: { ...(oneUnit && units[0] !== "etcd" && { unit: units[0] }), ...variables, ...serviceOf(members) },
    ...(options.releaseFrom !== undefined && { release: { from: options.releaseFrom } }),
  };
  return { draft, problems: [...problems, ...unfit], missing };
}

const areEqual = (values: readonly object[]): boolean => new Set(values.map((each) => JSON.stringify(each))).size < 2;

/** @throws QuorateError E_ADOPT_DIFFERS */
function same(members: readonly InspectedMember[], what: string, of: (member: InspectedMember) => string): string {
  const [first = "", other] = new Set(members.map(of));
  if (other === undefined) return first;
  throw new QuorateError("E_ADOPT_DIFFERS", `the members have different ${what}`, {
    found: members.map((member) => `${nameOf(member)}: ${of(member)}`).join(", "),
  });
}

export function memberOf(member: InspectedMember, tls: Draft["tls"], options: Describing): DraftMember {
  const entry = entryOf(member);
  const [peer] = urlsIn(entry.peerUrls.join(","));
  const advertised = urlsIn(entry.clientUrls.join(","));
  const { host, user, port, machine } = member.target;
  const [client] = [...dialable(advertised), ...(machine === undefined ? [] : advertised.map(onLoopback))];
  if (peer === undefined || client === undefined) {
    const message = `${nameOf(member)} advertises no URL that clients on other machines can dial`;
    throw new QuorateError("E_ADOPT_LAYOUT", message, {
      where: member.target.host,
      found: entry.clientUrls.join(", "),
      next: "set --advertise-client-urls to an address that others can reach",
    });
  }
  const scheme = tls === "off" ? "http" : "https";
  const ssh = {
    ...(machine === undefined ? host !== client.host && { host } : { machine }),
    ...(user !== undefined && user !== options.ssh.user && { user }),
    ...(port !== undefined && String(port) !== options.ssh.port && { port: String(port) }),
  };
  const ends = {
    client: endpointOf(client, client.host, 2379, bound(member, "listen-client-urls", scheme, client.port)),
    peer: endpointOf(peer, client.host, 2380, bound(member, "listen-peer-urls", scheme, peer.port)),
  };
  return {
    name: entry.name,
    address: client.host,
    ...(Object.keys(ends.client).length > 0 && { client: ends.client }),
    ...(Object.keys(ends.peer).length > 0 && { peer: ends.peer }),
    ...(Object.keys(ssh).length > 0 && { ssh }),
  };
}

const onLoopback = (url: Url): Url => (isAnyAddress(url.host) ? { ...url, host: "127.0.0.1" } : url);

/** Listeners that the file can express: with its scheme and the endpoint's port. Others are reported as differences. */
const bound = ({ flags }: InspectedMember, name: string, scheme: string, port: number): Url[] =>
  urlsIn(valueOf(flags, name)).filter((url) => url.scheme === scheme && url.port === port);

function endpointOf(
  url: Url,
  address: string,
  usualPort: number,
  listen: readonly Url[],
): NonNullable<DraftMember["client"]> {
  // The default listeners of the cluster file: the address itself, and loopback for clients.
  const usual = listen.every(({ host }) => host === url.host || (usualPort === 2379 && isLoopback(host)));
  return {
    ...(url.host !== address && { address: url.host }),
    ...(url.port !== usualPort && { port: String(url.port) }),
    ...(!usual && { listen: withoutCovered(listen).map(urlText) }),
  };
}

/** Drops the addresses that `0.0.0.0` or `::` already covers. */
const withoutCovered = (listen: readonly Url[]): readonly Url[] => {
  const any = listen.filter(({ host }) => isAnyAddress(host));
  return any.length > 0 ? any : listen;
};

/** Shared folders, which quorate must not use as its own folder for certificates. */
const shared = new Set(["/etc", "/etc/ssl", "/etc/kubernetes", "/etc/systemd", "/root", "/opt", "/usr/local", "/"]);

/** The folders of data and log, where they are not the default. @throws QuorateError E_ADOPT_LAYOUT */
export function dataPathsOf(member: InspectedMember): { data?: string; "wal-dir"?: string } {
  const data = realFolder(member, dataFolderOf(member.flags));
  if (data === undefined) {
    const message = `${nameOf(member)} keeps its data in a directory that is not named by an absolute path`;
    throw new QuorateError("E_ADOPT_LAYOUT", message, {
      where: member.target.host,
      found: `--data-dir=${valueOf(member.flags, "data-dir") ?? ""}`,
      expected: "an absolute path",
    });
  }
  const wal = walOf(member, data);
  return { ...(data !== usualData && { data }), ...(wal !== undefined && { "wal-dir": wal }) };
}

const usualData = "/var/lib/etcd";

function pathsOf(member: InspectedMember, tls: Draft["tls"]): NonNullable<DraftMember["paths"]> {
  const dataPaths = dataPathsOf(member);
  const { data = usualData, "wal-dir": wal } = dataPaths;
  const certificates = posix.dirname(leafPathOf(member, "client") ?? "/");
  const touches = (path: string, ...others: string[]): boolean =>
    others.some((other) => within(path, other) || within(other, path));
  const folders = wal === undefined ? [data] : [data, wal];
  const usable =
    tls !== "off" && !shared.has(certificates) && !touches(certificates, ...folders) && !within(certificates, "/root");
  return {
    ...dataPaths,
    ...(usable && certificates !== "/etc/etcd/ssl" && { certificates }),
    ...(touches("/opt/etcd", ...folders, ...(usable ? [certificates] : [])) && { binaries: "/opt/quorate" }),
  };
}

/** quorate moves and removes the folders of log and data as a whole, so neither may contain the other. */
function walOf(member: InspectedMember, data: string): string | undefined {
  const wal = realFolder(member, walFolderOf(member.flags));
  if (wal === undefined || wal === `${data}/member/wal`) return undefined;
  if (!within(data, wal) && !within(wal, data)) return wal;
  throw new QuorateError(
    "E_ADOPT_LAYOUT",
    `the write-ahead log of ${nameOf(member)} and its data are in one directory`,
    {
      where: member.target.host,
      found: `--wal-dir=${wal}, --data-dir=${data}`,
      expected: "two directories, neither inside the other, or no --wal-dir",
    },
  );
}

const within = (path: string, folder: string): boolean => path === folder || path.startsWith(`${folder}/`);

const unitOf = ({ supervisor }: InspectedMember): string => (supervisor.kind === "unit" ? supervisor.name : "etcd");

function serviceOf(members: readonly InspectedMember[]): NonNullable<Draft["service"]> {
  const user = same(members, "users that etcd runs as", ({ process, supervisor }) =>
    supervisor.kind === "unit" ? supervisor.fact.user : (process?.user ?? "etcd"),
  );
  const group = same(members, "groups that etcd runs as", ({ supervisor }) =>
    supervisor.kind === "unit" && supervisor.fact.group !== "" ? supervisor.fact.group : user,
  );
  const files = Math.max(
    ...members.map(({ supervisor }) => (supervisor.kind === "unit" ? (supervisor.fact.openFiles ?? 0) : 0)),
  );
  const memory = members.map(({ supervisor }) => (supervisor.kind === "unit" ? supervisor.fact.memoryMax : undefined));
  const most = memory.includes(undefined) ? undefined : Math.max(...memory.map((each) => each ?? 0));
  return {
    ...(user !== "etcd" && { user }),
    ...(group !== user && { group }),
    ...(files > 65_536 && { "open-files": String(files) }),
    ...(most !== undefined && most > 0 && { "memory-max": String(most) }),
  };
}

/** Environment variables of the members' processes, other than etcd's flags, for `service.environment`. */
type Variables = Readonly<Record<string, string>>;

/**
 * Whether the variable is known not to hold a secret. Only such variables go into the cluster file, since many users
 * can read the units, plans and journals that are made from it.
 */
const isHarmless = (name: string): boolean =>
  /^(GO[A-Z]+|TZ|LANG|LC_[A-Z]+|SSL_CERT_(FILE|DIR)|MALLOC_\w+)$/.test(name);

const fits = (name: string, value: string): boolean =>
  isFreeVariable(name) && isHarmless(name) && /^\P{Cc}*$/u.test(value);

/** GO* variables come from the process, since a unit's command may set them; others come from the unit's files. */
const variablesOf = ({ process, variables }: InspectedMember): Variables =>
  Object.fromEntries([
    ...Object.entries(variables).filter(([name]) => !/^(ETCD|GO[A-Z])/.test(name)),
    ...Object.entries(process?.environment ?? {}).filter(([name]) => name.startsWith("GO")),
  ]);

/** Harmless variables with the same value on all members. The problem lists the other names, but no values. */
function environmentOf(members: readonly InspectedMember[]): { environment: Variables; problems: Problem[] } {
  const all = members.map(variablesOf);
  const names = [...new Set(all.flatMap(Object.keys))].toSorted();
  const kept = names.filter((name) => {
    const value = all[0]?.[name];
    return value !== undefined && fits(name, value) && all.every((each) => each[name] === value);
  });
  const dropped = names.filter((name) => !kept.includes(name));
  const problem: Problem = {
    ...{ code: "E_ADOPT_VARIABLES", member: undefined, severity: "warn" },
    message: `the first change removes these variables from etcd's environment: ${dropped.join(", ")}`,
  };
  return {
    environment: Object.fromEntries(kept.map((name) => [name, all[0]?.[name] ?? ""])),
    problems: dropped.length === 0 ? [] : [problem],
  };
}
