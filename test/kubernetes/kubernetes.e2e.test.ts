/**
 * Objects and restores of namespaces, judged by a real API server, its controllers and kubectl.
 * @module-tag control-plane
 */
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { decodeObject } from "../../src/data/kubernetes/decode/decode-object.ts";
import { parseJson, stringifyJson, textAt } from "../../src/data/kubernetes/json.ts";
import { listObjects } from "../../src/data/kubernetes/list-objects.ts";
import { openSnapshot } from "../../src/jobs/open-snapshot.ts";
import { quorate, type Said } from "../cli/memory-terminal.ts";
import { demandDescribed } from "../cli/output.ts";
import { needClients } from "../recovery/real-clients.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { eventually, startControlPlane, type ControlPlane } from "./control-plane.ts";
import { deployment, manifest, namespace, service, type Manifest } from "./manifests.ts";

needClients();
let plane: ControlPlane;

async function run(line: string, code = 0): Promise<Said> {
  const env = { XDG_STATE_HOME: plane.folder, HOME: plane.folder, PATH: etcdFolder(plane.etcd.version) };
  const said = await quorate(line.split(" "), { cwd: plane.folder, env, width: 10_000 });
  expect(said.code, said.out.slice(-1_000) + said.err).toBe(code);
  if (line.includes("--json")) demandDescribed(line.split(" "), said.out);
  return said;
}

const linesOf = ({ out }: Said) =>
  out
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));

const list = (items: readonly Manifest[]): string => JSON.stringify({ apiVersion: "v1", kind: "List", items });
const create = (...items: Manifest[]): Promise<string> =>
  plane.kubectl("create --validate=false -o json -f -", list(items));
const createOne = async (item: Manifest): Promise<Manifest> => JSON.parse(await create(item));
const get = async (path: string) => JSON.parse((await plane.send(path)).body);

