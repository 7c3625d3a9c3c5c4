/** Performs each HostAction on a fake machine, and fails in the same cases as the real command. */
import { posix } from "node:path";
import { QuorateError } from "../../src/base/errors/errors.ts";
import type { HostAction } from "../../src/adapters/host/host.ts";
import { sha256Of } from "../../src/base/files/digest.ts";
import { faultActions } from "./fake-faults.ts";
import type { FakeFiles } from "./fake-files.ts";
import { placeOf, readIdentity } from "./fake-identity.ts";
import { kubeadmActions, clientActions } from "./fake-kubeadm.ts";
import { certificateActions } from "./fake-certificates.ts";
import type { FakeMachine } from "./fake-machine.ts";
import { moveActions } from "./fake-moves.ts";
import { exchangeData, returnData } from "./fake-restore.ts";
import { Killed } from "./killed.ts";
import { etcdFilesOn, receiveFile } from "./kubeadm/etcd-files.ts";

/** @returns bytes sent @throws QuorateError E_HOST_COMMAND, E_HOST_DIGEST or E_HOST_IN_THE_WAY */
export async function perform(machine: FakeMachine, action: HostAction): Promise<number> {
  machine.actions += 1;
  // When the bytes cannot be read, the error is the sender's, not the host's.
  const content = action.do === "put-file" ? await action.bytes() : new Uint8Array();
  try {
    machine.beforeAction?.(action, machine.actions);
    if (creating.has(action.do) || changing.has(action.do)) machine.demandWritable(creating.has(action.do));
    actions[action.do](machine, action as never, content);
    machine.kubelet?.sync();
  } catch (error) {
    if (error instanceof QuorateError || error instanceof Killed) throw error;
    const found = error instanceof Error ? error.message : String(error);
    throw new QuorateError("E_HOST_COMMAND", `${machine.name}: could not ${describeAction(action)}`, {
      where: machine.name,
      found,
    });
  }
  machine.done.push(describeAction(action));
  return content.byteLength;
}

/** The actions that need room on the disk, and those that only need it to be writable. */
const creating = new Set<HostAction["do"]>([
  "append",
  "put-file",
  "copy-program",
  "copy-folder",
  "make-key",
  "receive-file",
]);
const changing = new Set<HostAction["do"]>([
  "make-directory",
  "move-aside",
  "remove",
  "link",
  "enable",
  "disable",
  "exchange-data",
]);

function missing(path: string): never {
  throw new Error(`${path}: No such file or directory`);
}

const isSetAside = (name: string): boolean => name.startsWith("member.aside-");

const dataNamesIn = ({ files }: FakeMachine, folder: string): string[] =>
  files.names(folder).filter((name) => !isSetAside(name));

type Perform<K extends HostAction["do"]> = (
  machine: FakeMachine,
  action: Extract<HostAction, { do: K }>,
  content: Uint8Array,
) => void;

