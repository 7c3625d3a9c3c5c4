/**
 * Clusters that `adopt` refuses, or accepts only with more options. Each case has its own error.
 * @module-tag slow
 */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { QuorateError, QuorateErrors } from "../../src/base/errors/errors.ts";
import { peerProfile, serverProfile } from "../../src/adapters/pki/profile.ts";
import { etcdArguments } from "../../src/engine/plan/etcd-arguments.ts";
import { setUpAdopt, everyName, type AdoptSetup, type AdoptOptions } from "./adopting.ts";
import { processIn, unitFact, type ForeignHost } from "./foreign-world.ts";
import { debian, etcdadm, kubeadmUnit, kubespray, tutorial } from "./layouts.ts";

let setup: AdoptSetup;
beforeAll(() => {
  setup = setUpAdopt();
});
afterAll(() => setup.remove());

/** The codes and messages that `adopt` fails with. */
async function refusal(hosts: readonly ForeignHost[], how?: AdoptOptions): Promise<string[]> {
  const error: unknown = await setup.adopt(hosts, how).then(
    () => undefined,
    (reason: unknown) => reason,
  );
  const problems = error instanceof QuorateErrors ? error.problems : [error];
  return problems.map((problem) => {
    if (!(problem instanceof QuorateError)) throw problem;
    return `${problem.code} ${problem.message}`;
  });
}

const built = (): ForeignHost[] => tutorial(setup.certificates);
/** The tutorial's hosts, the process and the unit of one of them with other flags. */
const withFlags = (change: (words: readonly string[], index: number) => readonly string[]): ForeignHost[] =>
  built().map((host, index) => ({
    ...host,
    processes: host.processes.map((process) => ({ ...process, arguments: change(process.arguments, index) })),
  }));
const plus =
  (...more: string[]) =>
  (words: readonly string[], index: number): readonly string[] =>
    index === 1 ? [...words, ...more] : words;

test.each(["3.3.27", "3.6.0-rc.1"])("refuses etcd %s, which has no upgrade path", async (version) => {
  const [first] = await refusal(built().map((host) => ({ ...host, version })));
  expect(first).toMatch(/^E_ADOPT_LAYOUT .*E_RELEASE_REFUSED/);
});

describe("refuses hosts", () => {
  test("without etcd", async () => {
    const hosts = built().map((host) => ({ ...host, processes: [], units: {} }));
    expect(await refusal(hosts)).toEqual(
      hosts.map(({ address }) => `E_ADOPT_NONE no etcd runs on ${address}, and there is no unit etcd`),
    );
  });

  test("with two etcd processes, unless --unit names one", async () => {
    const hosts = built().map((host) => ({
      ...host,
      units: { ...host.units, events: unitFact("/etc/systemd/system/events.service") },
      processes: [...host.processes, processIn("events", ["etcd", "--name=events"])],
    }));
    expect((await refusal(hosts))[0]).toContain("E_ADOPT_SEVERAL 2 etcd run on 10.64.3.7");
    expect((await setup.adopt(hosts, { unit: "etcd" })).members).toHaveLength(3);
  });

  test("that do not answer", async () => {
    expect(await refusal(built().slice(0, 2), { named: ["10.64.3.7", "10.9.9.9"] })).toEqual([
      "E_SSH_TIMEOUT 10.9.9.9 does not answer",
    ]);
  });

  test("whose commands do not run as root", async () => {
    expect((await refusal(built().map((host) => ({ ...host, root: false }))))[0]).toMatch(/^E_NOT_ROOT/);
  });

  test("that run etcd in a container, and names the unit of the container", async () => {
    const hosts = built().map((host) => ({
      ...host,
      processes: host.processes.map((process) => ({ ...process, contained: true })),
    }));
    const { problems } = await setup.adopt(hosts);
    const held =
      "it runs in a container, or in a root directory of its own, under unit etcd: its paths are not the host's";
    const expected = { code: "E_ADOPT_KEEPER", severity: "refuse", message: held };
    expect(problems.filter(({ severity }) => severity === "refuse")).toMatchObject([expected, expected, expected]);
  });
});

