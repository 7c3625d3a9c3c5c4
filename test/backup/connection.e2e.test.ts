/** Backups of etcd processes that quorate did not build, with endpoints or a connection file. */
import { generateKeyPairSync } from "node:crypto";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { tcpProxy } from "../support/tcp-proxy.ts";
import { Desk, endpointOf, idOf } from "./desk.ts";

const version = "3.5.30";
let single: RealEtcd;
let three: RealEtcd;

beforeAll(async () => {
  single = await realEtcd({ version, tls: false });
  three = await realEtcd({ version, tls: false, size: 3 });
  await single.etcdctl("put", "/a", "of single");
  await three.etcdctl("put", "/a", "of three");
});
afterAll(() => Promise.all([single.remove(), three.remove()]));

/** A port that leads to the first member, as `kubectl port-forward` gives one. */
async function forwarded(etcd: RealEtcd): Promise<{ endpoint: string; close(): Promise<void> }> {
  const proxy = await tcpProxy(Number(endpointOf(etcd).split(":")[1]));
  onTestFinished(() => proxy.close());
  return { endpoint: `127.0.0.1:${proxy.port}`, close: () => proxy.close() };
}

const unproven = (endpoints: string): string[] => [
  "backup",
  "--no-verify",
  "--vault",
  "vault",
  "--endpoints",
  endpoints,
];

test("a variable and a vault give a proven backup, which is trusted while the cluster is down", async () => {
  const desk = new Desk(version);
  const port = await forwarded(single);
  const id = await idOf(single);
  desk.env["ETCDCTL_ENDPOINTS"] = port.endpoint;
  const said = await desk.ends(0, "backup", "--vault", "./vault");
  const key = desk.at("home", ".local", "state", "quorate", "clusters", id, "signing", "key.pem");
  expect(said).toContain("a throw-away etcd served the same revision, HashKV and key count");
  expect(said).not.toMatch(/state export|compared/);
  expect(existsSync(key)).toBe(true);

  await port.close();
  const row = { cluster: `etcd-${id}`, signed: true, provenAt: expect.any(String), keys: 1 };
  expect(await desk.list(0, "--vault", "vault")).toMatchObject([row]);
  delete desk.env["ETCDCTL_ENDPOINTS"];
  await desk.ends(0, "backup", "verify", "--vault", "vault");
  expect(await desk.ends(0, "keys", "get", "/a", "--vault", "vault")).toContain("of single");

  const elsewhere = new Desk(version);
  expect(await elsewhere.ends(3, "backups", "--vault", desk.at("vault"))).toContain("is signed with an unknown key");
  const trusted = ["--signing-key", key.replace(/pem$/, "pub")];
  expect(await elsewhere.list(0, "--vault", desk.at("vault"), ...trusted)).toMatchObject([row]);
});

test("a pod with a mounted key needs no home that it can write to", async () => {
  const desk = new Desk(version);
  writeFileSync(desk.at("key.pem"), generateKeyPairSync("ed25519").privateKey.export({ type: "pkcs8", format: "pem" }));
  // No folder can be made below a file, not even by root.
  desk.env["HOME"] = desk.at("key.pem");
  for (let run = 1; run <= 2; run += 1)
    expect(await desk.ends(0, ...unproven(endpointOf(single)), "--signing-key", "key.pem")).not.toContain(
      "new signing",
    );
  expect(desk.stored().map((name) => name.slice(0, 4))).toEqual(["0001", "0002"]);
});

test("one forwarded port is enough, and the output names the members that were not compared", async () => {
  const desk = new Desk(version);
  const said = await desk.ends(0, ...unproven((await forwarded(three)).endpoint));
  expect(said).toContain("from m1");
  expect(said).toContain("No endpoint leads to m2, m3, so the data was compared with no other member.");
  expect(await desk.json(0, ...unproven(endpointOf(three)), "--cluster")).toMatchObject({ unseen: [] });
  expect((await desk.list(0, "--vault", "vault")).map(({ compared }) => compared)).toEqual([
    { members: 3, voters: 3 },
    { members: 1, voters: 3 },
  ]);
});

test("clusters of one name, with one key and one vault, prune and read only their own backups", async () => {
  const desk = new Desk(version);
  const backup = { to: ["./vault"], verify: false, keep: { last: 1 } };
  desk.write("single.yaml", { name: "same", endpoints: [endpointOf(single)], backup });
  desk.write("three.yaml", { name: "same", endpoints: [endpointOf(three)], backup });
  await desk.ends(0, "backup", "-f", "single.yaml");
  await desk.ends(0, "backup", "-f", "three.yaml", "--accept-break");
  await desk.ends(0, "backup", "-f", "three.yaml");
  expect(desk.stored().map((name) => name.slice(0, 4))).toEqual(["0001", "0003"]);
  expect((await desk.list(0, "-f", "single.yaml")).map(({ clusterId }) => clusterId)).toEqual([
    await idOf(single),
    await idOf(three),
  ]);
  expect(await desk.ends(0, "keys", "get", "--from", "latest", "/a", "-f", "single.yaml")).toContain("of single");
  expect(await desk.ends(0, "keys", "get", "/a", "-f", "single.yaml", "--from", "3")).toContain("of three");
});