/** The revision of each key, as etcdctl lists them. */
async function revisionsOf(wanted: RegExp): Promise<Record<string, number>> {
  const { stdout } = await plane.etcd.etcdctl("get", "/registry/", "--prefix", "--keys-only", "-w", "json");
  const entries = (JSON.parse(stdout).kvs as { key: string; mod_revision: number }[]).map(
    ({ key, mod_revision }) => [Buffer.from(key, "base64").toString(), mod_revision] as const,
  );
  return Object.fromEntries(entries.filter(([key]) => wanted.test(key) && !/\/events\/|\/endpointslices\//.test(key)));
}

const keysIn = async (name: string): Promise<string[]> => Object.keys(await revisionsOf(new RegExp(`/${name}(/|$)`)));
const podsIn = async (name: string): Promise<number> => (await get(`/api/v1/namespaces/${name}/pods`)).items.length;

beforeAll(async () => {
  plane = await startControlPlane(["vaults.example.com"]);
  await plane.kubectl(`create --validate=false -f ${join(import.meta.dirname, "definitions.yaml")}`);
  await plane.kubectl("wait --for=condition=Established --timeout=2m crd --all");
  plane.startControllers();
  await plane.kubectl(`apply -f ${join(import.meta.dirname, "shop.yaml")}`);
  await create(namespace("safe"), namespace("partial"), namespace("other"), deployment("other/web"));
  const tenant = await createOne(manifest("example.com/v1 Tenant", "sales"));
  const widget = await createOne(manifest("example.com/v1 Widget", "shop/operator"));
  const safe = await createOne(manifest("example.com/v1 Widget", "safe/operator"));
  const held = manifest("v1 ConfigMap", "shop/leaving");
  await create(
    ...Array.from({ length: 10 }, (_, index) => deployment(`shop/app-${index}`, index < 3 ? widget : undefined)),
    ...Array.from({ length: 4 }, (_, index) => deployment(`safe/app-${index}`, safe)),
    manifest("v1 Secret", "shop/generated", {}, widget),
    manifest("v1 ConfigMap", "shop/of-tenant", {}, tenant),
    manifest("example.com/v1 Vault", "safe/keys", { spec: { password: "correct-horse" } }, safe),
    deployment("partial/web"),
    manifest("v1 ConfigMap", "partial/settings", { data: { state: "old" } }),
    { ...held, metadata: Object.assign({ finalizers: ["example.com/hold"] }, held.metadata) },
  );
  await plane.kubectl("-n shop delete configmap leaving --wait=false");
  await eventually(
    async () => (await Promise.all(["shop", "safe", "partial", "other"].map(podsIn))).join() === "14,4,1,1",
  );
  // The phase of an unbound claim is a default, which the server adds while it reads.
  await eventually(
    async () => (await get("/api/v1/namespaces/shop/persistentvolumeclaims/data")).status.phase === "Bound",
  );
  expect((await plane.etcd.etcdctl("snapshot", "save", join(plane.folder, "a.db"))).code).toBe(0);
}, 600_000);
afterAll(() => plane?.remove());

test("each stored object is decoded to the JSON that the API server serves", async () => {
  const kinds = new Set<string>();
  await openSnapshot(join(plane.folder, "a.db")).readKeys({}, async (keys) => {
    for await (const { object: place, value, modRevision } of listObjects(keys)) {
      const { object, problem, encryption } = decodeObject(value);
      if (encryption !== undefined) continue;
      expect(problem).toBeUndefined();
      const apiVersion = textAt(object, "apiVersion");
      const inside = place.namespace === undefined ? "" : `/namespaces/${place.namespace}`;
      const path = `/${apiVersion === "v1" ? "api" : "apis"}/${apiVersion}${inside}/${place.resource.split(".")[0]}`;
      const { status, body } = await plane.send(`${path}/${place.name}`);
      expect(status, `${path}/${place.name}`).toBe(200);
      const served = body.replace(new RegExp(`"resourceVersion":"${modRevision}",`), "");
      // A controller has changed it since the snapshot.
      if (served === body) continue;
      expect(object, stringifyJson({ ...place, namespace: inside })).toEqual(parseJson(served));
      kinds.add(textAt(object, "kind"));
    }
  });
  expect(kinds.size, [...kinds].join()).toBeGreaterThanOrEqual(28);
}, 300_000);

test("kubectl applies the YAML, and refuses that of a masked Secret", async () => {
  const cat = async (key: string, flags = ""): Promise<string> =>
    (await run(`keys get ${key} --snapshot a.db -o yaml${flags}`)).out;
  const keys = (await keysIn("shop")).filter((key) => !/app-|leaving/.test(key));
  const documents = [await cat("/registry/apiextensions.k8s.io/customresourcedefinitions/tenants.example.com")];
  for (const key of keys) documents.push(await cat(key, " --show-secrets"));
  const applied = await plane.kubectl("apply --dry-run=server -f -", documents.join("---\n"));
  expect(applied.trim().split("\n")).toHaveLength(documents.length);

  const settings = await cat("/registry/configmaps/shop/settings");
  await plane.kubectl("apply -f -", settings.replace("namespace: shop", "namespace: other"));
  const dataIn = async (name: string) => (await get(`/api/v1/namespaces/${name}/configmaps/settings`)).data;
  expect(await dataIn("other")).toEqual(await dataIn("shop"));
  await expect(plane.kubectl("apply -f -", await cat("/registry/secrets/shop/login"))).rejects.toThrow("base64");
}, 300_000);

describe("after deletions", () => {
  const before: Record<string, string[]> = {};
  let time: string;
  let vault: string;
  let untouched: Record<string, number>;
  let safeUid: string;
  const others = /\/(other|default|kube-public)\/|\/namespaces\/(?!shop|safe)/;
  const widgets = "/apis/example.com/v1/namespaces/safe/widgets/operator";

  beforeAll(async () => {
    vault = `${plane.connection} --vault vault`;
    await run(`backup --no-verify ${vault}`);
    await create(manifest("v1 ConfigMap", "shop/after-backup"));
    await run(`archive --once ${vault}`);
    time = new Date().toISOString();
    for (const name of ["shop", "safe"]) before[name] = (await keysIn(name)).filter((key) => !key.endsWith("/leaving"));
    safeUid = (await get(widgets)).metadata.uid;
    await plane.kubectl('-n partial patch configmap settings -p {"data":{"state":"new"}}');
    await plane.kubectl("-n partial delete deployment web");
    // Owners that go before their dependents are what the garbage collector remembers.
    await plane.kubectl("delete widgets --all-namespaces --all");
    await eventually(async () => (await podsIn("safe")) + (await podsIn("partial")) === 0);
    await plane.kubectl("delete --wait=false namespace/shop namespace/safe tenant/sales");
  }, 300_000);

  test("a namespace that is still being deleted is refused", async () => {
    const { err } = await run(`restore -n shop --snapshot a.db --yes ${plane.connection}`, 1);
    expect(err).toContain("shop is still being deleted");
    await plane.kubectl('-n shop patch configmap leaving -p {"metadata":{"finalizers":null}}');
    await eventually(async () => (await keysIn("shop")).length + (await keysIn("safe")).length === 0);
    await plane.kubectl("delete crd widgets.example.com");
    await create(service("other/thief", "10.96.0.50", 30050));
    await run(`archive --once ${vault}`);
  }, 300_000);

  test("the history tells when it was deleted", async () => {
    const history = linesOf(await run(`keys history /registry/namespaces/shop --json ${vault}`));
    expect([history[0].change, history.at(-2).change]).toEqual(["created", "deleted"]);
    expect(history[1].fields).toContainEqual({ path: "status.phase", before: "Active", after: "Terminating" });
    expect(history[1].seenAt > time).toBe(true);
    const line = `restore -n shop --vault vault --revision ${history[1].revision} --yes ${plane.connection}`;
    expect((await run(line, 1)).err).toContain("may lack objects");
  }, 120_000);

  test("the objects come back, and are still there a minute later", async () => {
    untouched = await revisionsOf(others);
    const shop = `restore --namespace shop --vault vault --time ${time} ${plane.connection}`;
    expect((await run(`${shop} --dry-run`)).out).toContain("10.96.0.50 belongs to other/thief now");
    expect(await keysIn("shop")).toEqual([]);
    const planned = linesOf(await run(`${shop} --yes --json`));
    expect(planned).toContainEqual(expect.objectContaining({ name: "leaving", action: "leave-out" }));

    const safe = `restore -n safe --snapshot a.db --yes ${plane.connection}`;
    expect((await run(safe, 1)).err).toContain("--accept-key aescbc:first");
    await run(`${safe} --accept-key aescbc:first`);
    await run(`restore -n partial --snapshot a.db --yes ${plane.connection}`);

    await sleep(60_000);
    expect({ shop: await keysIn("shop"), safe: await keysIn("safe") }).toEqual(before);
    expect(await revisionsOf(others)).toEqual(untouched);
    expect((await run(`${shop} --yes`)).out).toContain("Nothing to do");
  }, 400_000);

  test("encrypted objects can be read, and their owners have their UIDs", async () => {
    expect((await get("/apis/example.com/v1/namespaces/safe/vaults/keys")).spec.password).toBe("correct-horse");
    expect((await get(widgets)).metadata.uid).toBe(safeUid);
  });

  test("in a namespace that was there, only the missing Deployment is written", async () => {
    expect((await get("/api/v1/namespaces/partial/configmaps/settings")).data.state).toBe("new");
    expect(await podsIn("partial")).toBe(1);
  });

  test("Services have what nobody else has, and nobody else gets it", async () => {
    const specOf = async (name: string) => (await get(`/api/v1/namespaces/shop/services/${name}`)).spec;
    expect(await specOf("admin")).toMatchObject({ clusterIP: "10.96.0.51", ports: [{ nodePort: 30051 }] });
    const web = await specOf("web");
    expect(web).toMatchObject({ clusterIPs: ["10.96.255.254"], ports: [{ nodePort: 32767 }] });
    for (const { clusterIP, ports } of [web, await specOf("admin")]) {
      await expect(create(service("other/late", clusterIP, undefined))).rejects.toThrow("already allocated");
      await expect(create(service("other/late", undefined, ports[0].nodePort))).rejects.toThrow("already allocated");
    }
  }, 120_000);

  test("the objects can be changed, and go with their owners", async () => {
    expect((await get("/api/v1/persistentvolumes/disk")).status.phase).toBe("Bound");
    await plane.kubectl("-n shop label job/migrate service/web deployment/web widget/big pod/db-0 seen=yes");
    await plane.kubectl("-n shop delete widget/operator job/migrate");
    await eventually(async () => (await podsIn("shop")) === 10);
    expect(await keysIn("shop")).not.toContain("/registry/secrets/shop/generated");
  }, 300_000);
});
