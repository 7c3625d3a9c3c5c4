/** The cluster file, records, journals and members' files of each release, and its exports for clients. */
import { X509Certificate } from "node:crypto";
import { expect } from "vitest";
import { adoptedNames } from "../../src/adapters/pki/adopted-names.ts";
import { openPasswords } from "../../src/adapters/pki/user-passwords.ts";
import { openLedger } from "../../src/adapters/records/folder-ledger.ts";
import type { Problem } from "../../src/engine/plan/plan.ts";
import { loadSpec } from "../../src/index.ts";
import { healthLines } from "../cli/quorate.ts";
import { said, type Ended } from "../support/ended.ts";
import { ask } from "../web/served.ts";
import { lostKeys } from "./json-keys.ts";
import type { Opened } from "./opened.ts";
import { clientPort } from "./workspace.ts";
import { testsOf } from "./writers.ts";

const tags = { tags: ["promise/stored-data"] };
const test = testsOf("one-member", tags);
const records = ".quorate/trial";
const withoutEtcd = true;

/** Today's build ends with the release's code, and prints each of its current keys with the same type. */
async function expectSameKeys(cluster: Opened, isChosen: (call: string) => boolean): Promise<void> {
  const calls = Object.entries(cluster.parsed<Record<string, Ended>>("printed.json")).filter(([call]) =>
    isChosen(call),
  );
  expect(calls).not.toEqual([]);
  for (const [call, released] of calls) {
    const today = await cluster.quorate(...call.split(" "), "--json");
    expect(today.code, said(today)).toBe(released.code);
    expect(lostKeys(released.stdout, today.stdout), call).toEqual([]);
  }
}

test("planned", "its cluster file is planned with the same JSON keys", { gate: ["b5d89d3", "3c503d9"] }, (cluster) =>
  expectSameKeys(cluster, (call) => call === "plan"),
);

test("running", "its cluster is reported alike, and needs at most new unit files", {}, async (cluster) => {
  await expectSameKeys(cluster, (call) => call !== "plan");
  const essence = ({ run, outcome, serial, revoked }: Record<string, unknown>) => ({ run, outcome, serial, revoked });
  for (const [call, list] of Object.entries({ log: "runs", "log --hosts": "runs", certs: "certificates" })) {
    type Lists = Record<string, Record<string, unknown>[]>;
    const released = cluster.printed<Lists>(call)[list]!;
    expect(released.length).toBeGreaterThan(1);
    expect((await cluster.json<Lists>(...call.split(" ")))[list]!.map(essence)).toEqual(released.map(essence));
  }
  const plan = await cluster.json<{ stages: { steps: { kind: string }[] }[]; problems: unknown[] }>("plan");
  expect(plan.stages.flatMap(({ steps }) => steps).filter(({ kind }) => kind !== "install-unit")).toEqual([]);
  expect(plan.problems).toEqual([]);
});

test<{ content: unknown }>(
  "running",
  "its cluster is taken over without a restart, backed up and restored",
  { only: ["b5d89d3", "1b0bec2"], gate: ["b5d89d3"] },
  async (cluster) => {
    const processes = cluster.running();
    await cluster.must("up", "--yes");
    expect(cluster.running()).toEqual(processes);
    await cluster.must("backup");
    await cluster.etcdctl("put", "/later", "2");
    await cluster.must("restore", "--yes");
    expect(await cluster.content()).toEqual(cluster.facts.content);
    await cluster.must("plan");
  },
);

test(
  "backed-up",
  "its exported records let another operator use the cluster",
  { only: ["dc419e5", "3ee41af", "3c503d9"], gate: ["dc419e5"] },
  async (cluster) => {
    cluster.enter("other");
    await cluster.must("state", "import", cluster.at("state.age"), "--identity", cluster.at("identity"));
    expect(await cluster.json("health")).toMatchObject({ healthy: true });
  },
);

test<{ session: string }>(
  "backed-up",
  "the state of its serve keeps the sessions, the audit trail and the history",
  { only: ["dc419e5", "3ee41af", "f310340"], gate: ["dc419e5"] },
  async (cluster) => {
    const [memory] = cluster.list(".quorate/_serve/clusters");
    cluster.edit(`.quorate/_serve/clusters/${memory}`, (text) =>
      JSON.stringify({ ...JSON.parse(text), leaderChanges: 41 }),
    );
    await cluster.whileServing(async (url) => {
      const audit: unknown = JSON.parse((await ask(`${url}/api/audit`, { token: cluster.facts.session })).text);
      const signIn = expect.objectContaining({ user: "operator" });
      expect(audit).toMatchObject({ breaks: [], entries: expect.arrayContaining([signIn]) });
      expect((await ask(`${url}/metrics`)).text).toMatch(/^quorate_leader_changes_total\{.*\} 4[1-9]$/m);
    });
  },
);

test(
  "connected",
  "its connection file leads to the cluster, and to its backup",
  { only: ["3ee41af", "3c503d9"], gate: ["3ee41af"] },
  async (cluster) => {
    const file = ["--file", "connection.yaml"];
    expect((await cluster.quorate("health", ...file)).stdout.match(healthLines)).toHaveLength(1);
    expect(await cluster.must("keys", "get", "--from", "latest", "/a", ...file)).toMatch(/^in the backup/);
  },
);