test("a cluster with a new ID reads the backups of the old one by name, and they do not count for its schedule", async () => {
  const desk = new Desk(version);
  const backup = { verify: false, every: "1h" };
  desk.write("cluster.yaml", { endpoints: [endpointOf(single)], backup });
  await desk.ends(0, "backup", "--if-due");
  expect(await desk.ends(0, "backup", "--if-due")).toContain("No backup is due.");
  desk.write("cluster.yaml", { endpoints: [endpointOf(three)], backup });
  expect(await desk.ends(1, "keys", "get", "--from", "latest", "/a")).toMatch(
    /no backup is known to be of this cluster.*0001-/,
  );
  expect(await desk.ends(0, "keys", "get", "/a", "--from", "1")).toContain("of single");
  expect(await desk.ends(3, "backups")).toMatch(/Backup overdue.* are not counted or pruned for it/);
  expect(await desk.ends(0, "backup", "--if-due")).toContain("Backup 0002-");
});

test("without an etcd of its line, a backup is stored and not proven; another patch proves it", async () => {
  const desk = new Desk(version);
  const file = { endpoints: [endpointOf(single)], backup: { to: ["./vault"] } };
  desk.write("cluster.yaml", { ...file, release: { sources: ["cache"] } });
  expect(await desk.ends(3, "backup")).toMatch(/stored in .* not restore-tested .* The backup is stored/);
  const [row] = await desk.list(0);
  expect(row).toMatchObject({ copies: [{ proven: false }] });
  expect(row?.copies[0]?.damage).toBeUndefined();
  desk.write("cluster.yaml", { ...file, release: { sources: ["given"], from: etcdFolder("3.5.16") } });
  expect(await desk.json(0, "backup", "verify")).toMatchObject({ proven: [{ servedBy: "3.5.16" }] });
});

test("the archive has the changes after the backup that it takes", async () => {
  const desk = new Desk(version);
  desk.write("cluster.yaml", { endpoints: [endpointOf(single)], backup: { verify: false } });
  await desk.ends(0, "archive", "--once");
  await single.etcdctl("put", "/later", "archived");
  onTestFinished(async () => void (await single.etcdctl("del", "/later")));
  expect(await desk.ends(0, "archive", "status")).toContain("1 revision behind");
  await desk.ends(0, "archive", "--once", "--interval", "0.05");
  expect(await desk.ends(0, "keys", "get", "--from", "latest", "/later", "--revision", "latest")).toContain("archived");
});

test("a schedule takes a connection file, and --user still chooses the kind of unit", async () => {
  const desk = new Desk(version);
  const schedule = ["backup", "schedule", "--dry-run", "--user"];
  const endpoint = endpointOf(single);
  expect(await desk.ends(1, ...schedule, "--endpoints", endpoint)).toContain(`quorate init --endpoints ${endpoint}`);
  desk.write("cluster.yaml", { name: "pods", endpoints: [endpoint], backup: { every: "1h" } });
  const { scope, units } = await desk.json<{ scope: string; units: { text: string }[] }>(0, ...schedule);
  expect(scope).toBe("user");
  expect(units[0]?.text).toMatch(/ExecStart=.*backup.*--if-due.*cluster\.yaml/);
});

test("a backup of k3s says that the server's token is missing, by its certificates or by its key", async () => {
  const desk = new Desk(version);
  const k3s = await realEtcd({ version });
  onTestFinished(() => k3s.remove());
  mkdirSync(desk.at("server/tls/etcd"), { recursive: true });
  const { ca, cert, key } = k3s.tls!;
  for (const [name, pem] of Object.entries({ ca, cert, key, "server/tls/etcd/server-ca.crt": ca }))
    writeFileSync(desk.at(name), pem);
  const backUp = (cacert: string) =>
    desk.ends(0, ...unproven(k3s.members[0]!.clientUrl), "--cacert", cacert, "--cert", "cert", "--key", "key");
  expect(await backUp("ca")).not.toContain("token");
  expect(await backUp("server/tls/etcd/server-ca.crt")).toContain(`Keep a copy of ${desk.at("server/token")}`);
  await k3s.etcdctl("put", "/bootstrap/0123456789ab", "encrypted");
  expect(await backUp("ca")).toContain("a new host cannot use the data without it");
  expect(await desk.ends(0, "backups", "--vault", "vault")).toContain("/var/lib/rancher/*/server/token");
});

test("without a quorum, the advice names the endpoints, and following it saves a stale copy", async () => {
  const desk = new Desk(version);
  await Promise.all(three.members.slice(1).map((member) => member.kill()));
  const said = await desk.ends(1, ...unproven(endpointOf(three)));
  expect(said).toContain(`--allow-stale saves what one member has; then see \`quorate status --endpoints`);
  expect(await desk.ends(0, ...unproven(endpointOf(three)), "--allow-stale")).toContain("Stale copy");
});
