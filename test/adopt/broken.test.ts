/**
 * What `adopt` reads of clusters that are broken, and of those whose keys it does not get.
 * @module-tag slow
 */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { Adoption } from "../../src/jobs/adopt/report-types.ts";
import { opensslCa, opensslLeaf } from "../pki/openssl.ts";
import { everyName, setUpAdopt, type AdoptOptions, type AdoptSetup } from "./adopting.ts";
import { unitFact, type ForeignHost } from "./foreign-world.ts";
import { debian, kubespray, tutorial } from "./layouts.ts";

let setup: AdoptSetup;
beforeAll(() => {
  setup = setUpAdopt();
});
afterAll(() => setup.remove());

const plain: AdoptOptions = { trust: "none", scheme: "http" };
const caKey: AdoptOptions = { trust: { caKey: "ca-key.pem" } };
const built = (): ForeignHost[] => tutorial(setup.certificates);
const stopped = (host: ForeignHost): ForeignHost => ({ ...host, processes: [] });
const wiped = (host: ForeignHost): ForeignHost => ({ ...stopped(host), data: { kind: "empty" } });
const withSecond = (change: (host: ForeignHost) => ForeignHost, hosts = built()): ForeignHost[] =>
  hosts.map((host, index) => (index === 1 ? change(host) : host));
const edited = (host: ForeignHost, edit: (text: string) => string): ForeignHost => ({
  ...host,
  files: Object.fromEntries(Object.entries(host.files).map(([path, text]) => [path, edit(text)])),
});

const doubts = ({ problems }: Adoption): string[] =>
  problems.filter(({ code }) => code === "E_ADOPT_UNVERIFIED").map((one) => `${one.member ?? "all"}: ${one.message}`);

