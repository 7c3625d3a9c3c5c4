/** Compose calls every project `docker` whose file lies in a directory of that name. */
import { mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { Engine } from "../../src/adapters/host/places/container/engine/engine.ts";
import { recordProject } from "../../src/adapters/records/project-records.ts";
import { digestOf } from "../../src/base/files/digest.ts";
import { clusterFolder } from "../../src/base/files/user-state-folder.ts";
import { readCatalogue } from "../../src/data/backup/catalogue.ts";
import { chooseBackup } from "../../src/data/backup/choose.ts";
import { noteLastTaken } from "../../src/data/backup/last-taken.ts";
import { clustersOf } from "../../src/jobs/connect/workload/clusters.ts";
import { connectionOf } from "../../src/jobs/connect/workload/connection.ts";
import { readStart } from "../../src/jobs/connect/workload/read-start.ts";
import { putBackup, storeWith } from "../backup/stores.ts";
import { testFolder } from "../pki/test-folder.ts";
import { container, memberFlags } from "./found.ts";

/** As every release has named it. */
const plainKey = `docker-${digestOf("host docker").slice(0, 8)}`;

function machine() {
  const root = testFolder();
  const env = { HOME: root, PATH: process.env["PATH"] };
  const engine = new Engine({ program: "docker" }, env);
  const fileOf = (product: string): string => join(root, product, "docker", "compose.yaml");
  const startOf = (product: string, service: string) => {
    const project = { name: "docker", directory: dirname(fileOf(product)), files: [fileOf(product)], envFiles: [] };
    const name = `docker-${service}-1`;
    const place = { kind: "engine", engine: engine.access, container: name, service, project } as const;
    const command = memberFlags(service, [service]);
    return readStart(
      container(name, { place, group: "docker", command, hasFileOnMachine: (path) => engine.hasFile(path) }),
    );
  };
  /** @param beside another product that runs at the same time */
  async function find(product: string, service = "etcd", beside?: string) {
    const starts = [await startOf(product, service), ...(beside === undefined ? [] : [await startOf(beside, "store")])];
    return connectionOf(clustersOf(starts)[0]!, {}, env);
  }
  return {
    install(...products: string[]): void {
      for (const product of products) {
        mkdirSync(dirname(fileOf(product)), { recursive: true });
        writeFileSync(fileOf(product), "services: {}\n");
      }
    },
    move: (from: string, to: string) => renameSync(join(root, from), join(root, to)),
    remove: (product: string) => rmSync(join(root, product), { recursive: true }),
    /** As 0.4.0 has left it: a note of the backup, and no record of the project. */
    async noteBackup(member: string, voters: number): Promise<void> {
      const { store } = await storeWith();
      await putBackup(store, 1);
      const backup = chooseBackup(await readCatalogue(store), "latest");
      const manifest = { ...backup.manifest, member, compared: { members: voters, voters } };
      const records = join(clusterFolder(env, plainKey), "backup-notes");
      await noteLastTaken({ ...store, records, keyWords: [] }, { ...backup, manifest });
    },
    keyOf: async (...found: Parameters<typeof find>) => (await find(...found)).workload.key,
    async backUp(product: string): Promise<string> {
      const { records, workload } = await find(product);
      await recordProject(records!, workload.project!);
      return workload.key;
    },
  };
}

test("the first project keeps the records of earlier releases, and a second product gets its own", async () => {
  const { install, backUp, keyOf } = machine();
  install("shop", "blog");
  expect(await backUp("shop")).toBe(plainKey);
  const ofBlog = await keyOf("blog");
  expect(ofBlog).not.toBe(plainKey);
  expect([await backUp("blog"), await keyOf("shop"), await keyOf("blog")]).toEqual([ofBlog, plainKey, ofBlog]);
});

test("a project that has moved keeps its records, and a new one at its old place does not get them", async () => {
  const { install, backUp, keyOf, move } = machine();
  install("shop", "blog");
  await backUp("shop");
  const ofBlog = await backUp("blog");
  move("blog", "news");
  expect([await keyOf("news"), await backUp("news")]).toEqual([ofBlog, ofBlog]);
  install("blog");
  expect([plainKey, ofBlog]).not.toContain(await keyOf("blog"));
});

test("a product with other services does not inherit the records of one that was removed", async () => {
  const { install, backUp, keyOf, remove } = machine();
  install("shop", "blog");
  await backUp("shop");
  remove("shop");
  expect(await keyOf("blog", "store")).not.toBe(plainKey);
});

test("nothing counts as moved where Compose's files are not on the machine", async () => {
  const { backUp, keyOf } = machine();
  await backUp("shop");
  expect(await keyOf("blog")).not.toBe(plainKey);
});

test("a project keeps its records when a namesake starts beside it, and when its service is renamed", async () => {
  const { install, backUp, keyOf } = machine();
  install("shop", "blog");
  await backUp("shop");
  expect([await keyOf("shop", "etcd", "blog"), await keyOf("shop", "renamed")]).toEqual([plainKey, plainKey]);
});

test.each([
  ["etcd", 1, true],
  ["store", 1, false],
  ["store", 3, true],
])(
  "records of 0.4.0 with a backup from %s, of %i voters, are those of the member etcd: %s",
  async (member, voters, isOwn) => {
    const { install, noteBackup, keyOf } = machine();
    install("blog");
    await noteBackup(member, voters);
    expect((await keyOf("blog")) === plainKey).toBe(isOwn);
  },
);

test("a service of Swarm keeps its key, or the newest of those that its tasks had in 0.4.0", async () => {
  const env = { HOME: testFolder() };
  const taskName = (service: string, letter: string): string => `${service}.1.${letter.repeat(25)}`;
  const keyNamed = (name: string, host = "host"): string => `${name}-${digestOf(`${host} ${name}`).slice(0, 8)}`;
  async function keyWith(letter: string): Promise<string> {
    const task = { service: "kv_a", slot: 1, container: taskName("kv_a", letter), volumes: [] };
    const place = { kind: "engine", engine: { program: "docker" }, container: "kv_a", task } as const;
    const start = await readStart(container("kv_a", { place, group: "kv", command: memberFlags("a", ["a"]) }));
    return (await connectionOf(clustersOf([start])[0]!, {}, env)).workload.key;
  }
  const { store } = await storeWith();
  await putBackup(store, 1);
  const backup = chooseBackup(await readCatalogue(store), "latest");
  async function note(cluster: string, day: number): Promise<string> {
    const records = join(clusterFolder(env, cluster), "backup-notes");
    const manifest = { ...backup.manifest, cluster, takenAt: `2026-03-0${day}T00:00:00.000Z` };
    await noteLastTaken({ ...store, records, keyWords: [] }, { ...backup, manifest });
    return cluster;
  }
  await note(keyNamed(taskName("kv_b", "p")), 8);
  await note(keyNamed(taskName("kv_a", "q"), "other"), 9);
  expect([await keyWith("x"), await keyWith("y")]).toEqual([keyNamed("kv"), keyNamed("kv")]);
  const newest = await note(keyNamed(taskName("kv_a", "r")), 2);
  await note(keyNamed(taskName("kv_a", "s")), 1);
  expect([await keyWith("x"), await keyWith("y")]).toEqual([newest, newest]);
});
