/**
 * Plans of restores for states that are slow to reach with a real control plane.
 * @module-tag slow
 */
import { expect, test } from "vitest";
import { KeyValue } from "../../src/adapters/etcd/proto/kv.ts";
import type { KeySet } from "../../src/data/keys/key-set.ts";
import { decodeObject } from "../../src/data/kubernetes/decode/decode-object.ts";
import { editedValue, type Edit } from "../../src/data/kubernetes/decode/edit-value.ts";
import { listAt, textAt, valueAt } from "../../src/data/kubernetes/json.ts";
import { planNamespace, type NamespaceChoice } from "../../src/data/kubernetes/restore/plan-namespace.ts";
import { addressNumber, addressText, freeIn, rangeOf } from "../../src/data/kubernetes/restore/ranges.ts";
import { quorate } from "../cli/memory-terminal.ts";
import { stored } from "./captured.ts";
import { manifest, type Manifest } from "./manifests.ts";

type Values = ReadonlyMap<string, Uint8Array>;

function keysOf(values: Values): KeySet {
  const kvOf = (key: string): KeyValue => KeyValue.create({ key: Buffer.from(key), value: values.get(key)! });
  return {
    source: "a map",
    revision: 1n,
    async *list(prefix) {
      for (const key of [...values.keys()].sort()) if (key.startsWith(String(prefix))) yield kvOf(key);
    },
    get: async (key) => (values.has(String(key)) ? kvOf(String(key)) : undefined),
    ttlOf: async () => 0n,
  };
}

const only = (values: Values, isKept: (key: string) => boolean): Values =>
  new Map([...values].filter(([key]) => isKept(key)));
const jsonValue = (object: object): Buffer => Buffer.from(JSON.stringify(object));
const plus = (values: Values, more: Record<string, object>): Values =>
  new Map([...values, ...Object.entries(more).map(([key, one]) => [`/registry/${key}`, jsonValue(one)] as const)]);
const edited = (values: Values, key: string, ...edits: Edit[]): Values =>
  new Map(values).set(`/registry/${key}`, editedValue(values.get(`/registry/${key}`)!, edits));

const shop = only(stored, (key) => !key.includes("/vaults/"));
const emptied = plus(
  only(stored, (key) => !/\/shop(\/|$)|\/10\.96\.0\.5/.test(key)),
  { "namespaces/default": manifest("v1 Namespace", "default") },
);

async function plan(source: Values, living: Values, choice: Partial<NamespaceChoice> = {}) {
  const now = Date.parse("2030-01-01");
  const planned = await planNamespace(keysOf(source), keysOf(living), { namespace: "shop", ...choice }, now);
  const written = new Map(planned.waves.flat(2).map(({ kv }) => [Buffer.from(kv.key).toString(), kv.value]));
  const find = (part: string): string => [...written.keys()].find((key) => key.includes(part)) ?? "";
  return {
    written,
    groups: planned.waves.flat().map((group) => group.map(({ kv }) => String(kv.key))),
    shortfalls: planned.shortfalls,
    objects: planned.report.objects,
    object: (part: string) => decodeObject(written.get(find(part)) ?? Buffer.of()).object,
    row: (part: string) => planned.report.objects.find(({ key }) => key.includes(part)),
    waveOf: (part: string) =>
      planned.waves.findIndex((wave) => wave.flat().some(({ kv }) => String(kv.key).includes(part))),
  };
}

function expectOwnersPresent(values: Values): void {
  const objects = [...values.values()].map((value) => decodeObject(value).object);
  const uids = objects.map((object) => textAt(object, "metadata", "uid"));
  const owners = objects.flatMap((one) => listAt(one, "metadata", "ownerReferences").map((ref) => textAt(ref, "uid")));
  expect(owners.length).toBeGreaterThanOrEqual(6);
  expect(owners.filter((uid) => !uids.includes(uid))).toEqual([]);
}

test("owners get new UIDs, which their dependents and a Job's selector have too; all else keeps its bytes", async () => {
  const { written, object, objects } = await plan(shop, emptied);
  const renewed = objects.filter(({ changedFields }) => changedFields.includes("metadata.uid"));
  expect(renewed.map(({ resource }) => resource)).toEqual(["deployments", "jobs", "replicasets", "statefulsets"]);
  const label = "batch.kubernetes.io/controller-uid";
  const uid = textAt(object("/jobs/"), "metadata", "uid");
  expect(valueAt(object("/jobs/"), "spec", "selector", "matchLabels", label)).toBe(uid);
  expect(valueAt(object("/pods/shop/migrate"), "metadata", "labels", label)).toBe(uid);
  for (const { key, changedFields } of objects.filter(({ action }) => action === "restore"))
    expect(Buffer.compare(written.get(key)!, shop.get(key)!) !== 0, key).toBe(changedFields.length > 0);
});

