/** What doctor and a repair say of data that is on no volume. */
import { expect, test } from "vitest";
import type { Container, FoundContainer } from "../../src/adapters/host/host.ts";
import type { Remedy } from "../../src/base/errors/remedy.ts";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import { accessTo } from "../../src/engine/diagnosis/evidence/access.ts";
import { instructionsFor } from "../../src/platforms/instructions.ts";
import { siteOfCluster } from "../../src/platforms/of-cluster.ts";
import { examineContainers } from "../../src/jobs/doctor/examine-containers.ts";
import { connectionOf } from "../../src/jobs/connect/workload/connection.ts";
import { readStart } from "../../src/jobs/connect/workload/read-start.ts";
import { container, pod, type Written } from "../containers/found.ts";

const connect = async (found: FoundContainer) =>
  connectionOf({ name: "kv", starts: [await readStart(found)] }, {}, { HOME: "/h" });

const command = ["etcd", "--name=a", "--data-dir=/inner/data"];
const project = { name: "shop", directory: "/srv/shop", files: ["/srv/shop/compose.yaml"], envFiles: [] };
const inCompose = (more: Written = {}) =>
  container("kv", {
    place: { kind: "engine", engine: { program: "docker" }, container: "kv", service: "etcd", project, user: "1001" },
    group: "shop",
    command,
    otherMounts: [{ inside: "/", isLostAt: "removal" }],
    ...more,
  });

async function diagnosisOf(found: FoundContainer) {
  const connection = await connect(found);
  const running: Container = {
    state: async () => ({ state: "running", restarts: 0, notes: [], memoryLimitBytes: undefined }),
    readLog: async () => [],
    readEvents: async () => [],
    stop: () => expect.unreachable(),
    start: () => expect.unreachable(),
    routeTo: () => expect.unreachable(),
  };
  const containers = { of: () => running, openHost: () => expect.unreachable() };
  const { members } = await examineContainers(connection.workload, { containers, sinceMs: 1, now: 0 });
  const api = { state: "silent", url: "http://a:2379", why: "it was not asked", kind: "tls" } as const;
  const access = accessTo(connection);
  return diagnose({ at: 0, access, members: members.map((one) => ({ ...one, api })), sources: [] });
}

const findingOf = async (found: FoundContainer) =>
  (await diagnosisOf(found)).findings.find(({ id }) => id === "data-on-no-volume");

test.each([
  ["a container", inCompose(), "the container is removed or replaced"],
  ["a tmpfs", inCompose({ otherMounts: [{ inside: "/inner", isLostAt: "stop" }] }), "the container stops or restarts"],
  [
    "an emptyDir",
    pod("a-0", { command, otherMounts: [{ inside: "/inner", isLostAt: "removal" }] }),
    "the pod is deleted or evicted",
  ],
])("doctor warns of data in %s", async (_, found, end) => {
  expect(await findingOf(found)).toMatchObject({ impact: "risk", what: `a loses its data when ${end}` });
});

test.each([
  ["a volume", inCompose({ volumes: ["/inner"] })],
  [
    "a volume that no helper can share",
    inCompose({ otherMounts: [{ inside: "/inner/data" }, { inside: "/", isLostAt: "stop" }] }),
  ],
  ["a directory that is not known", inCompose({ command: ["/start.sh"] })],
])("it does not warn of data in %s", async (_, found) => {
  expect(await findingOf(found)).toBeUndefined();
});

test("it says not to replace the container that has the only copy", async () => {
  expect((await diagnosisOf(inCompose())).cautions).toMatchObject([
    { doNot: "remove or replace the container of a before the data is saved" },
  ]);
});

async function commandsFor(found: FoundContainer, ...remedies: Remedy[]): Promise<string[]> {
  const { commands } = instructionsFor(remedies, siteOfCluster(await connect(found)));
  return commands.map((words) => words.join(" ").replace(" -p shop -f /srv/shop/compose.yaml", ""));
}

test("a change of settings under Compose copies the data and the WAL before the container is replaced", async () => {
  const found = inCompose({ command: [...command, "--wal-dir=/inner/log"] });
  expect(await commandsFor(found, { kind: "set-flags", members: ["a"], flags: { "max-wals": "9" } })).toEqual([
    "docker compose stop etcd",
    "mkdir /srv/shop/kv-saved",
    "docker cp kv:/inner/data/. /srv/shop/kv-saved",
    "chown -R 1001 /srv/shop/kv-saved",
    "mkdir /srv/shop/kv-saved-wal",
    "docker cp kv:/inner/log/. /srv/shop/kv-saved-wal",
    "chown -R 1001 /srv/shop/kv-saved-wal",
    "docker compose up --detach --no-deps etcd",
    "docker compose up --detach --no-deps etcd",
  ]);
});

test("the copy of one of Bitnami's members loses the file on which its scripts fail", async () => {
  const environment = { ETCD_NAME: "a", ETCD_INITIAL_CLUSTER: "a=http://a:2380,b=http://b:2380" };
  const found = inCompose({ image: "bitnami/etcd:3.5", command: ["/opt/bitnami/scripts/etcd/run.sh"], environment });
  expect(await commandsFor(found, { kind: "add-volume", members: ["a"] })).toContain(
    "rm -f /srv/shop/kv-saved/member_id",
  );
});

test("a restore is advised after the steps to a volume", async () => {
  const commands = await commandsFor(inCompose(), { kind: "restore" });
  expect(commands.slice(-3)).toEqual([
    "chown -R 1001 /srv/shop/kv-saved",
    "docker compose up --detach --no-deps etcd",
    "quorate restore --container kv",
  ]);
});

test("a start under Compose keeps the container", async () => {
  expect(await commandsFor(inCompose(), { kind: "start", members: ["a"] })).toEqual([
    "docker compose up --detach --no-deps --no-recreate etcd",
  ]);
});

test.each([
  [
    "a container that is removed at its stop",
    inCompose({ otherMounts: [{ inside: "/", isLostAt: "stop" }] }),
    "change-settings",
  ],
  ["a pod", pod("a-0", { command, otherMounts: [{ inside: "/", isLostAt: "stop" }] }), "restart"],
] as const)("the first command for %s is a backup", async (_, found, kind) => {
  const [first] = await commandsFor(found, { kind, members: ["a"], change: "raise the quota" });
  expect(first).toMatch(/^quorate backup /);
});
