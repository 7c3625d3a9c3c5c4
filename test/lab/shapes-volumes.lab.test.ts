/** The moves of a repair on generated volumes, as the pod's user. Real etcd writes the data and starts on the result. */
import { execFileSync, spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { chmodSync, copyFileSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { readWalIdentity } from "../../src/adapters/etcd/wal-identity.ts";
import type { HostAction } from "../../src/adapters/host/host.ts";
import { ContainerHost } from "../../src/adapters/host/places/container/container-host.ts";
import { searchPods } from "../../src/adapters/host/places/container/pod/find.ts";
import type { Pod } from "../../src/adapters/host/places/container/pod/objects.ts";
import { manifestOf } from "../../src/adapters/host/places/container/pod/volume-pod.ts";
import { openShellBy } from "../../src/adapters/host/places/container/program.ts";
import type { OpenedContainer } from "../../src/adapters/host/places/container/runtime.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { containerService, memberOf } from "../../src/cluster-file/workload-spec.ts";
import { filesOf } from "../../src/data/salvage/salvage.ts";
import { mountPointsOn } from "../../src/engine/observe/host-facts.ts";
import { dataFolders, questionAbout } from "../../src/engine/observe/question.ts";
import { restoreFolders } from "../../src/engine/observe/restore-folders.ts";
import { keptOnDisk } from "../../src/engine/plan/rules/move-foreign-data.ts";
import { returningActions } from "../../src/engine/steps/return-data.ts";
import { receiving } from "../../src/engine/steps/new-data.ts";
import { membersOf } from "../../src/jobs/connect/workload/members.ts";
import { readStart } from "../../src/jobs/connect/workload/read-start.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { seed } from "../support/matrix.ts";
import { until } from "./execute.ts";
import { entering, openingOf, podOf, sampleShapes, type Shape } from "./volume-shapes.ts";

/** Not in TMPDIR, which other users may not enter. */
const top = mkdtempSync("/var/tmp/quorate-shapes-");
chmodSync(top, 0o755);
copyFileSync(join(etcdFolder("3.5.30"), "etcd"), join(top, "etcd"));
afterAll(() => rmSync(top, { recursive: true }));

const PATH = `${top}:/usr/bin:/bin`;
const owner = { owner: "0", group: "0" };
const stop: HostAction = { do: "stop", unit: "etcd", graceSeconds: 1 };

async function memberIn(pod: Pod, folder: string) {
  const script = `#!/bin/sh\ncase "$*" in *pods*) cat ${folder}/pods ;; *) echo '{"items":[]}' ;; esac\n`;
  writeFileSync(join(folder, "pods"), JSON.stringify({ items: [pod] }));
  writeFileSync(join(folder, "kubectl"), script, { mode: 0o755 });
  const found = await searchPods({ access: {}, namespace: "shop", env: { PATH: `${folder}:${PATH}` }, warn() {} });
  return membersOf(await Promise.all(found.map(readStart)))[0]!;
}

async function sceneOf(shape: Shape) {
  const folder = mkdtempSync(join(top, "pod-"));
  const volumes = join(folder, "volumes");
  for (const name of ["a/etcd", "b"]) mkdirSync(join(volumes, name), { recursive: true });
  chmodSync(folder, 0o755);
  const ports = await freePorts(2);
  const pod = podOf(shape, join(folder, "root"), ports);
  const [container] = pod.spec.containers;
  const found = await memberIn(pod, folder);
  const storage = found.storage!;
  const helper = manifestOf("helper", { pod, container: container! }, { image: "", volumes: storage.volumes }) as Pod;
  const open = () => execFileSync("sh", ["-c", openingOf(shape, volumes)]);
  let etcd: ChildProcess | undefined;
  const runtime = {
    state: async () => ({ state: etcd === undefined ? "stopped" : "running", restarts: 0 }),
    async start() {
      open();
      const [program = "", ...args] = [...entering(pod, volumes), ...container!.command!];
      const variables = Object.fromEntries(container!.env!.map(({ name, value }) => [name, value]));
      etcd = spawn(program, args, { env: { PATH, ...variables }, stdio: "ignore" });
    },
    async stop() {
      if (etcd?.kill() === true) await once(etcd, "exit");
      etcd = undefined;
    },
    helper: () => ({
      start: async () => void open(),
      remove: async () => {},
      openShell: () =>
        openShellBy("etcd-0", entering(helper, volumes), { PATH }, (said) => new QuorateError("E_CONTAINER", said)),
    }),
  };
  const member = memberOf(found, storage);
  const options = { state: member.paths.state, helperImage: "", storage, readIdentity: readWalIdentity };
  const host = new ContainerHost(found, runtime as unknown as OpenedContainer, options);
  onTestFinished(() => runtime.stop().then(() => host.close()));
  const etcdctl = (...args: string[]) =>
    execFileSync(join(etcdFolder("3.5.30"), "etcdctl"), [`--endpoints=127.0.0.1:${ports[0]}`, ...args], {
      encoding: "utf8",
      stdio: "pipe",
    });
  return {
    folder,
    member,
    host,
    etcdctl,
    /** A path of the pod, as this process finds it. */
    outside(path: string) {
      const mount = container!.volumeMounts!.findLast(({ mountPath }) => `${path}/`.startsWith(`${mountPath}/`))!;
      return join(volumes, mount.name, mount.subPath ?? "", path.slice(mount.mountPath.length));
    },
    async observe() {
      const observed = await host.observe({ ...questionAbout(member, containerService), stats: dataFolders(member) });
      if (observed.reach !== "reachable") throw observed.error;
      return observed;
    },
    async start() {
      await host.act([{ do: "start", unit: "etcd" }]);
      const health = `http://127.0.0.1:${ports[0]}/health`;
      await until("etcd to serve", 60_000, () =>
        fetch(health).then(
          ({ ok }) => ok,
          () => false,
        ),
      );
    },
  };
}

test.each(await sampleShapes(seed))("%j", async (shape) => {
  const { folder, member, host, etcdctl, outside, observe, start } = await sceneOf(shape);
  const { data, walDir = `${data}/member/wal` } = member.paths;
  const value = () => etcdctl("get", "key", "--print-value-only").trim();
  await start();
  etcdctl("put", "key", "saved");
  await host.act([stop]);
  cpSync(outside(`${data}/member/snap`), join(folder, "saved/member/snap"), { recursive: true });
  cpSync(outside(walDir), join(folder, "saved/member/wal"), { recursive: true });
  writeFileSync(outside(`${data}/owners.txt`), "mine");
  await start();
  etcdctl("put", "key", "later");

  const observed = await observe();
  const folders = restoreFolders(member, observed, "token");
  const files = await filesOf(join(folder, "saved"), true);
  const staged = folders.map((one) => one.staged);
  const exchange = folders.map((one): HostAction => ({ do: "exchange-data", ...one, ...owner }));
  await host.act(folders.map((one) => ({ do: "try-exchange", ...one, scratch: `${one.aside}-scratch`, ...owner })));
  await host.act(files.map((file) => receiving(staged, file, owner)));
  await host.act([stop, ...exchange, ...exchange]);
  await start();
  expect(value()).toBe("saved");

  await host.act([stop, ...returningActions({ folders, owners: [] })]);
  await start();
  expect(value()).toBe("later");

  const facts = { members: { "etcd-0": mountPointsOn(member, observed) } };
  const moves = keptOnDisk(member, facts as never, "aside-rebuilt");
  await host.act([stop, ...moves.map((move): HostAction => ({ do: "move-aside", ...move }))]);
  expect((await observe()).data).toEqual({ kind: "empty" });
  expect(readFileSync(outside(`${data}/owners.txt`), "utf8")).toBe("mine");
});

const plain: Shape = {
  layout: { data: "a/data" },
  user: 1001,
  group: 0,
  access: "owner",
  subPath: undefined,
  start: "flags",
};

test("the trial fails where the data could not be moved, and leaves no file", async () => {
  const { member, host, outside, observe, start } = await sceneOf(plain);
  await start();
  execFileSync("chown", ["0", outside(`${member.paths.data}/member`)]);
  const [folder] = restoreFolders(member, await observe(), "scratch");
  const trial = host.act([{ do: "try-exchange", ...folder!, scratch: folder!.aside, ...owner }]);
  await expect(trial).rejects.toMatchObject({ code: "E_PERMISSION" });
  expect(execFileSync("find", [outside(`${member.paths.data}/..`), "-name", "*aside*"], { encoding: "utf8" })).toBe("");
});

test("data that an etcd has open is not moved, although its place says that it is stopped", async () => {
  const { member, host, outside, start } = await sceneOf(plain);
  await start();
  await host.act([stop]);
  const other = spawn("flock", [outside(`${member.paths.data}/member/snap/db`), "sh", "-c", "echo locked; cat"]);
  onTestFinished(() => void other.stdin.end());
  await once(other.stdout, "data");
  const move = host.act([{ do: "move-aside", path: member.paths.data, to: `${member.paths.data}.aside-x` }]);
  await expect(move).rejects.toMatchObject({ code: "E_HOST_IN_THE_WAY" });
});