test("after a run that ended behind any key, a second run writes the rest, with the right owners", async () => {
  const { written } = await plan(shop, emptied);
  for (let done = 0; done <= written.size; done += 1) {
    const half = new Map([...emptied, ...[...written].slice(0, done)]);
    const rest = (await plan(shop, half)).written;
    expect([...rest.keys()].sort()).toEqual([...written.keys()].slice(done).sort());
    expectOwnersPresent(new Map([...half, ...rest]));
  }
});

test("after a run that ended with any one key of a group, a second run writes the rest, with the right owners", async () => {
  const { written, groups } = await plan(shop, emptied);
  for (const [index, group] of groups.entries())
    for (const last of group) {
      const done = [...groups.slice(0, index).flat(), last];
      const half = new Map([...emptied, ...[...written].filter(([key]) => done.includes(key))]);
      const rest = (await plan(shop, half)).written;
      expect([...done, ...rest.keys()].sort()).toEqual([...written.keys()].sort());
      expectOwnersPresent(new Map([...half, ...rest]));
    }
});

test("where UIDs stay, pods wait for their ReplicaSet, encrypted objects for owners, and the Namespace for all", async () => {
  const { waveOf, objects } = await plan(stored, emptied, { acceptKeys: ["aescbc:first"], catchUp: true });
  const parts = ["/deployments/", "/replicasets/", "/pods/shop/web", "/vaults/", "/namespaces/"];
  expect(parts.map(waveOf)).toEqual([0, 0, 1, 1, 2]);
  expect(objects.flatMap(({ changedFields }) => changedFields)).toEqual([]);
});

const withUid = (one: Manifest, uid: string): Manifest => ({ ...one, metadata: { ...one.metadata, uid } });

test("a Namespace that owns objects is written before them", async () => {
  const owner = decodeObject(shop.get("/registry/namespaces/shop")!).object as unknown as Manifest;
  const source = plus(shop, { "configmaps/shop/a": manifest("v1 ConfigMap", "shop/a", {}, owner) });
  const keys = [...(await plan(source, emptied)).written.keys()].filter((key) => key.includes("shop"));
  expect(keys[0]).toBe("/registry/namespaces/shop");
});

test("an object follows its owner's successor, outlives an owner outside, and goes with one inside", async () => {
  const tenant = withUid(manifest("example.com/v1 Tenant", "sales"), "old");
  const source = plus(
    edited(shop, "deployments/shop/web", { path: ["metadata", "deletionTimestamp", "seconds"], value: 9 }),
    {
      "example.com/tenants/sales": tenant,
      "configmaps/shop/a": manifest("v1 ConfigMap", "shop/a", {}, tenant),
    },
  );
  const without = await plan(source, emptied);
  expect(listAt(without.object("configmaps/shop/a"), "metadata", "ownerReferences")).toEqual([]);
  expect(without.row("configmaps/shop/a")).toMatchObject({ notes: ["without its owner Tenant sales, which is gone"] });
  expect(without.row("/deployments/")?.notes).toEqual(["it was being deleted, since 1970-01-01T00:00:09Z"]);
  expect(without.row("/pods/shop/web")?.action).toBe("leave-out");
  const { object } = await plan(source, plus(emptied, { "example.com/tenants/sales": withUid(tenant, "new") }));
  expect(valueAt(object("configmaps/shop/a"), "metadata", "ownerReferences", 0, "uid")).toBe("new");
});

test("a pod that ran loses its address, and one of a node that is gone is left to its controller", async () => {
  const source = edited(
    shop,
    "pods/shop/db-0",
    { path: ["spec", "nodeName"], value: "a" },
    { path: ["status", "phase"], value: "Running" },
    { path: ["status", "podIP"], value: "10.1.0.7" },
  );
  const { object } = await plan(source, plus(emptied, { "minions/a": manifest("v1 Node", "a") }));
  expect(valueAt(object("/pods/shop/db-0"), "status")).toEqual({ phase: "Pending", qosClass: "BestEffort" });
  expect((await plan(source, emptied)).row("/pods/shop/db-0")?.notes).toEqual(["its node a is gone"]);
});

