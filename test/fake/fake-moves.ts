/** The actions by which a member's files move or get another owner, as the scripts do them. */
import { posix } from "node:path";
import type { DirectoryContent, HostAction } from "../../src/adapters/host/host.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { sha256Of } from "../../src/base/files/digest.ts";
import type { FakeFiles } from "./fake-files.ts";
import type { FakeMachine } from "./fake-machine.ts";

type Kind = "stage-copy" | "publish-copy" | "discard-copy" | "own-data" | "own-sets";

const entriesOf = (files: FakeFiles, path: string): string[] =>
  files.names(path).filter((name) => !["lost+found", ".quorate"].includes(name) && !name.startsWith("member.aside-"));

export const moveActions: {
  readonly [K in Kind]: (machine: FakeMachine, action: Extract<HostAction, { do: K }>) => void;
} = {
  "stage-copy": (machine, { path, to }) => {
    const { files, name, supervisor } = machine;
    if (supervisor.process !== undefined)
      throw new QuorateError("E_HOST_IN_THE_WAY", `${name}: etcd runs on this data`);
    if (entriesOf(files, to).length > 0) throw new QuorateError("E_HOST_IN_THE_WAY", `${name}: ${to} is not empty`);
    if (!files.isFolder(path)) throw new Error(`${path}: No such file or directory`);
    machine.demandWritableAt(to);
    files.remove(`${to}/.quorate`);
    files.makeFolder(`${to}/.quorate`, "0700", "root", "root");
    for (const entry of entriesOf(files, path)) {
      const node = files.stat(`${path}/${entry}`);
      if (node !== undefined) files.write(`${to}/.quorate/${entry}`, node.bytes, node);
    }
  },
  "publish-copy": ({ files }, { path }) => {
    for (const entry of files.names(`${path}/.quorate`)) files.rename(`${path}/.quorate/${entry}`, `${path}/${entry}`);
    files.remove(`${path}/.quorate`);
    if (entriesOf(files, path).length === 0) throw new Error(`the copy of the data is not in ${path}`);
  },
  "discard-copy": ({ files }, { path }) => {
    files.remove(`${path}/.quorate`);
    const parent = posix.dirname(path);
    for (const directory of [path, ...(posix.basename(parent) === "member" ? [parent] : [])])
      if (files.names(directory).length === 0) files.remove(directory);
  },
  "own-data": (machine, { path, user }) => {
    const [owner = "", group = owner] = user.split(":");
    if (!machine.files.isFolder(path)) machine.files.makeFolder(path, "0700", owner, group);
    giveAway(machine, machine.files.place(path), owner, group);
  },
  "own-sets": (machine, { path, owner, group }) => {
    for (const name of machine.files.names(path))
      if (machine.files.stat(`${path}/${name}`)?.kind === "dir") giveAway(machine, `${path}/${name}`, owner, group);
  },
};

/** chown -hR */
function giveAway(machine: FakeMachine, path: string, owner: string, group: string): void {
  const { files, users } = machine;
  if (!users.has(owner) && !/^\d+$/.test(owner)) throw new Error(`chown: invalid user: '${owner}'`);
  const node = files.stat(path);
  if (node?.kind === "file") files.write(path, node.bytes, { mode: node.mode, owner, group });
  if (node?.kind !== "dir") return;
  files.makeFolder(path, node.mode, owner, group);
  for (const name of files.names(path)) giveAway(machine, `${path}/${name}`, owner, group);
}

export function contentOf(files: FakeFiles, path: string): DirectoryContent | undefined {
  if (!files.isFolder(path)) return undefined;
  const texts = entriesOf(files, path).map((name) => `${name} ${files.text(`${path}/${name}`) ?? ""}`);
  return { names: files.names(path), bytes: texts.join("").length, digest: sha256Of(texts.join("\n")) };
}
