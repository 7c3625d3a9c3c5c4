/** Starts etcd on a fake machine, with the errors of the real one, and determines its member ID. */
import { dirname } from "node:path";
import { fenceAddress } from "../../src/cluster-file/fence.ts";
import { clusterIdOf, memberIdOf } from "../../src/adapters/etcd/identity.ts";
import type { FakeFiles } from "./fake-files.ts";
import { readIdentity, writeIdentity, type FakeDataPlace, type FakeIdentity, type FakeVoter } from "./fake-identity.ts";

export interface FakeProcess {
  readonly pid: number;
  readonly executable: string;
  /** Its command line; absent for a static pod and a run script. */
  readonly arguments?: readonly string[];
  /** Exact version of etcd; "" for another program. */
  readonly version: string;
  /** QUORATE_CONFIG of its environment. */
  readonly config: string | undefined;
  readonly name: string;
  readonly identity: FakeIdentity;
  /** Its folders, with links resolved when it started. */
  readonly place: FakeDataPlace;
  /** The client URL that it advertises. */
  readonly clientUrl: string;
  /** URLs that it listens on. */
  readonly listen: { readonly client: readonly string[]; readonly peer: readonly string[] };
  /** The CA that it loaded when it started; "" without TLS. */
  readonly ca: string;
  /** Files of its certificates, which are read at each handshake; "" without TLS. */
  readonly shows: { readonly client: string; readonly peer: string };
  /** Milliseconds. */
  readonly electionTimeout: number;
  /** Fake clock, milliseconds. */
  readonly startedAt: number;
  /** True when it found no data and started as a new member. */
  readonly fresh: boolean;
  /** True when it started as a new member of an existing cluster. */
  readonly joined: boolean;
}

/** etcd did not start; with the lines that it printed. */
export class LaunchFailure extends Error {
  readonly log: readonly string[];

  constructor(...log: readonly string[]) {
    super(log.at(-1) ?? "etcd ended");
    this.log = log;
  }
}

export interface Launch {
  readonly files: FakeFiles;
  /** Text of the unit or run script. */
  readonly text: string;
  /** For a static pod, whose text is its manifest: the version of etcd in its image. */
  readonly image?: string;
  readonly user: string;
  readonly group: string;
  readonly pid: number;
  readonly now: number;
  /** IP addresses of the machine. */
  readonly addresses: readonly string[];
  readonly join: Join;
}

/** Gets the identity of a new member from an existing cluster. @throws LaunchFailure */
export type Join = (initial: readonly FakeVoter[], name: string) => FakeIdentity;