test(
  "rotation-killed",
  "its killed rotation is finished, with its new CA",
  { only: ["1b0bec2", "3c503d9"], gate: ["1b0bec2"] },
  async (cluster) => {
    const pemsIn = (text: string): string[] => text.match(/-----BEGIN[^]+?END CERTIFICATE-----/g)!;
    const trusted = () => pemsIn(cluster.read(`${records}/members/etcd-0/certificates/trial/live/ca.pem`));
    const issuedBefore = new X509Certificate(cluster.read(`${records}/pki/clients/leaked/live/client.pem`));
    const old = trusted().find((pem) => issuedBefore.verify(new X509Certificate(pem).publicKey));
    expect(old).toBeDefined();
    const cas = cluster.parsed<{ trusted: string }>(`${records}/pki/cas.json`);
    await cluster.must("up", "--yes", "--accept-downtime");
    expect(trusted()).toHaveLength(1);
    expect(trusted()).not.toContain(old);
    expect(cas.trusted).toContain(trusted()[0]);
    await cluster.must("health");
  },
);

test<{ peerUrl: string }>(
  "stopped",
  "its unexpected member and adopted names are known",
  { withoutEtcd },
  async (cluster) => {
    const unexpected = await openLedger(cluster.at(records)).unexpectedMembers();
    expect(unexpected).toMatchObject([{ peerUrls: [cluster.facts.peerUrl] }]);
    const { members } = cluster.parsed<{ members: Record<string, string[]> }>(`${records}/pki/peer-names.json`);
    expect(Object.keys(members)).toEqual(["etcd-0"]);
    expect(adoptedNames(cluster.at(`${records}/pki`), "etcd-0")).toEqual(members["etcd-0"]);
  },
);

test(
  "exported",
  "its exports are read whole, keep their certificates, and are named when a change cuts them off",
  { only: ["f9c5b45", "3c503d9"] },
  async (cluster) => {
    const exports = await openLedger(cluster.at(records)).exports();
    expect(exports.map((record) => ({ format: 1, ...record }))).toEqual(cluster.parsed(`${records}/exports.json`));
    expect(exports).toMatchObject([
      { client: "flannel", hostDir: "/srv/flannel", given: { user: { name: "flannel" } } },
      { client: "patroni", scope: "orders", isForgotten: true },
    ]);
    expect(await cluster.json("status")).toMatchObject({ clients: { problems: [] } });

    const file = cluster.read("cluster.yaml");
    cluster.write("cluster.yaml", file.replace(`port: ${clientPort(0)}`, `port: ${clientPort(1)}`));
    const { problems } = await cluster.json<{ problems: Problem[] }>("plan", "--accept-downtime");
    const ofClients = problems
      .filter(({ client }) => client !== undefined)
      .map(({ client, code }) => ({ client, code }));
    expect(ofClients).toEqual([{ client: "flannel", code: "E_CLIENT_CUT_OFF" }]);
    cluster.write("cluster.yaml", file);

    const files = () => ["flanneld.env", "flannel.pem", "etcd-ca.pem"].map((name) => cluster.read(`flannel/${name}`));
    const exported = files();
    await cluster.must("export", "flannel", "--out", "flannel", "--host-dir", "/srv/flannel");
    expect(files()).toEqual(exported);
  },
);

testsOf("three-members", tags)(
  "v2-deleted",
  "its records of the version and the users mean the same",
  { withoutEtcd },
  async (cluster) => {
    for (const name of ["version.json", "users.json"])
      expect(cluster.parsed(`${records}/${name}`)).toMatchObject({ format: 2 });
    expect(await openLedger(cluster.at(records)).chosenVersion()).toBe("3.5.30");
    expect(await openPasswords(await loadSpec(cluster.at("cluster.yaml")), {}).kindApplied("app")).toBe("password");
  },
);

const ofRequests = testsOf("requests", tags)<{ lines: string; stems: string[] }>;

function useSigned(cluster: Opened<{ lines: string }>): void {
  // The last line is the upgrade step of 0.5.0 for a file that founds a cluster on a supplied CA.
  const added = `${cluster.facts.lines}auth: { enabled: false }\n`;
  cluster.edit("cluster.yaml", (file) => file.replace(/^(?:tls|auth):.*\n(?: .*\n)*/gm, "") + added);
}

async function expectKeysKept(cluster: Opened<{ lines: string; stems: string[] }>): Promise<void> {
  const { lines, stems } = cluster.facts;
  expect(stems).toHaveLength(4);
  const keys = (): string[] => stems.map((stem) => cluster.read(`requests/${stem}.key`));
  const made = keys();
  expect((await cluster.quorate("certs", "csr", "--out", "requests")).stdout).toBe(lines);
  expect(keys()).toEqual(made);
}

ofRequests("signed", "writing its requests again keeps their keys", { withoutEtcd }, async (cluster) => {
  useSigned(cluster);
  await expectKeysKept(cluster);
});

ofRequests(
  "signed",
  "its signed requests start a cluster, and keep their keys then",
  { only: ["f9c5b45"] },
  async (cluster) => {
    useSigned(cluster);
    await cluster.must("up", "--yes");
    expect((await cluster.quorate("health")).stdout.match(healthLines)).toHaveLength(3);
    await expectKeysKept(cluster);
  },
);
