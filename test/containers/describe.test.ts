/** What is made of the containers that were found. */
import { inspect } from "node:util";
import { describe, expect, test } from "vitest";
import type { FoundContainer } from "../../src/adapters/host/host.ts";
import { specOfWorkload } from "../../src/cluster-file/workload-spec.ts";
import { placeInContainer } from "../../src/jobs/upgrade/check/places.ts";
import { clustersOf } from "../../src/jobs/connect/workload/clusters.ts";
import { connectionOf } from "../../src/jobs/connect/workload/connection.ts";
import { membersOf } from "../../src/jobs/connect/workload/members.ts";
import { readStart } from "../../src/jobs/connect/workload/read-start.ts";
import { container, memberFlags, pod } from "./found.ts";
import { runsEtcd } from "../../src/cluster-file/runs-etcd.ts";

const clusters = async (found: FoundContainer[]) => clustersOf(await Promise.all(found.map(readStart)));
const connect = async (...found: FoundContainer[]) =>
  connectionOf((await clusters(found))[0]!, {}, { HOME: "/home/x" });
const abc = ["a", "b", "c"];
const three = (more = {}) => abc.map((name) => container(name, { command: memberFlags(name, abc), ...more }));

test.each([
  ["example.org/etcd:v3.6.4", [], true],
  ["example.org/bitnami/etcd@sha256:00", ["/opt/bitnami/scripts/etcd/entrypoint.sh"], true],
  ["own/database:1", ["/usr/bin/etcd", "--name=a"], true],
  ["etcd:3.5", ["sh", "-c", "etcdctl member list; exec etcd --name a"], true],
  ["etcd:3.5", ["etcdctl", "snapshot", "save", "/b"], false],
  ["etcd:3.5", ["sleep", "infinity"], false],
  ["etcd:3.5", ["tail", "-F", "/dev/null"], false],
  ["etcdkeeper:1", ["./etcdkeeper"], false],
  ["etcd/exporter:1", [], false],
  ["etcd:3.5", ["etcd", "grpc-proxy", "start"], false],
  ["etcd:3.5", ["gateway", "start"], false],
  ["etcd:3.5", ["sh", "-c", "exec /usr/local/bin/etcd gateway start"], false],
  ["etcd:3.5", ["etcd", "--name", "gateway"], true],
  ["own/ha:1", ["/bin/sh", "/entrypoint.sh", "etcd", "--name", "a"], true],
  ["own/ha:1", ["/bin/sh", "/entrypoint.sh", "haproxy"], false],
  ["own/ha:1", ["keeper", "--store", "etcd", "--data-dir", "/d"], false],
])("%s with %j runs a member: %s", (image, command, runs) => {
  expect(runsEtcd(image, command)).toBe(runs);
});

test("an entry script runs a member if its variables say where etcd listens", () => {
  const listens = { ETCD_LISTEN_CLIENT_URLS: "http://0.0.0.0:2379" };
  expect(runsEtcd("own/store:1", ["/entrypoint.sh"], listens)).toBe(true);
  expect(runsEtcd("own/store:1", ["/entrypoint.sh"], { ETCD_ENDPOINTS: "a:2379" })).toBe(false);
  expect(runsEtcd("own/store:1", ["/entrypoint.sh", "serve"], listens)).toBe(false);
});

test.each([
  ["bitnami/etcd:latest", "3.5.21"],
  ["bitnami/etcd:3.5", "3.5.21"],
  ["etcd@sha256:00", "3.5.21"],
  ["bitnami/etcd:3.5.9-debian-11-r4", undefined],
])("with the image %s, the version that is taken from the log is %s", async (image, version) => {
  const line = { level: "info", ts: "2026-01-01T00:00:00Z", msg: "starting an etcd server", "etcd-version": "3.5.21" };
  const { workload } = await connect(...three({ image, log: [JSON.stringify(line)] }));
  expect(workload.members[0]?.loggedVersion).toBe(version);
});