/** @throws LaunchFailure */
export function launch(launching: Launch): FakeProcess {
  const { files, text, image, user, group, pid, now } = launching;
  const executable = image === undefined ? executableIn(text) : "/usr/local/bin/etcd";
  const config = /QUORATE_CONFIG=["']?([0-9a-z.+]+)/.exec(text)?.[1];
  if (executable === undefined) return { ...otherProgram, pid, config, startedAt: now };
  if (image === undefined) checkExecutable(files, executable);
  const flags = flagsIn(text);
  const flag = (name: string): string => flags.get(name) ?? "";
  const place = { data: flag("data-dir"), wal: flags.get("wal-dir") };
  for (const path of [place.data, ...(place.wal === undefined ? [] : [dirname(place.wal)])])
    checkFolder(files, path, user);
  const listen = {
    client: boundUrls(flag("listen-client-urls"), launching),
    peer: boundUrls(flag("listen-peer-urls"), launching),
  };
  for (const url of [...listen.peer, ...listen.client]) checkAddress(url, launching);
  const ca = flags.has("cert-file") ? readTrust(files, flag, user) : "";
  const found = readIdentity(files, place);
  const began = found === undefined ? bootstrap(launching, flag("name")) : { identity: found, joined: false };
  const { identity, joined } = began;
  if (found === undefined) writeIdentity(files, place, identity, { owner: user, group });
  return {
    pid,
    executable,
    version: image ?? /etcd-v([^/]+)\//.exec(executable)?.[1] ?? "",
    config,
    name: flag("name"),
    identity,
    place: { data: files.place(place.data), wal: place.wal },
    clientUrl: flag("advertise-client-urls"),
    listen,
    ca,
    shows: { client: flag("cert-file"), peer: flag("peer-cert-file") },
    electionTimeout: Number(flags.get("election-timeout") ?? 1_000),
    startedAt: now,
    fresh: found === undefined,
    joined,
  };
}

/** A running program that is not etcd. */
const otherProgram = {
  executable: "/usr/bin/sleep",
  version: "",
  name: "",
  identity: { clusterId: "", memberId: "", voters: [] },
  place: { data: "/none", wal: undefined },
  clientUrl: "",
  listen: { client: [], peer: [] },
  ca: "",
  shows: { client: "", peer: "" },
  electionTimeout: 0,
  fresh: false,
  joined: false,
};

function executableIn(text: string): string | undefined {
  const command = text.slice(Math.max(text.indexOf("ExecStart="), text.lastIndexOf("exec "), 0));
  return /(\/[^\s"']*\/etcd)(?=["'\s]|$)/.exec(command)?.[1];
}

function flagsIn(text: string): Map<string, string> {
  const found = text.matchAll(/--([a-z][a-z0-9-]*)=([^\s"']*)/g);
  return new Map([...found].map(([, name = "", value = ""]) => [name, value]));
}

function checkExecutable(files: FakeFiles, executable: string): void {
  if (files.read(executable) === undefined)
    throw new LaunchFailure(`Failed to execute ${executable}: No such file or directory`);
  if (files.stat(executable)?.mode !== "0755")
    throw new LaunchFailure(`Failed to execute ${executable}: Permission denied`);
}

function checkFolder(files: FakeFiles, path: string, user: string): void {
  if (!files.isFolder(path)) throw new LaunchFailure(`cannot access data directory: mkdir ${path}: permission denied`);
  const owner = files.stat(files.place(path))?.owner;
  if (owner !== user)
    throw new LaunchFailure(`cannot access data directory: ${path} belongs to ${owner}: permission denied`);
  const within = `${path}/member`;
  if (files.isFolder(within) && ownerOf(files, within) !== user)
    throw new LaunchFailure(`open ${within}/snap: permission denied`);
}

/** A listener on 0.0.0.0 is one on each IPv4 address of the machine. */
function boundUrls(urls: string, { addresses }: Launch): string[] {
  const ipv4 = addresses.filter((address) => !address.includes(":"));
  return urls
    .split(",")
    .flatMap((url) => (url.includes("//0.0.0.0:") ? ipv4.map((address) => url.replace("0.0.0.0", address)) : [url]));
}

function checkAddress(url: string, { addresses }: Launch): void {
  const { hostname, host } = new URL(url);
  const address = hostname.replace(/^\[|\]$/g, "");
  if (!["0.0.0.0", "::", fenceAddress, ...addresses].includes(address))
    throw new LaunchFailure(`listen tcp ${host}: bind: cannot assign requested address`);
}

/** etcd reads certificates and keys at every handshake, but the CA only once. */
function readTrust(files: FakeFiles, flag: (name: string) => string, user: string): string {
  // A member that accepts any client has a CA only for its peers.
  const caFlag = flag("trusted-ca-file") === "" ? "peer-trusted-ca-file" : "trusted-ca-file";
  for (const name of ["cert-file", "key-file", "peer-cert-file", "peer-key-file", caFlag, "peer-trusted-ca-file"]) {
    const path = flag(name);
    const node = files.read(path);
    if (node === undefined) throw new LaunchFailure(`open ${path}: no such file or directory`);
    if (name.endsWith("key-file") && ownerOf(files, path) !== user)
      throw new LaunchFailure(`open ${path}: permission denied`);
  }
  return files.text(flag(caFlag)) ?? "";
}

const ownerOf = (files: FakeFiles, path: string): string => files.stat(path)?.owner ?? "";

/** The identity of a member without data, from its bootstrap settings or from the existing cluster. */
function bootstrap(launching: Launch, name: string): { identity: FakeIdentity; joined: boolean } {
  const { files, text, image, now, join } = launching;
  const flags = flagsIn(text);
  const path = /(\/[^\s"'=]*bootstrap\.env)/.exec(text)?.[1];
  const settings = new Map(
    (files.text(path ?? "/none") ?? "")
      .split("\n")
      .map((line) => [line.slice(0, line.indexOf("=")), line.slice(line.indexOf("=") + 1)]),
  );
  const cluster = flags.get("initial-cluster") ?? settings.get("ETCD_INITIAL_CLUSTER");
  const token = settings.get("ETCD_INITIAL_CLUSTER_TOKEN") ?? "etcd-cluster";
  if (cluster === undefined)
    throw new LaunchFailure(`couldn't find local name "${name}" in the initial cluster configuration`);
  const voters = cluster.split(",").map((entry): FakeVoter => {
    const at = entry.indexOf("=");
    const peerUrl = entry.slice(at + 1);
    return { name: entry.slice(0, at), peerUrl, id: memberIdOf([peerUrl], token) };
  });
  const self = voters.find((voter) => voter.name === name);
  if (self === undefined)
    throw new LaunchFailure(`couldn't find local name "${name}" in the initial cluster configuration`);
  const state = flags.get("initial-cluster-state") ?? settings.get("ETCD_INITIAL_CLUSTER_STATE");
  if (state === "existing") return { identity: join(voters, name), joined: true };
  const identity = { clusterId: clusterIdOf(voters.map(({ id }) => id)), memberId: self.id, voters };
  return { identity: { ...identity, ...(image !== undefined && { history: `founded at ${now}` }) }, joined: false };
}
