/** The same flags and variables go to quorate and to the real etcdctl. */
import { spawnSync } from "node:child_process";
import dns from "node:dns/promises";
import { mkdtempSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { connectionTo } from "../../src/cluster-file/connection-to.ts";
import { connect } from "../../src/jobs/open.ts";
import { openConnection } from "../../src/world/open.ts";
import { quorate, type Said } from "../cli/memory-terminal.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { fakeDns } from "../support/fake-dns.ts";
import { freePorts } from "../support/free-ports.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";

const version = "3.5.30";
type Variables = Readonly<Record<string, string>>;

/** Replaces A, B and C by the members' addresses. etcdctl and quorate run in the folder with the certificates. */
const wordsFor = ({ members }: RealEtcd, line: string): string[] =>
  line
    .replaceAll(/\b[ABC]\b/g, (letter) => new URL(members["ABC".indexOf(letter)]?.clientUrl ?? "").host)
    .split(" ")
    .filter((word) => word !== "");

const run = (etcd: RealEtcd, line: string, env: Variables = {}): Promise<Said> =>
  quorate(wordsFor(etcd, line), { cwd: etcd.folder, env: { HOME: etcd.folder, ...env }, width: 400 });

const healthyIn = (text: string): string[] =>
  [...text.matchAll(/^(?:https?:\/\/)?(\S+) is healthy/gm)].map(([, host = ""]) => host).sort();

async function expectAsEtcdctl(etcd: RealEtcd, flags: string, variables: Variables, healthy: number): Promise<void> {
  const env = Object.fromEntries(Object.entries(variables).map(([name, text]) => [name, wordsFor(etcd, text).join()]));
  const line = `endpoint health ${flags}${healthy === 0 ? " --command-timeout=1s --dial-timeout=1s" : ""}`;
  const theirs = spawnSync(join(etcdFolder(version), "etcdctl"), wordsFor(etcd, line), { cwd: etcd.folder, env });
  const ours = await run(etcd, line, env);
  expect(healthyIn(ours.out), ours.err).toEqual(healthyIn(`${theirs.stdout}\n${theirs.stderr}`));
  expect(healthyIn(ours.out)).toHaveLength(healthy);
  expect(ours.code === 0).toBe(theirs.status === 0);
}

async function idsOf(etcd: RealEtcd): Promise<Record<string, string>> {
  const rows = (await etcd.etcdctl("member", "list")).stdout.trim().split("\n");
  return Object.fromEntries(rows.map((row) => row.split(", ")).map(([id = "", , name]) => [name, id]));
}

describe("with mutual TLS", () => {
  let etcd: RealEtcd;
  beforeAll(async () => void (etcd = await realEtcd({ version, size: 3 })));
  afterAll(() => etcd.remove());
  const pair = "--cert client.crt --key client.key";
  const login = `--cacert test-ca.crt ${pair}`;
  const variables = { ETCDCTL_CACERT: "test-ca.crt", ETCDCTL_CERT: "client.crt", ETCDCTL_KEY: "client.key" };

  it.each<[string, Variables, number]>([
    [`--endpoints A,B --endpoints=https://C ${login}`, {}, 3],
    [`--endpoints A ${login}`, {}, 1],
    [`--endpoints A ${login} --cluster`, {}, 3],
    ["", { ...variables, ETCDCTL_ENDPOINTS: "A,B" }, 2],
    [`--endpoints A ${pair} --insecure-skip-tls-verify --insecure-transport=false`, {}, 1],
    [`--endpoints A ${pair}`, { ETCDCTL_INSECURE_SKIP_TLS_VERIFY: "1" }, 1],
    [`--endpoints A ${pair}`, {}, 0],
    [`--endpoints http://A ${login}`, {}, 0],
  ])("`%s` with %j finds what etcdctl finds", (flags, env, healthy) => expectAsEtcdctl(etcd, flags, env, healthy));

  it("one endpoint is enough to compare every member", async () => {
    const { code, out } = await run(etcd, `hash-check --endpoints A ${login} --json`);
    const members: { member: string; memberId: string }[] = JSON.parse(out).members;
    expect(Object.fromEntries(members.map(({ member, memberId }) => [member, memberId]))).toEqual(await idsOf(etcd));
    expect(code).toBe(0);
  });

  it("the file of init works from another folder", async () => {
    expect(await run(etcd, `init -f small.yaml --endpoints A,B,C ${login}`)).toMatchObject({ code: 0 });
    const { code, out } = await quorate(["health", "-f", join(etcd.folder, "small.yaml")]);
    expect([code, healthyIn(out)]).toEqual([0, wordsFor(etcd, "A B C").sort()]);
  });

  it("SRV records name the endpoints, and secure discovery demands the domain in the certificate", async () => {
    const targets = etcd.members.map(({ clientUrl }) => `localhost:${new URL(clientUrl).port}`).sort();
    const server = await fakeDns({
      "_etcd-client-ssl._tcp.etcd.test": targets,
      "_etcd-client-ssl-one._tcp.localhost": targets.slice(0, 1),
      "_etcd-client-one._tcp.localhost": targets.slice(1),
    });
    const before = dns.getServers();
    dns.setServers([server.server]);
    onTestFinished(async () => {
      dns.setServers(before);
      await server.close();
    });
    const health = (flags: string, env?: Variables): Promise<Said> => run(etcd, `health ${login} ${flags}`, env);
    expect(healthyIn((await health("", { ETCDCTL_DISCOVERY_SRV: "etcd.test" })).out)).toEqual(targets);
    const secure = await health("-d localhost --discovery-srv-name one --insecure-discovery=false");
    expect([secure.code, healthyIn(secure.out)]).toEqual([0, targets.slice(0, 1)]);
    expect(await health("-d etcd.test --insecure-discovery=false")).toMatchObject({ code: 1, out: "" });
    expect((await health("-d other.test")).err).toContain("DNS has no SRV record _etcd-client-ssl._tcp.other.test or");
  });
});

describe("where the advertised URLs cannot be dialled", () => {
  let etcd: RealEtcd;
  let ids: Record<string, string>;
  beforeAll(async () => {
    const [closed] = await freePorts(1);
    const args = [`--advertise-client-urls=http://127.0.0.1:${closed}`, "--bcrypt-cost=4"];
    etcd = await realEtcd({ version, size: 3, tls: false, args });
    ids = await idsOf(etcd);
  });
  afterAll(() => etcd.remove());

  it("health names the members that it has not seen", async () => {
    const { code, err } = await run(etcd, "health --endpoints A");
    expect(err).toContain(`2 of 3 members not seen: m2 (${ids["m2"]}), m3 (${ids["m3"]})`);
    expect(code).toBe(0);
  });

  it("health --cluster fails for a member that it cannot ask, but reports no lost quorum", async () => {
    const { code, out } = await run(etcd, "health --endpoints A --cluster --json");
    const { unseen, verdict } = JSON.parse(out);
    expect(unseen).toMatchObject([{ id: ids["m2"] }, { id: ids["m3"] }]);
    expect([code, verdict.state]).toEqual([1, "healthy"]);
  });

  it("two endpoints of one member count once", async () => {
    const twice = `--endpoints A,localhost:${new URL(etcd.members[0]?.clientUrl ?? "").port}`;
    expect((await run(etcd, `health ${twice}`)).err).toContain(`lead to the same member, m1 (${ids["m1"]})`);
    const { code, out } = await run(etcd, `hash-check ${twice} --json`);
    const unseen = { hash: null, why: expect.stringMatching(/^not seen: /) };
    expect(JSON.parse(out)).toMatchObject({
      verdict: "open",
      majority: false,
      members: [{ member: "m1" }, unseen, unseen],
    });
    expect(code).toBe(1);
  });

  it("the library checks a connection, and refuses what needs hosts", async () => {
    const cluster = await connect({ endpoints: wordsFor(etcd, "A B C") });
    expect(await cluster.health()).toMatchObject({ healthy: true, unseen: [] });
    expect(await cluster.hashCheck()).toMatchObject({ verdict: "equal", agreeing: ["m1", "m2", "m3"] });
    await expect(cluster.up()).rejects.toMatchObject({ code: "E_NEEDS_HOSTS" });
  });

  describe("and a password is needed", () => {
    beforeAll(async () => {
      for (const line of ["user add root:se:cret", "user grant-role root root", "auth enable"])
        expect(await etcd.etcdctl(...line.split(" "))).toMatchObject({ code: 0 });
    });

    it.each<[string, Variables, number]>([
      ["--endpoints A --user root:se:cret", {}, 1],
      ["--endpoints A --user root --password se:cret", {}, 1],
      ["--endpoints A", { ETCDCTL_USER: "root", ETCDCTL_PASSWORD: "se:cret" }, 1],
      ["--endpoints A --user root:wrong", {}, 0],
    ])("`%s` with %j finds what etcdctl finds", (flags, env, healthy) => expectAsEtcdctl(etcd, flags, env, healthy));

    it("hash-check names a wrong password", async () => {
      expect((await run(etcd, "hash-check --endpoints A --user root:wrong")).err).toContain("E_AUTH_REFUSED");
    });

    it("--user also works with a cluster file", async () => {
      const members = etcd.members.map(
        ({ name, clientUrl, peerUrl }) =>
          `  ${name}: { client: { port: ${new URL(clientUrl).port} }, peer: { port: ${new URL(peerUrl).port} } }\n`,
      );
      writeFileSync(
        join(etcd.folder, "full.yaml"),
        `name: full\nhosts: local\ntls: off\nmembers:\n${members.join("")}`,
      );
      expect(await run(etcd, "hash-check -f full.yaml --user root:se:cret")).toMatchObject({ code: 0 });
      expect(await run(etcd, "hash-check -f full.yaml")).toMatchObject({ code: 1 });
    });
  });
});

it("the records of a cluster are found by its ID, also while it is down", async () => {
  const etcd = await realEtcd({ version, tls: false });
  onTestFinished(() => etcd.remove());
  const id = /"ClusterID" : (\d+)/.exec((await etcd.etcdctl("endpoint", "status", "-w", "fields")).stdout)?.[1];
  const state = mkdtempSync(join(etcd.folder, "state-"));
  async function folderIn(XDG_STATE_HOME: string): Promise<string> {
    const world = await openConnection(connectionTo({ endpoints: wordsFor(etcd, "A") }), { env: { XDG_STATE_HOME } });
    return world.recordsFolder().finally(() => world.close());
  }
  const expected = join(state, "quorate", "clusters", BigInt(id ?? 0).toString(16));
  expect(await folderIn(state)).toBe(expected);
  await etcd.members[0]?.kill();
  expect(await folderIn(state)).toBe(expected);
  await expect(folderIn(join(state, "other"))).rejects.toThrow("no endpoint reports the cluster's ID");
});