describe("settings", () => {
  test("come from a script, with its variables and the host's name", async () => {
    const script = `set -e
      # etcd --name wrong
      PEERS="kv-0=http://kv-0.kv:2380"
      export ETCD_QUOTA_BACKEND_BYTES=4096
      exec etcd --name \${HOSTNAME} \\
        --initial-advertise-peer-urls "http://$(hostname).\${SET}:2380" \\
        --initial-cluster $PEERS --snapshot-count $(cat /count) --data-dir='/data/d'`;
    const { settings, hasAllSettings } = await readStart(
      pod("kv-0", { command: ["/bin/sh", "-c", script], environment: { SET: "kv" } }),
    );
    expect(settings).toEqual({
      name: "kv-0",
      "data-dir": "/data/d",
      "initial-advertise-peer-urls": "http://kv-0.kv:2380",
      "initial-cluster": "kv-0=http://kv-0.kv:2380",
      "quota-backend-bytes": "4096",
    });
    expect(hasAllSettings).toBe(false);
  });

  test("come from the log where a script hides them", async () => {
    const line = {
      level: "info",
      ts: "2026-01-01T00:00:00Z",
      msg: "starting an etcd server",
      name: "x",
      "data-dir": "/data/x",
    };
    const { settings } = await readStart(container("a", { command: ["/start.sh"], log: [JSON.stringify(line)] }));
    expect(settings).toMatchObject({ name: "x", "data-dir": "/data/x" });
  });

  test("of a configuration file replace the others", async () => {
    const found = container("a", {
      command: ["etcd", "--config-file", "/e.yml", "--name=b"],
      files: { "/e.yml": "name: c" },
    });
    expect((await readStart(found)).settings).toEqual({ name: "c" });
  });

  test("of a configuration file tell the upgrade check of a duration that etcd cannot read", async () => {
    const found = container("a", {
      command: ["etcd", "--config-file", "/e.yml"],
      files: { "/e.yml": "name: a\ngrpc-keepalive-timeout: 20s" },
    });
    const [member] = membersOf([await readStart(found)]);
    const { settings } = await placeInContainer({ ...member!, storage: undefined }, () => expect.unreachable());
    expect(settings?.flags).toEqual({
      name: { value: "a", source: "configuration file" },
      "grpc-keepalive-timeout": { value: "20s", source: "configuration file", isMistyped: true },
    });
  });
});

describe("a cluster", () => {
  test("has the containers that list each other, and not the one beside them", async () => {
    const found = await clusters([...three(), container("d", { command: memberFlags("d", ["d"]) })]);
    expect(found.map(({ name, starts }) => [name, starts.length])).toEqual([
      ["a", 3],
      ["d", 1],
    ]);
  });

  test("is not joined with another project that has the same URLs", async () => {
    const found = await clusters([...three({ group: "shop" }), ...three({ group: "test" })]);
    expect(found.map(({ name, starts }) => [name, starts.length])).toEqual([
      ["shop", 3],
      ["test", 3],
    ]);
  });

  test("leaves out a stopped container that a running one has replaced", async () => {
    const old = container("a-old", { command: memberFlags("a", abc), isRunning: false });
    const { workload } = await connect(old, ...three());
    expect(workload.members.map(({ place }) => place.container)).toEqual(abc);
  });

  test("with the same name elsewhere has other backups", async () => {
    const [one, other] = await Promise.all(["x", "y"].map((scope) => connect(pod("etcd-0", { scope }))));
    expect(one?.workload.key).not.toBe(other?.workload.key);
  });
});