const actions: { readonly [K in HostAction["do"]]: Perform<K> } = {
  ...certificateActions,
  ...kubeadmActions,
  ...clientActions,
  ...moveActions,
  ...faultActions((machine, action) => actions[action.do](machine, action as never, new Uint8Array())),
  "stop-control-plane": ({ kubelet }) => kubelet?.stopControlPlane(),
  "start-control-plane": ({ kubelet }) => kubelet?.startControlPlane(),
  // The fake kubelet counts starts without a file.
  "forget-starts": () => undefined,
  "make-user": ({ users }, { name }) => {
    users.add(name);
  },
  "make-directory": (machine, { path, mode, owner, group }) => {
    checkUser(machine, owner);
    machine.files.makeFolder(path, mode, owner, group);
  },
  "put-file": (machine, { path, mode, owner, group, sha256 }, content) => {
    if (sha256Of(content) !== sha256)
      throw new QuorateError("E_HOST_DIGEST", `${machine.name}: ${path} did not arrive as it was sent`);
    checkUser(machine, owner);
    machine.files.write(path, content, { mode, owner, group });
  },
  "copy-program": (machine, { from, ...file }) => {
    const content = Buffer.from(machine.files.read(from) ?? missing(from));
    actions["put-file"](machine, { ...file, do: "put-file", mode: "0755", bytes: async () => content }, content);
  },
  "seal-release": ({ files }, { path }) => {
    const names = files.names(path).filter((name) => name !== "manifest");
    if (names.length === 0) throw new Error(`${path} holds no binaries`);
    const lines = names.map((name) => `${sha256Of(files.read(posix.join(path, name)) ?? "")} ${name}`);
    files.write(posix.join(path, "manifest"), lines.join("\n"), { mode: "0644", owner: "root", group: "root" });
  },
  link: ({ files }, { path, target }) => files.link(path, target),
  "swap-link": ({ files, name }, { path, from, to }) => {
    const found = files.stat(path);
    const leadsTo = (target: string | undefined): boolean => found?.kind === "link" && found.target === target;
    if (to === undefined) return leadsTo(from) ? files.remove(path) : undefined;
    if (found !== undefined && !leadsTo(from) && !leadsTo(to))
      throw new QuorateError("E_HOST_IN_THE_WAY", `${name}: ${path} is there, and quorate did not write it`);
    files.makeParents(path);
    files.link(path, to);
  },
  "add-file": ({ files }, { path, mode, bytes }) => {
    if (files.stat(path) !== undefined) return;
    files.makeParents(path);
    files.write(path, bytes, { mode, owner: "root", group: "root" });
  },
  "move-aside": (machine, { path, to }) => {
    machine.demandWritableAt(path);
    const place = machine.files.place(path);
    const isDone = place !== path && machine.files.stat(to)?.kind === "link";
    if (isDone || machine.files.stat(path) === undefined) return;
    if (machine.files.stat(to) !== undefined)
      throw new QuorateError("E_HOST_IN_THE_WAY", `${machine.name}: ${to} exists already`);
    const aside = to.replace(path, place);
    if (to.startsWith(`${path}/`)) {
      const names = dataNamesIn(machine, place);
      if (names.length > 0) machine.files.makeFolder(aside, "0700", "root", "root");
      for (const name of names) machine.files.rename(`${place}/${name}`, `${aside}/${name}`);
      return;
    }
    machine.files.makeParents(aside);
    machine.files.rename(place, aside);
    if (place === path) return;
    machine.files.makeFolder(place, "0755", "root", "root");
    machine.files.link(to, aside);
  },
  remove: (machine, { path, data: isData = false }) => {
    const { data, wal } = machine.member.paths;
    const identity = path === data || path === wal ? readIdentity(machine.files, placeOf(machine.member)) : undefined;
    if (identity !== undefined) machine.had.delete(`${identity.clusterId}/${identity.memberId}`);
    const place = isData ? machine.files.place(path) : path;
    const keepsEarlierData = isData && machine.files.names(place).some(isSetAside);
    if (keepsEarlierData) for (const name of dataNamesIn(machine, place)) machine.files.remove(`${place}/${name}`);
    else machine.files.remove(place);
    if (place !== path || keepsEarlierData) machine.files.makeFolder(place, "0755", "root", "root");
  },
  // The fake etcd has no v2 store.
  "exchange-data": exchangeData,
  "return-data": returnData,
  "put-note": () => undefined,
  "try-note": () => undefined,
  "try-own-data": () => undefined,
  "try-exchange": () => undefined,
  // Nothing else starts a fake member.
  hold: () => undefined,
  release: () => undefined,
  "try-stop": () => undefined,
  "try-unit": (_machine, { answer }) => answer(undefined),
  "probe-routes": ({ member, barred }, { targets, answer }) =>
    answer(targets.map(({ address }) => ({ source: member.peer.address, connection: barred.get(address) ?? "open" }))),
  "hold-port": (_machine, { answer }) => answer(99),
  "find-firewall": (_machine, { answer }) => answer(undefined),
  "release-port": () => undefined,
  // A fake machine has no kernel, and keeps no log.
  sample: (_machine, { pid, answer }) => {
    const running = { isStopped: false, startedAt: undefined, usedMs: 0, waitedMs: {}, start: undefined };
    const process = pid === undefined ? undefined : running;
    answer({ uptimeMs: 0, cpu: undefined, stalledMs: {}, process, groups: [], devices: {} });
  },
  "read-logs": (_machine, { answer }) =>
    answer({
      lines: [],
      isCut: false,
      start: [],
      supervisor: [],
      kernel: undefined,
      lastPid: undefined,
      memoryLimitBytes: undefined,
    }),
  "read-starts": (_machine, { answer }) => answer([]),
  "unpack-programs": () => undefined,
  "find-etcd": (_machine, { answer }) => answer({ units: [], containers: [] }),
  "measure-disk": () => {
    throw new Error("a fake machine has no disk to measure");
  },
  "measure-round-trips": (_machine, { targets, answer }) => answer(targets.map(() => ({ failure: "no network" }))),
  resolve: ({ unknownNames }, { names, answer }) =>
    answer(names.filter((name) => !unknownNames.includes(name)).map(() => "192.0.2.1")),
  "reload-units": ({ supervisor }) => supervisor.reload(),
  enable: ({ supervisor }, { unit }) => supervisor.enable(unit),
  disable: ({ supervisor }) => supervisor.disable(),
  start: ({ supervisor }, { unit }) => supervisor.start(unit),
  stop: ({ supervisor }) => supervisor.stop(),
  revive: ({ supervisor, kubelet }, { unit }) => (kubelet === undefined ? supervisor.start(unit) : undefined),
  append: ({ files }, { path, text }) => {
    const before = files.text(path) ?? "";
    files.write(path, before + text, { mode: "0644", owner: "root", group: "root" });
  },
  "list-files": (machine, { path, answer }) => {
    const files = readable(machine);
    const found = files.names(path).map((name) => [name, files.read(posix.join(path, name))?.length ?? -1] as const);
    answer(new Map(found.filter(([, size]) => size >= 0)));
  },
  "read-part": (machine, { path, offset, length, answer }) =>
    answer((readable(machine).read(path) ?? missing(path)).subarray(offset, offset + length)),
  "copy-folder": ({ files }, { path, to }) => {
    if (!files.isFolder(to)) files.copyTree(files.isFolder(path) ? files.place(path) : missing(path), to);
  },
  "keep-unit": ({ files }, { path, to }) => {
    const unit = files.stat(path);
    if (unit === undefined || Buffer.from(unit.bytes).includes("QUORATE_CONFIG=") || files.stat(to) !== undefined)
      return;
    files.write(to, unit.bytes, unit);
  },
  "receive-file": receiveFile,
  // A fake member's database has no bytes to begin with.
  "receive-changes": (_, { answer }) => answer(false),
  // Neither is there an etcd that could run on a copy of it.
  "open-work-copy": () => undefined,
  "write-in-work-copy": (_, { directory }) => missing(directory),
  "replay-in-work-copy": (_, { directory }) => missing(directory),
  "take-work-copy": (_, { directory }) => missing(directory),
  "search-files": (machine, { path, names, patterns, answer }) => {
    const texts = names.map((name) => Buffer.from(readable(machine).read(posix.join(path, name)) ?? missing(name)));
    answer(!patterns.some((pattern) => texts.some((text) => new RegExp(pattern, "s").test(text.toString("latin1")))));
  },
  // Always granted: the tests of standing by use real hosts.
  lease: (machine, { state, holder, answer }) => {
    if (machine.files.isFolder(state)) answer(holder);
  },
  "read-lease": (_machine, { answer }) => answer(false),
  "read-records": ({ files }, { paths, answer }) =>
    answer(paths.map((path) => files.text(path)).map((text) => (text === undefined ? "absent" : Buffer.from(text)))),
  "read-file": ({ files }, { path, answer }) => answer(files.text(path) ?? ""),
  "make-key": (machine, { path, algorithm, owner, group, csr }) => {
    if (!machine.openssl) throw new Error("openssl is not installed");
    checkUser(machine, owner);
    if (machine.files.read(path) === undefined)
      machine.files.write(path, `secret key ${algorithm} of ${machine.name}`, { mode: "0600", owner, group });
    csr(`request for ${machine.files.text(path) ?? ""}`.replace("secret key", "the key"));
  },
  "check-v2-store": ({ files, v2Content }, { etcdutl, answer }) =>
    answer(
      files.read(etcdutl) === undefined ? "missing" : v2Content ? "Error: detected custom content in v2store" : "clean",
    ),
};