test("a claim whose volume is gone is a shortfall with both choices, also in a second run", async () => {
  const living = only(emptied, (key) => !key.includes("/persistentvolumes/"));
  const { row, shortfalls, written } = await plan(shop, living);
  expect(row("/persistentvolumeclaims/")?.notes).toEqual(["its volume disk is gone, and etcd has none of its data"]);
  expect(shortfalls).toHaveLength(1);
  expect(shortfalls[0]?.next).toMatch(/keys get \/registry\/persistentvolumes\/disk .*kubectl -n shop delete pvc data/);
  expect((await plan(shop, new Map([...living, ...written]))).shortfalls).toEqual(shortfalls);
  expect((await plan(shop, emptied)).shortfalls).toEqual([]);
});

test.each([
  [{ origin: { file: "my snapshot.db" } }, " --snapshot 'my snapshot.db'"],
  [{ origin: { backup: "nightly" } }, " --from nightly"],
  [{}, ""],
])("the advice for a lost volume reads it where the restore did: %j", async (from, flags) => {
  const living = keysOf(only(emptied, (key) => !key.includes("/persistentvolumes/")));
  const source = { ...keysOf(shop), ...from, revision: 77n };
  const { shortfalls } = await planNamespace(source, living, { namespace: "shop" }, Date.parse("2030-01-01"));
  expect(shortfalls[0]?.next).toContain(`/persistentvolumes/disk -o yaml --revision 77${flags}\``);
});

test("an object that cannot be decoded is a shortfall", async () => {
  const { shortfalls } = await plan(new Map(shop).set("/registry/configmaps/shop/odd", Buffer.from("?")), emptied);
  expect(shortfalls.map(({ message }) => message)).toEqual([
    "configmaps/odd is not restored: not decoded: it is neither protobuf nor JSON",
  ]);
});

test("a CronJob repeats neither a later run nor an unfinished one, unless it is to catch up", async () => {
  const owner = { apiVersion: "batch/v1", kind: "CronJob", name: "report", uid: "u", controller: true };
  const job = manifest("batch/v1 Job", "shop/report-1");
  const source = plus(shop, {
    "cronjobs/shop/report": withUid(manifest("batch/v1 CronJob", "shop/report"), "u"),
    "jobs/shop/report-1": { ...job, metadata: { ...job.metadata, ownerReferences: [owner] } },
  });
  const careful = await plan(source, emptied);
  expect(valueAt(careful.object("/cronjobs/"), "status", "lastScheduleTime")).toBe("2030-01-01T00:00:00Z");
  expect(careful.row("/report-1")?.action).toBe("leave-out");
  const asked = await plan(source, emptied, { catchUp: true });
  expect(valueAt(asked.object("/cronjobs/"), "status")).toBeUndefined();
  expect(asked.row("/report-1")?.action).toBe("restore");
});

test("a token follows its account, and is a shortfall when the account was created again", async () => {
  const account = withUid(manifest("v1 ServiceAccount", "shop/robot"), "old");
  const annotations = { "kubernetes.io/service-account.name": "robot", "kubernetes.io/service-account.uid": "old" };
  const metadata = { name: "token", namespace: "shop", annotations };
  const source = plus(shop, {
    "serviceaccounts/shop/robot": account,
    "secrets/shop/token": { apiVersion: "v1", kind: "Secret", type: "kubernetes.io/service-account-token", metadata },
  });
  const { groups } = await plan(source, emptied);
  const groupOf = (key: string): number => groups.findIndex((group) => group.includes(`/registry/${key}`));
  expect(groupOf("secrets/shop/token")).toBe(groupOf("serviceaccounts/shop/robot") + 1);
  const { shortfalls } = await plan(source, plus(emptied, { "serviceaccounts/shop/robot": withUid(account, "new") }));
  expect(shortfalls).toMatchObject([{ message: expect.stringContaining("robot was created again") }]);
});

test("a pod that claims devices is scheduled again", async () => {
  const spec = { nodeName: "a", resourceClaims: [{ name: "gpu", resourceClaimName: "gpu" }] };
  const source = plus(shop, { "pods/shop/train": manifest("v1 Pod", "shop/train", { spec }) });
  const { object } = await plan(source, plus(emptied, { "minions/a": manifest("v1 Node", "a") }));
  expect(valueAt(object("/pods/shop/train"), "spec")).toEqual({ resourceClaims: spec.resourceClaims });
});

