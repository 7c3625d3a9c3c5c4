/** A healthy cluster, and a machine that does not get through to it. No command may call it down. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { explores } from "../support/matrix.ts";
import { testAuthority } from "../support/test-certificates.ts";
import { partition, heal } from "./faults.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

let lab: Lab;
let operator: Operator;
let endpoints: string[];
let ownLogin: string[];

beforeAll(async () => {
  lab = await createLab();
  operator = await Operator.of(lab);
  for (const args of [["up", "--yes"], ["backup"]]) expect((await operator.quorate(args)).code).toBe(0);
  const { stdout } = await operator.quorate(["export", "etcdctl"]);
  const flag = (name: string): string[] => [
    `--${name}`,
    new RegExp(`ETCDCTL_${name.toUpperCase()}="(.*)"`).exec(stdout)![1]!,
  ];
  endpoints = ["endpoints", "cacert"].flatMap(flag);
  ownLogin = ["cert", "key"].flatMap(flag);
});
afterAll(() => lab.destroy());

const claimsOutage = /E_NO_QUORUM|E_NO_LEADER|no quorum|cluster is down|\bis down:|cause (is )?not known/i;

async function printed(args: readonly string[]): Promise<string> {
  const ended = await operator.quorate(args, { env: { XDG_STATE_HOME: join(operator.folder, "state") } });
  expect(ended.code, said(ended)).not.toBe(0);
  return said(ended);
}

/** A rule for what leaves the operator's machine. */
function withRule(rule: string): void {
  const nft = async (input: string): Promise<void> =>
    expect((await lab.run(["nft", "-f", "-"], { input })).code).toBe(0);
  beforeAll(() =>
    nft(`add table ip way
      add chain ip way out { type filter hook output priority 0; }
      add rule ip way out ${rule}\n`),
  );
  afterAll(() => nft("delete table ip way\n"));
}

const reading = ["status", "health", "backup", "keys ls", "defrag --yes", "doctor"];
const noRoute = /no route to (etcd on )?(etcd-host0|10\.64\.3\.7)/;

/** In the fixed sets, only the first fault has every command. */
const someOf = (...commands: string[]): string[] => (explores ? reading : commands);

describe.each([
  [
    "no route to the host",
    "reject with icmp type host-unreachable",
    noRoute,
    reading,
    ["restore --yes", "recover --yes"],
  ],
  ["no route to the network", "reject with icmp type net-unreachable", noRoute, someOf("status"), []],
  ["dropped packets", "drop", /time out/, someOf("status", "backup", "doctor"), ["recover --yes"]],
])("%s", (_, verdict, named, commands, repairs) => {
  withRule(`tcp dport 2379 ${verdict}`);
  const cases = [
    ...[...commands, ...repairs].map((command) => [command, "a cluster file"] as const),
    ...commands.map((command) => [command, "endpoints"] as const),
  ];

  test.each(cases)("`%s` with %s says so", async (command, target) => {
    const text = await printed([...command.split(" "), ...(target === "endpoints" ? [...endpoints, ...ownLogin] : [])]);
    expect(text).toMatch(named);
    expect(text).not.toMatch(claimsOutage);
  });
});

test.each(reading)("`%s` names a certificate that is refused", async (command) => {
  const { cert, key } = testAuthority(lab.folder).issue("root");
  writeFileSync(join(operator.folder, "other.pem"), `${cert}${key}`, { mode: 0o600 });
  const text = await printed([...command.split(" "), ...endpoints, "--cert", "other.pem", "--key", "other.pem"]);
  expect(text).toContain("refuses quorate's client certificate");
  expect(text).not.toMatch(claimsOutage);
});

describe("only a member that is cut off from the others is reached", () => {
  withRule("ip daddr != 10.64.3.7 tcp dport 2379 drop");
  beforeAll(() => partition(lab.host("etcd-host0"), lab.hosts.slice(1)));
  afterAll(() => heal(lab.host("etcd-host0")));

  test.each(["backup", "keys ls"])("`%s` does not know whether there is a quorum", async (command) => {
    const text = await printed(command.split(" "));
    expect(text).toContain("E_UNREACHABLE");
    expect(text).not.toMatch(claimsOutage);
  });
});

describe("no host is reached", () => {
  withRule("tcp dport 22 reject with icmp type host-unreachable");

  test("`doctor --ssh` names the way to the hosts, and advises no flag that it has", async () => {
    const text = await printed(["doctor", ...lab.hosts.flatMap(({ address }) => ["--ssh", `root@${address}`])]);
    expect(text).toMatch(/do +check that the hosts are on/);
    expect(text).not.toContain("--ssh");
  });
});

test("the cluster has served others all along", async () => {
  expect((await operator.quorate(["health"])).code).toBe(0);
});