describe("members that were not named", () => {
  test("are also inspected, and reported", async () => {
    const { members, reported } = await setup.adopt(built(), { named: ["10.64.3.8"] });
    expect(members.map(({ target }) => target.host)).toEqual(["10.64.3.8", "10.64.3.7", "10.66.3.86"]);
    expect(reported).toEqual([
      "etcd1 is on the member list but was not named; reading its host too (10.64.3.7)",
      "etcd3 is on the member list but was not named; reading its host too (10.66.3.86)",
    ]);
  });

  test("prevent the adoption when they cannot be read", async () => {
    const hosts = built();
    expect((await refusal(hosts.slice(0, 2), { known: hosts }))[0]).toMatch(
      /^E_ADOPT_INCOMPLETE the cluster has a member that could not be read: etcd3; E_SSH_TIMEOUT/,
    );
  });
});

describe("members with different configurations", () => {
  test("are refused when a setting differs", async () => {
    const hosts = withFlags(plus("--snapshot-count=5000"));
    const { problems } = await setup.adopt(hosts);
    expect(problems).toMatchObject([
      { code: "E_ADOPT_DIFFERS", severity: "refuse", found: "etcd1: not given, etcd2: 5000, etcd3: not given" },
    ]);
  });

  test("get the settings of the member that the operator names", async () => {
    const hosts = withFlags(plus("--snapshot-count=5000"));
    const { problems, spec } = await setup.adopt(hosts, { settingsOf: "etcd2" });
    expect(problems).toMatchObject([{ code: "E_ADOPT_DIFFERS", severity: "warn" }]);
    expect(spec.etcd.settings).toEqual({ "snapshot-count": "5000" });
  });

  test("are accepted when one of them only writes out defaults", async () => {
    const { problems, spec } = await setup.adopt(
      withFlags(plus("--snapshot-count=100000", "--heartbeat-interval=100")),
    );
    expect(problems).toEqual([]);
    expect(spec.etcd.settings).toEqual({});
  });

  test("are refused when the version or the user differs", async () => {
    const other = (change: Partial<ForeignHost>): ForeignHost[] =>
      built().map((host, index) => (index === 2 ? { ...host, ...change } : host));
    expect(await refusal(other({ version: "3.5.16" }))).toEqual([
      "E_ADOPT_DIFFERS the members have different versions of etcd",
    ]);
    const user = { units: { etcd: unitFact("/etc/systemd/system/etcd.service", { user: "etcd" }) } };
    expect(await refusal(other(user))).toEqual(["E_ADOPT_DIFFERS the members have different users that etcd runs as"]);
  });
});

describe("the layout of members", () => {
  test.each([
    ["with a relative data directory", ["--data-dir=default.etcd"], /E_ADOPT_LAYOUT etcd2 keeps its data/],
    [
      "with certificates that etcd generates",
      ["--auto-tls=true", "--cert-file="],
      /E_ADOPT_LAYOUT etcd generates its own certificates/,
    ],
    [
      "with a write-ahead log inside the data",
      ["--wal-dir=/var/lib/etcd/wal"],
      /E_ADOPT_LAYOUT the write-ahead log of etcd2/,
    ],
    [
      "with one peer URL without TLS",
      ["--initial-advertise-peer-urls=http://10.64.3.8:2380"],
      /E_ADOPT_LAYOUT some of the cluster's URLs/,
    ],
    ["with an unlimited quota", ["--quota-backend-bytes=-1"], /E_ADOPT_LAYOUT .*E_SPEC_QUOTA/],
  ])("is refused %s", async (_, flags, expected) => {
    const everyone = (words: readonly string[]): readonly string[] => [...words, ...flags];
    const change = flags[0]?.startsWith("--quota") === true ? everyone : plus(...flags);
    expect((await refusal(withFlags(change))).join("\n")).toMatch(expected);
  });

  test("is refused with data in a folder that other programs also use", async () => {
    const hosts = built().map((host, index) => (index === 1 ? { ...host, beside: ["pgsql"] } : host));
    const { problems } = await setup.adopt(hosts);
    const message = "the directory of its data or its log also contains pgsql";
    expect(problems).toMatchObject([{ code: "E_ADOPT_LAYOUT", member: "etcd2", severity: "refuse", message }]);
  });

  test.each([
    ["/opt/etcd/ssl", "/opt/etcd/data", { certificates: "/opt/etcd/ssl", binaries: "/opt/quorate" }],
    ["/etc/etcd/ssl", "/opt/etcd", { certificates: "/etc/etcd/ssl", binaries: "/opt/quorate" }],
    ["/srv/etcd", "/srv/etcd/data", { certificates: "/etc/etcd/ssl", binaries: "/opt/etcd" }],
  ])("is accepted with certificates in %s and data in %s", async (ssl, data, paths) => {
    const moved = (text: string): string =>
      text.replaceAll("/etc/etcd/ssl", ssl).replace(/(--data-dir=)[^ ]*/, `$1${data}`);
    const hosts = withFlags((words) => words.map(moved)).map((host) => ({
      ...host,
      files: Object.fromEntries(Object.entries(host.files).map(([path, text]) => [moved(path), moved(text)])),
    }));
    const { spec, problems } = await setup.adopt(hosts);
    expect([spec.members[0]?.paths, problems]).toMatchObject([{ data, ...paths }, []]);
  });

  test.each(["/srv/log/wal", "/wal/etcd", "/var/lib/wal"])("keeps a write-ahead log in %s", async (wal) => {
    const { spec } = await setup.adopt(withFlags((words) => [...words, `--wal-dir=${wal}`]));
    expect(spec.members[0]?.paths).toMatchObject({ wal, walDir: wal });
  });
});

