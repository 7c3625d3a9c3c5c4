/**
 * What the real API server, its controllers and a resumed watch make of a restored namespace of 1,000 objects.
 * @module-tag control-plane
 */
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { quorate, type Said } from "../cli/memory-terminal.ts";
import { needClients } from "../recovery/real-clients.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { eventually, startControlPlane, type ControlPlane } from "./control-plane.ts";
import { manifest, namespace, type Manifest } from "./manifests.ts";
import { namesAddedSince } from "./resumed-watch.ts";

needClients();
let plane: ControlPlane;
let restored: Said;
let versionBefore: string;
let tokens: Record<string, string>;

const core = "/api/v1/namespaces/big";
const cronJobs = "/apis/batch/v1/namespaces/big/cronjobs";
const jobs = "/apis/batch/v1/namespaces/big/jobs";
const deviceClaims = "/apis/resource.k8s.io/v1/namespaces/big/resourceclaims";
const numbers = (length: number): number[] => Array.from({ length }, (_, index) => index);
const get = async (path: string) => JSON.parse((await plane.send(path)).body);
const countOf = async (path: string): Promise<number> => (await get(path)).items.length;

async function send(path: string, object: object, method = "POST") {
  const { status, body } = await plane.send(path, object, method);
  expect(status, body).toBeLessThan(300);
  return JSON.parse(body);
}

async function createMany(path: string, count: number, objectOf: (index: number) => Manifest): Promise<void> {
  for (let start = 0; start < count; start += 20)
    await Promise.all(numbers(20).map((index) => send(path, objectOf(start + index))));
}

function run(line: string): Promise<Said> {
  const env = { XDG_STATE_HOME: plane.folder, HOME: plane.folder, PATH: etcdFolder(plane.etcd.version) };
  return quorate(line.split(" "), { cwd: plane.folder, env });
}
const restore = (flags = ""): Promise<Said> => run(`restore -n big --snapshot a.db --yes ${plane.connection}${flags}`);

async function tokensNow(): Promise<Record<string, string>> {
  const secrets: { metadata: { name: string }; data?: { token: string } }[] = (await get(`${core}/secrets`)).items;
  return Object.fromEntries(secrets.flatMap(({ metadata, data }) => (data ? [[metadata.name, data.token]] : [])));
}

function tokenOf(index: number): Manifest {
  const token = manifest("v1 Secret", `big/token-${index}`, { type: "kubernetes.io/service-account-token" });
  const annotations = { "kubernetes.io/service-account.name": `robot-${index}` };
  return { ...token, metadata: Object.assign({ annotations }, token.metadata) };
}

/** A CronJob whose last run was two years ago, so that one is due. */
async function createDueCronJob(): Promise<void> {
  const pod = { restartPolicy: "Never", containers: [{ name: "a", image: "registry.example/a:1" }] };
  const spec = { schedule: "0 0 1 1 *", jobTemplate: { spec: { template: { spec: pod } } } };
  const created = await send(cronJobs, manifest("batch/v1 CronJob", "big/bill", { spec }));
  const lastScheduleTime = `${new Date().getUTCFullYear() - 2}-06-01T00:00:00Z`;
  await send(`${cronJobs}/bill/status`, { ...created, status: { lastScheduleTime } }, "PUT");
}

async function createAllocatedClaim(): Promise<void> {
  const spec = { devices: { requests: [{ name: "gpu", exactly: { deviceClassName: "gpu" } }] } };
  const created = await send(deviceClaims, manifest("resource.k8s.io/v1 ResourceClaim", "big/gpu", { spec }));
  const results = [{ request: "gpu", driver: "gpu.example.com", pool: "a", device: "gpu-0" }];
  const reservedFor = [{ apiGroup: "example.com", resource: "trainers", name: "a", uid: "1" }];
  const status = { allocation: { devices: { results } }, reservedFor };
  await send(`${deviceClaims}/gpu/status`, { ...created, status }, "PUT");
}

async function createBoundClaim(name: string): Promise<void> {
  const accessModes = ["ReadWriteOnce"];
  const size = { storage: "1Gi" };
  const volume = { accessModes, capacity: size, hostPath: { path: `/srv/${name}` } };
  await send("/api/v1/persistentvolumes", manifest("v1 PersistentVolume", name, { spec: volume }));
  const spec = { accessModes, volumeName: name, resources: { requests: size } };
  await send(`${core}/persistentvolumeclaims`, manifest("v1 PersistentVolumeClaim", `big/${name}`, { spec }));
}
const phaseOf = async (claim: string): Promise<string> =>
  (await get(`${core}/persistentvolumeclaims/${claim}`)).status.phase;