describe("a stopped cluster gets the file that it would get while it runs", () => {
  test.each([
    ["flags", tutorial, {}],
    ["an environment file", kubespray, caKey],
    ["Debian's unit", debian, plain],
  ])("with %s", async (_, make, how) => {
    const hosts = make(setup.certificates);
    const broken = await setup.adopt(hosts.map(stopped), { ...how, named: ["10.64.3.7"] });
    expect(broken.text).toBe((await setup.adopt(hosts, how)).text);
    expect(broken.problems.filter(({ severity }) => severity === "refuse")).toEqual([]);
  });

  test.each<[string, (text: string) => string]>([
    ["a name from the host's", (text) => text.replace(/^ETCD_NAME=.*\n/m, "")],
    ["a shell in its command", (text) => text.replace(/^#(ExecStart=.*\n)ExecStart=.*\n/m, "$1")],
  ])("with %s", async (_, edit) => {
    const hosts = debian(setup.certificates);
    const broken = hosts.map((host) => {
      const files = { ...edited(host, edit).files, "/proc/sys/kernel/hostname": `${host.name}\n` };
      return stopped({ ...host, files });
    });
    const adoption = await setup.adopt(broken, plain);
    expect(adoption.text).toBe((await setup.adopt(hosts, plain)).text);
    expect(adoption.members.map(({ flags }) => flags["name"]?.value)).toEqual(["etcd1", "etcd2", "etcd3"]);
  });
});

test("finds the data of a stopped member in its working directory", async () => {
  const edit = (text: string): string =>
    text.replace("--data-dir=/var/lib/etcd", "").replace("[Service]", "[Service]\nWorkingDirectory=/srv");
  const { spec } = await setup.adopt(withSecond((host) => stopped(edited(host, edit))));
  expect(spec.members[1]?.paths.data).toBe("/srv/etcd2.etcd");
});

test("finds a stopped unit by the name that the others have", async () => {
  const hosts = built().map((host) => ({
    ...host,
    units: { kv: host.units?.["etcd"] ?? unitFact("") },
    processes: host.processes.map((process) => ({ ...process, unit: "kv" })),
  }));
  const { spec } = await setup.adopt(withSecond(stopped, hosts), { named: ["10.64.3.7"] });
  expect(spec.members.map(({ unit }) => unit)).toEqual(["kv", "kv", "kv"]);
});

describe("says what it could not verify", () => {
  test("which is nothing in a healthy cluster", async () => {
    expect(doubts(await setup.adopt(built()))).toEqual([]);
  });

  test("of a member without data, whose binary may be of any version", async () => {
    const adoption = await setup.adopt(withSecond((host) => ({ ...wiped(host), version: "3.6.16" })));
    expect(doubts(adoption)).toEqual([
      "etcd2: etcd does not run; its settings are those in its unit, and it may have run with others; version 3.5.30 is that of the other members; nothing is in /var/lib/etcd",
    ]);
    expect(adoption.advice.map((one) => one.do).join()).not.toMatch(/quorate up(?!grade --check)/);
  });

  test("of a member that hangs", async () => {
    expect(doubts(await setup.adopt(withSecond((host) => ({ ...host, hangs: true }))))).toEqual([
      expect.stringMatching(/^etcd2: https:..10.64.3.8:2379 did not answer: .*; its data was not checked$/),
    ]);
  });

  test("without a quorum", async () => {
    const hosts = withSecond((host) => ({ ...host, isLeaderless: true }));
    const adoption = await setup.adopt(hosts.map((host, index) => (index === 1 ? host : wiped(host))));
    expect(doubts(adoption).at(-1)).toBe(
      "all: no member knows a leader: the member list is the last that etcd2 knows, and may be out of date; alarms could not be read",
    );
  });

  test("of a member whose host is gone, which stays in the file", async () => {
    const hosts = built();
    const adoption = await setup.adopt(hosts.slice(0, 2), { known: hosts, gone: ["etcd3"] });
    expect(adoption.text).toBe((await setup.adopt(hosts)).text);
    expect(doubts(adoption)).toEqual([expect.stringMatching(/^etcd3: its host was not read/)]);
  });
});

describe("refuses", () => {
  const script = (text: string): string => text.replace(/^ExecStart=\S+/m, "ExecStart=/usr/local/bin/start.sh");
  const other = { kind: "member", clusterId: "beef", memberId: "9" } as const;
  test.each<[string, () => ForeignHost[], RegExp]>([
    [
      "a stopped unit that starts a script",
      () => withSecond((host) => stopped(edited(host, script))),
      /not show its flags/,
    ],
    ["the data of two clusters", () => withSecond((host) => ({ ...stopped(host), data: other })), /of one cluster/],
    ["data with another binary", () => withSecond((host) => ({ ...stopped(host), version: "3.6.16" })), /versions/],
    ["to guess a version", () => built().map((host) => ({ ...stopped(host), lacksBinary: true })), /no binary of etcd/],
  ])("%s", async (_, hosts, message) => {
    await expect(setup.adopt(hosts())).rejects.toThrow(message);
  });

  test("a folder that has lost etcd's data and has other files, which `destroy` would remove", async () => {
    const data = { kind: "foreign", found: ["pgsql"] } as const;
    const { problems } = await setup.adopt(withSecond((host) => ({ ...stopped(host), data })));
    expect(problems[0]).toMatchObject({ code: "E_ADOPT_LAYOUT", member: "etcd2", severity: "refuse" });
  });

  test("a host that does not answer, and advises --gone for that member alone", async () => {
    const hosts = built();
    const adoption = setup.adopt(hosts.slice(0, 2), { known: hosts, named: ["10.64.3.7"] });
    await expect(adoption).rejects.toMatchObject({ next: expect.stringMatching(/, add --gone etcd3$/) });
  });

  test("--gone for a member whose host was read", async () => {
    await expect(setup.adopt(built(), { gone: ["etcd3"] })).rejects.toMatchObject({ code: "E_USAGE" });
  });
});

describe("--look without the CA's key", () => {
  test.each([
    ["with a client's certificate", {}, 0],
    ["with the CA alone", { cert: undefined, key: undefined }, 4],
  ])("works %s, and says what an adoption needs", async (_, trust, unverified) => {
    const hosts = kubespray({ ...setup.certificates, cert: readFileSync(setup.leaf("member").cert, "utf8") });
    const adoption = await setup.adopt(hosts, { trust, look: true });
    expect(adoption.spec.members).toHaveLength(3);
    expect(doubts(adoption)).toHaveLength(unverified);
    expect(adoption.problems.at(-1)).toMatchObject({ code: "E_ADOPT_TRUST", severity: "warn" });
    await expect(setup.adopt(hosts, { trust })).rejects.toMatchObject({ code: "E_ADOPT_TRUST" });
  });
});

describe("a CA for peers alone", () => {
  let hosts: ForeignHost[];
  beforeAll(() => {
    const files = {
      "/peer/ca.pem": readFileSync(opensslCa(setup.folder, "peer-ca").cert, "utf8"),
      "/peer/own.pem": readFileSync(opensslLeaf(setup.folder, "peer-ca", "own", { names: everyName }).cert, "utf8"),
    };
    const flags = ["--peer-trusted-ca-file=/peer/ca.pem", "--peer-cert-file=/peer/own.pem"];
    hosts = built().map((host) => ({
      ...host,
      files: { ...host.files, ...files },
      processes: host.processes.map((process) => ({ ...process, arguments: [...process.arguments, ...flags] })),
    }));
  });
  const both = { caKey: "ca-key.pem", peerCacert: "peer-ca.pem", peerCaKey: "peer-ca-key.pem" };

  test("is written into the file", async () => {
    const { text } = await setup.adopt(hosts, { trust: both });
    expect(text).toContain("  peer-ca:\n    cert: ./peer-ca.pem\n    key: ./peer-ca-key.pem\n");
  });

  test("is asked for with its path on the hosts", async () => {
    await expect(setup.adopt(hosts, caKey)).rejects.toMatchObject({ next: expect.stringContaining("/peer/ca.pem") });
  });

  test("must be the one that the members trust", async () => {
    const trust = { ...both, peerCacert: "ca.pem" };
    await expect(setup.adopt(hosts, { trust })).rejects.toThrow("etcd1 trusts another CA for peers");
  });
});