describe("a member", () => {
  const bitnami = (name: string, more = {}) =>
    pod(name, {
      image: "bitnami/etcd:3.6.4",
      command: [],
      volumes: ["/bitnami/etcd"],
      environment: {
        ETCD_NAME: name,
        ETCD_ADVERTISE_CLIENT_URLS: `http://etcd.shop:2379,http://${name}.h.shop:2379`,
        ETCD_INITIAL_ADVERTISE_PEER_URLS: `http://${name}.h.shop:2380`,
        ETCD_ROOT_PASSWORD: "hunter-2",
        ...more,
      },
    });

  test("is dialled at its own URL, and not at the Service that all advertise", async () => {
    const { members, platform, workload } = await connect(bitnami("etcd-0"), bitnami("etcd-1"));
    expect(members.map(({ client }) => client.url)).toEqual(["http://etcd-0.h.shop:2379", "http://etcd-1.h.shop:2379"]);
    expect(platform).toBe("bitnami-chart");
    expect(workload.members[0]?.storage).toEqual({
      data: "/bitnami/etcd/data",
      walDir: undefined,
      volumes: ["/bitnami/etcd"],
    });
  });

  test("that advertises 0.0.0.0 is dialled by the name that its peers use", async () => {
    const command = (name: string) => [...memberFlags(name, abc), "--advertise-client-urls=http://0.0.0.0:2379"];
    const { members } = await connect(...abc.map((name) => container(name, { command: command(name) })));
    expect(members.map(({ client }) => client.url)).toEqual(abc.map((name) => `http://${name}:2379`));
  });

  test("gives its password and key to the login, and to nothing that is printed", async () => {
    const environment = { ETCD_CERT_FILE: "/c", ETCD_KEY_FILE: "/k", ETCD_TRUSTED_CA_FILE: "/ca" };
    const found = { ...bitnami("etcd-0", environment), readFile: async (path: string) => `pem of ${path}` };
    const connection = await connect(found);
    expect(connection.login?.user?.password.reveal()).toBe("hunter-2");
    expect(connection.workload.clientTrust?.key?.reveal()).toBe("pem of /k");
    expect(JSON.stringify(connection) + inspect(connection, { depth: 9 })).not.toMatch(/hunter-2|pem of \/k/);
  });

  test("whose start script restores by itself is known for that", async () => {
    const { workload } = await connect(bitnami("etcd-0", { ETCD_DISASTER_RECOVERY: "yes" }));
    expect(workload.restoresAtStart).toBe("ETCD_DISASTER_RECOVERY");
  });

  test.each([
    ["E_DATA_ELSEWHERE", { volumes: ["/database"] }],
    ["E_ADOPT_KEEPER", { owner: "EtcdCluster/kv" }],
  ])("is not repaired: %s", async (code, more) => {
    const connection = await connect(pod("a-0", { command: memberFlags("a", ["a"]), ...more }));
    expect(connection.canRepair).toBeUndefined();
    expect(() => specOfWorkload(connection, connection.workload, "/r")).toThrow(expect.objectContaining({ code }));
  });
});

test.each([
  ["only its short name", (name: string) => `http://${name}:2380`, "http://etcd-1.etcd:2380"],
  ["nothing", () => undefined, "http://etcd-1.etcd:2380"],
  ["a new address", (name: string) => `http://${name}.moved:2380`, "http://etcd-1.moved:2380"],
])("the peer URL of a pod that advertises %s", async (_, advertised, url) => {
  const names = ["etcd-0", "etcd-1", "etcd-2"];
  const cluster = names.map((name) => `${name}=http://${name}.etcd:2380`).join();
  const pods = names.map((name) => {
    const own = advertised(name) === undefined ? [] : [`--initial-advertise-peer-urls=${advertised(name)}`];
    const shared = ["--listen-client-urls=http://0.0.0.0:2379", "--advertise-client-urls=http://clients:2379"];
    return pod(name, { command: ["etcd", `--name=${name}`, `--initial-cluster=${cluster}`, ...shared, ...own] });
  });
  const { peer, client } = (await connect(...pods)).workload.members[1]!;
  expect([peer.urls[0], client.urls[0]]).toEqual([url, url.replace("2380", "2379")]);
});
