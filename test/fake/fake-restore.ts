/** The host actions of a restore on a fake machine. */
import type { Spec } from "../../src/cluster-file/spec.ts";
import type { HostAction } from "../../src/adapters/host/host.ts";
import { plannedClusterId } from "../../src/engine/observe/facts-of.ts";
import type { RestoreRecord } from "../../src/engine/observe/restore-record.ts";
import type { FakeMachine } from "./fake-machine.ts";

export const sampleRestore = (spec: Spec, token = "restore-1"): RestoreRecord => ({
  ...{ token, number: 1, clusterId: plannedClusterId({ ...spec, token }), replaces: plannedClusterId(spec) },
  ...{ asked: "", source: "a sample", revision: "1", bumpedTo: "1", keys: 0, version: spec.etcd.version ?? "", at: 0 },
  tried: true,
});

export function exchangeData({ files }: FakeMachine, action: Extract<HostAction, { do: "exchange-data" }>): void {
  const { path, staged, aside, owner, group } = action;
  if (files.isFolder(`${staged}/moving`)) return;
  if (!files.isFolder(`${staged}/new`)) throw new Error(`the restored data in ${staged} is gone`);
  for (const [from, to] of [
    [path, aside],
    [`${staged}/new`, path],
  ] as const) {
    for (const name of files.isFolder(from) ? files.names(from) : []) {
      files.makeFolder(to, "0700", owner, group);
      files.rename(`${from}/${name}`, `${to}/${name}`);
    }
  }
  files.rename(`${staged}/new`, `${staged}/moving`);
}

export function returnData({ files }: FakeMachine, action: Extract<HostAction, { do: "return-data" }>): void {
  const { path, aside, undone, staged } = action;
  const moveAll = (from: string, to: string): void => {
    for (const name of files.isFolder(from) ? files.names(from) : []) files.rename(`${from}/${name}`, `${to}/${name}`);
  };
  if (!files.isFolder(undone) && (staged === undefined || files.isFolder(`${staged}/moving`))) {
    files.makeFolder(undone, "0700", "root", "root");
    moveAll(path, undone);
  }
  moveAll(aside, path);
  files.remove(aside);
}