describe("adopting members with TLS", () => {
  test("requires a CA certificate", async () => {
    expect((await refusal(built(), { trust: "none" }))[0]).toMatch(/^E_ADOPT_TRUST the cluster uses TLS/);
  });

  test("requires the CA's key when every member has its own key", async () => {
    const own = setup.leaf("admin");
    const shared = readFileSync(setup.leaf("member").cert, "utf8");
    const hosts = kubespray({ ...setup.certificates, cert: shared });
    const trust = { cert: own.cert, key: own.key };
    expect((await refusal(hosts, { trust }))[0]).toMatch(/^E_ADOPT_TRUST the members have certificates of their own/);
    const { spec } = await setup.adopt(hosts, { trust: { ...trust, caKey: "ca-key.pem" } });
    expect(spec.tls).toMatchObject({ anyPeer: true, supplied: undefined, suppliedClient: { cert: own.cert } });
  });

  test("keeps additional names in the members' certificates, because clients may use them", async () => {
    const more = "DNS:localhost,DNS:ETCD.example.com,DNS:*.etcd.local,DNS:node_1,IP:10.64.3.100,URI:spiffe://etcd";
    const shared = readFileSync(setup.leaf("wide", undefined, `${everyName},${more}`).cert, "utf8");
    const trust = { cert: undefined, key: undefined, caKey: "ca-key.pem" };
    const { spec } = await setup.adopt(kubespray({ ...setup.certificates, cert: shared }), { trust });
    const names = ["etcd.example.com", "*.etcd.local", "node_1", "10.64.3.100"];
    expect(spec.tls?.sans).toEqual(names);
    expect(serverProfile(spec, spec.members[0]!).names).toEqual(expect.arrayContaining(names));
  });

  test("refuses members whose certificates cannot be read, because their names are unknown", async () => {
    const hosts = kubespray({ ...setup.certificates, cert: "" });
    const trust = { cert: undefined, key: undefined, caKey: "ca-key.pem" };
    expect((await refusal(hosts, { trust }))[0]).toMatch(/^E_ADOPT_TRUST .*member-node1.pem could not be read/);
  });

  test.each([
    ["all members accept", [0, 1, 2]],
    ["one member accepts", [1]],
  ])("keeps accepting clients without certificates when %s them", async (_, open) => {
    const asks = /^--(trusted-ca-file|client-cert-auth)=/;
    const hosts = withFlags((words, index) => words.filter((word) => !open.includes(index) || !asks.test(word)));
    const { spec, advice, differences } = await setup.adopt(hosts);
    expect(spec.tls?.anyClient).toBe(true);
    expect(etcdArguments(spec, spec.members[0]!, "3.5.30").filter((word) => asks.test(word))).toEqual([]);
    expect(advice.map(({ id }) => id)).toContain("no-certificate-asked-of-clients");
    expect(differences.map(({ flag }) => flag)).not.toContain("client-cert-auth");
    expect((await setup.adopt(built())).spec.tls?.anyClient).toBeUndefined();
  });

  test("keeps the only common name that members accept from peers", async () => {
    const hosts = withFlags((words) => [...words, "--peer-cert-allowed-cn=etcd"]);
    const { spec } = await setup.adopt(hosts, { trust: { caKey: "ca-key.pem" } });
    expect(spec.tls).toMatchObject({ peerName: "etcd" });
    expect(spec.tls?.anyPeer).toBeUndefined();
    const own = { ...spec, tls: { ...spec.tls!, supplied: undefined } };
    const [member] = own.members;
    expect(peerProfile(own, member!).commonName).toBe("etcd");
    expect(etcdArguments(own, member!, "3.5.30")).toContain("--peer-cert-allowed-cn=etcd");
  });

  test.each([["--peer-cert-allowed-cn=etcd"], ["--peer-cert-allowed-hostname=etcd.example"]])(
    "refuses members when only some of them have %s",
    async (flag) => {
      expect((await refusal(withFlags(plus(flag))))[0]).toMatch(/^E_ADOPT_(TRUST|DIFFERS) /);
    },
  );

  test("refuses members that trust another CA", async () => {
    const other = setUpAdopt();
    const hosts = tutorial(other.certificates);
    expect((await refusal(hosts))[0]).toMatch(/^E_ADOPT_TRUST etcd1 trusts another CA for clients/);
    other.remove();
  });

  test.each([
    [{ cacert: undefined }, /--cert was given without --cacert/],
    [{ key: undefined }, /belong together/],
    [{ cacert: "none.pem" }, /E_TLS_FILE/],
    [{ cert: "ca-key.pem" }, /E_PEM/],
  ])("checks the supplied files: %j", async (trust, expected) => {
    expect((await refusal(built(), { trust }))[0]).toMatch(expected);
  });

  test("reports certificates without client usage, and replaces them when it has the CA's key", async () => {
    const weak = readFileSync(setup.leaf("server-only", "serverAuth").cert, "utf8");
    const hosts = kubeadmUnit({ ...setup.certificates, cert: weak });
    const { advice, spec } = await setup.adopt(hosts, {
      trust: { cert: undefined, key: undefined, caKey: "ca-key.pem" },
    });
    const [wrong] = advice.filter(({ id }) => id === "certificates-wrong");
    expect(wrong).toMatchObject({
      severity: "critical",
      what: expect.stringContaining("client: lacks the extended key usage clientAuth"),
    });
    expect(spec.tls?.supplied).toBeUndefined();
  });
});