/** The disk as it is read byte by byte: on a node, the member's data has etcd's own formats. */
function readable(machine: FakeMachine): FakeFiles {
  if (machine.kubelet === undefined) return machine.files;
  const files = machine.files.copy();
  for (const [path, bytes] of etcdFilesOn(machine))
    files.write(path, bytes, { mode: "0600", owner: "root", group: "root" });
  return files;
}

function checkUser({ users }: FakeMachine, owner: string): void {
  if (!users.has(owner)) throw new Error(`chown: invalid user: '${owner}'`);
}

/** Describes an action without its content, because uploads and journal lines may be secret or long. */
export function describeAction(action: HostAction): string {
  switch (action.do) {
    case "make-user":
      return `make user ${action.name}`;
    case "lease":
      return "take the lease";
    case "reload-units":
      return "reload units";
    case "enable":
    case "disable":
    case "start":
    case "revive":
    case "hold":
    case "release":
    case "stop":
      return `${action.do} ${action.unit}`;
    case "receive-changes":
    case "receive-file":
      return `write ${action.name} in ${action.staged}`;
    case "read-config-map":
    case "find-node-programs":
    case "prepare-node":
    case "register-node":
    case "read-pem-files":
    case "find-client-files":
    case "replace-certificate":
    case "stop-control-plane":
    case "start-control-plane":
    case "forget-starts":
    case "read-lease":
    case "find-firewall":
    case "hold-port":
    case "try-stop":
    case "release-port":
    case "probe-routes":
    case "resolve":
    case "find-etcd":
    case "unpack-programs":
    case "measure-round-trips":
    case "sample":
    case "read-logs":
    case "read-starts":
    case "schedule-undo":
    case "undo-now":
    case "cancel-undo":
    case "try-fault":
    case "cut-peers":
    case "mend-peers":
    case "start-container":
    case "try-container":
      return action.do;
    case "signal":
      return action.signal === "KILL" ? "kill etcd" : `send SIG${action.signal}`;
    case "link":
      return `link ${action.path} to ${action.target}`;
    case "move-aside":
      return `move ${action.path} to ${action.to}`;
    case "check-v2-store":
      return `check the v2 store in ${action.data}`;
    default:
      return "path" in action ? `${action.do} ${action.path}` : action.do;
  }
}