beforeAll(async () => {
  plane = await startControlPlane(["vaults.example.com"]);
  await send("/api/v1/namespaces", namespace("big"));
  const spec = { selector: { app: "web" }, ports: [{ port: 80 }] };
  await createMany(`${core}/services`, 300, (index) => manifest("v1 Service", `big/web-${index}`, { spec }));
  await createMany(`${core}/configmaps`, 500, (index) => manifest("v1 ConfigMap", `big/settings-${index}`));
  await createMany(`${core}/serviceaccounts`, 100, (index) => manifest("v1 ServiceAccount", `big/robot-${index}`));
  await createMany(`${core}/secrets`, 100, tokenOf);
  await createAllocatedClaim();
  await Promise.all(["kept", "gone"].map(createBoundClaim));
  plane.startControllers();
  await eventually(async () => Object.keys((tokens = await tokensNow())).length === 100);
  await eventually(async () => `${await phaseOf("kept")} ${await phaseOf("gone")}` === "Bound Bound");
  await eventually(async () => (await countOf(`${core}/configmaps`)) === 501);
  // The run takes place after the backup.
  plane.signalControllers("SIGSTOP");
  await createDueCronJob();
  expect((await plane.etcd.etcdctl("snapshot", "save", join(plane.folder, "a.db"))).code).toBe(0);
  plane.signalControllers("SIGCONT");
  await eventually(async () => (await countOf(jobs)) === 1);

  await plane.kubectl("delete namespace/big persistentvolume/gone --wait=false");
  await eventually(async () => (await plane.send(core)).status === 404, 400_000);
  await eventually(async () => (await plane.send("/api/v1/persistentvolumes/gone")).status === 404);
  versionBefore = (await get(`${core}/configmaps`)).metadata.resourceVersion;
  restored = await restore();
}, 900_000);
afterAll(() => plane?.remove());

test("a watch that is cut and resumed sees every ConfigMap", async () => {
  expect((await namesAddedSince(plane, `${core}/configmaps`, versionBefore, 501)).size).toBe(501);
}, 300_000);

test("every Service gets its EndpointSlice", async () => {
  const slices = () => countOf("/apis/discovery.k8s.io/v1/namespaces/big/endpointslices");
  await expect.poll(slices, { timeout: 180_000, interval: 1_000 }).toBe(300);
}, 300_000);

test("the accounts have their tokens, which the API server accepts", async () => {
  expect(await tokensNow()).toEqual(tokens);
  const spec = { token: Buffer.from(tokens["token-99"]!, "base64").toString() };
  const review = manifest("authentication.k8s.io/v1 TokenReview", "a", { spec });
  const { status } = await send("/apis/authentication.k8s.io/v1/tokenreviews", review);
  expect(status.user.username).toBe("system:serviceaccount:big:robot-99");
});

test("the devices of a ResourceClaim are free", async () => {
  expect((await get(`${deviceClaims}/gpu`)).status).toEqual({});
});

test("a claim without its volume ends the run with 3, and the advice binds it", async () => {
  expect(restored.code, restored.err).toBe(3);
  await eventually(async () => `${await phaseOf("kept")} ${await phaseOf("gone")}` === "Bound Lost");
  expect((await restore()).code).toBe(3);
  const advised = /pipe the output of `quorate ([^`]+)`/.exec(restored.err.replaceAll(/\s+/g, " "))?.[1] ?? "";
  expect(advised).toContain("keys get /registry/persistentvolumes/gone -o yaml");
  await plane.kubectl("apply -f -", (await run(advised)).out);
  await eventually(async () => (await phaseOf("gone")) === "Bound");
  expect((await restore()).code).toBe(0);
}, 300_000);

test("a CronJob repeats its run only with --catch-up", async () => {
  expect(await countOf(jobs)).toBe(0);
  await plane.kubectl("-n big delete cronjob bill");
  expect((await restore(" --catch-up")).code).toBe(0);
  await eventually(async () => (await countOf(jobs)) === 1);
}, 300_000);