test("writes a cluster file without TLS for a plaintext cluster", async () => {
  const { spec, advice } = await setup.adopt(debian(setup.certificates), { trust: "none", scheme: "http" });
  expect(spec.tls).toBeUndefined();
  expect(advice[0]).toMatchObject({ id: "plaintext-clients", severity: "critical" });
});

test("writes a user or port that only one host has at its member", async () => {
  const { spec } = await setup.adopt(built(), { named: ["ops@10.64.3.7:2222", "10.64.3.8", "10.66.3.86"] });
  expect(spec.members.map(({ host }) => host)).toMatchObject([
    { host: "10.64.3.7", user: "ops", port: 2222, become: "sudo" },
    { host: "10.64.3.8", user: "root", port: undefined, become: "none" },
    { host: "10.66.3.86", user: "root" },
  ]);
});

test("reads the names and URLs of an etcdadm cluster", async () => {
  const how = { trust: { cert: undefined, key: undefined, caKey: "ca-key.pem" } };
  const { spec } = await setup.adopt(etcdadm(setup.certificates), how);
  expect(spec.members.map(({ name, client, peer }) => [name, client.url, peer.url])).toEqual([
    ["etcd1", "https://10.64.3.7:2379", "https://10.64.3.7:2380"],
    ["etcd2", "https://10.64.3.8:2379", "https://10.64.3.8:2380"],
    ["etcd3", "https://10.66.3.86:2379", "https://10.66.3.86:2380"],
  ]);
});

describe.each(["runs", "is down"])("the configuration file of an etcd that %s", (state) => {
  const path = "/etc/etcd/etcd.yml";
  const unit = "/etc/systemd/system/etcd.service";
  const words = ["/usr/bin/etcd", "--config-file", path];

  test.each([
    [
      "name: a\ndata-dir: /var/lib/etcd\n\tlisten-client-urls: http://10.0.0.1:2379\n",
      `${path}:3, `,
      "is not valid YAML",
    ],
    ["ETCD_NAME=a\n", `${path}, `, "is not one YAML mapping"],
    [undefined, `${path}, `, "cannot be read"],
  ])("is named when it is %j", async (text, place, what) => {
    const host: ForeignHost = {
      ...built()[0]!,
      files: { [unit]: `[Service]\nExecStart=${words.join(" ")}\n`, ...(text !== undefined && { [path]: text }) },
      units: { etcd: unitFact(unit) },
      processes: state === "runs" ? [processIn("etcd", words)] : [],
    };
    expect(await refusal([host])).toEqual([expect.stringMatching(`^E_ADOPT_LAYOUT ${place}.* ${what}`)]);
  });
});