test.each([
  ["aescbc:v1:aescbckey", "aescbc:v1:aescbckey", "other", "may be of another cluster", "aescbc:aescbckey"],
  ["kms:v1:vault", "kms:v2:vault", "own", "unlike any in the cluster", "kms:vault"],
])("Secrets under %s need --accept-key beside %s in the %s cluster", async (ofSource, ofCluster, uid, why, key) => {
  const cluster = (values: Values, id: string, place: string, label: string): Values =>
    new Map(plus(values, { "namespaces/kube-system": withUid(manifest("v1 Namespace", "kube-system"), id) })).set(
      `/registry/secrets/${place}`,
      Buffer.from(`k8s:enc:${label}:${place}`),
    );
  const source = cluster(shop, "own", "shop/login", ofSource);
  const living = cluster(emptied, uid, "a/b", ofCluster);
  await expect(plan(source, living)).rejects.toThrow(why);
  expect((await plan(source, living, { acceptKeys: [key] })).row("/secrets/")?.action).toBe("restore");
  expect((await plan(source, cluster(emptied, "own", "a/b", ofSource))).row("/secrets/")?.action).toBe("restore");
});

test("a missing definition is written in a wave before its objects", async () => {
  const { waveOf } = await plan(
    shop,
    only(emptied, (key) => !key.includes("/customresourcedefinitions/")),
  );
  expect(["definitions/widgets", "definitions/vaults", "/widgets/shop"].map(waveOf)).toEqual([0, -1, 1]);
});

test("a custom resource of a version that its definition has dropped is left out", async () => {
  const key = "apiextensions.k8s.io/customresourcedefinitions/widgets.example.com";
  const { row } = await plan(shop, edited(emptied, key, { path: ["spec", "versions", 0, "name"], value: "v2" }));
  expect(row("/widgets/")).toMatchObject({ action: "leave-out", notes: ["its definition no longer has v1"] });
});

test("before IPAddress objects, addresses are marked in the bitmap", async () => {
  const older = plus(
    only(emptied, (key) => !/ipaddresses|servicecidrs/.test(key)),
    {
      "ranges/serviceips": { apiVersion: "v1", kind: "RangeAllocation", range: "10.96.0.0/16", data: "AQ==" },
    },
  );
  const { object, waveOf } = await plan(shop, older);
  expect(Buffer.from(textAt(object("ranges/serviceips"), "data"), "base64").toString("hex")).toBe("06000000000001");
  expect(waveOf("/ipaddresses/")).toBe(-1);
});

test("addresses of IPv6 are given out in their shortest form", () => {
  const free = freeIn([rangeOf("fd00:10:96::/112")!], (one) => one === addressNumber("fd00:10:96:0:0:0:0:ffff"));
  expect(addressText(free!)).toBe("fd00:10:96::fffe");
});

test("plain Secrets are refused where all others are encrypted", async () => {
  const living = new Map(emptied).set("/registry/secrets/a/b", stored.get("/registry/example.com/vaults/shop/keys")!);
  await expect(plan(shop, living)).rejects.toThrow("secrets of the namespace are not encrypted");
  expect((await plan(shop, living, { acceptKeys: ["identity"] })).row("/secrets/")?.action).toBe("restore");
});

test("a source without the namespace, and a cluster without Kubernetes, are refused", async () => {
  await expect(plan(emptied, emptied)).rejects.toMatchObject({ code: "E_NO_KEY" });
  await expect(plan(shop, new Map())).rejects.toThrow("no Kubernetes uses it");
});

test.each(["--keep-uids", "--catch-up", "--etcd-prefix /a", "-n shop --undo", "-n shop --prefix /a", "-n Shop"])(
  "`restore %s` replaces no cluster",
  async (flags) => {
    expect(await quorate(`restore --yes ${flags}`.split(" "))).toMatchObject({
      code: 1,
      err: expect.stringContaining("E_USAGE"),
    });
  },
);

test.each<[Partial<KeySet>, string]>([
  [{}, "--revision 1`"],
  [{ origin: { backup: "0007" } }, "--revision 1 --from 0007`"],
  [{ origin: { file: "db", skipHashCheck: true } }, "--revision 1 --snapshot db --skip-hash-check`"],
  [{ locate: async () => ({ origin: { file: "saved.db" }, revision: 9n }) }, "--revision 9 --snapshot saved.db`"],
])("the advice for an object that is left out names its key and its source: %#", async (source, flags) => {
  const key = "/registry/configmaps/shop/broken";
  const keys = { ...keysOf(new Map(shop).set(key, Buffer.from("no object"))), ...source };
  const { shortfalls } = await planNamespace(keys, keysOf(emptied), { namespace: "shop" }, 0);
  expect(shortfalls).toMatchObject([{ next: expect.stringContaining(`quorate keys get ${key} ${flags}`) }]);
});
