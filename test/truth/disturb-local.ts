/** The disturbances of members that are processes on this machine. */
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { tcpBalancer } from "../support/tcp-balancer.ts";
import { nameOf, type Change, type Of, type Primitive } from "./case.ts";
import { put } from "./gateway.ts";
import { groupOf, urlAt, type Site } from "./site.ts";
import { whileStopped } from "./subject.ts";

/** @param number of the disturbance in its case, from 0 */
export async function disturbLocal(site: Site, one: Primitive, number: number): Promise<void> {
  switch (one.kind) {
    case "pause":
      return site.signal(one.members, "SIGSTOP");
    case "remove":
      return remove(site, one.members[0]!);
    case "copy":
      return whileStopped(site, one.members.slice(1), one.starts, () => copy(site, one));
    case "swap":
      return whileStopped(site, one.members, one.starts, () => swap(site, one));
    case "change":
      return whileStopped(site, one.members, true, () => {
        for (const member of one.members) changes[one.change](site, member);
      });
    case "drop":
      return drop(site, one);
    case "fill":
      return fill(site);
    case "proxy":
    case "balancer":
      return addFront(site, one.kind, number);
    default:
      throw new Error(`local members have no disturbance "${one.kind}"`);
  }
}

async function copy(site: Site, { members: [source, ...targets], part }: Of<"copy" | "swap">): Promise<void> {
  const from = site.dataOf(source!, part);
  for (const to of targets.map((member) => site.dataOf(member, part))) {
    rmSync(to, { recursive: true, force: true });
    mkdirSync(dirname(to), { recursive: true, mode: 0o700 });
    if (existsSync(from)) await site.must("cp", ["-a", "--sparse=always", from, to]);
  }
}

/** Each member gets the part of the next one. */
function swap(site: Site, { members, part }: Of<"copy" | "swap">): void {
  const move = (from: string, to: string): void => {
    mkdirSync(dirname(to), { recursive: true, mode: 0o700 });
    if (existsSync(from)) renameSync(from, to);
  };
  const held = (index: number): string => site.at("tmp", `swapped-${index % members.length}`);
  for (const [index, member] of members.entries()) move(site.dataOf(member, part), held(index));
  for (const [index, member] of members.entries()) move(held(index + 1), site.dataOf(member, part));
}

const changes: Readonly<Record<Change, (site: Site, member: number) => void>> = {
  "force a new cluster": (site, member) => site.setFlag(member, "force-new-cluster", "true"),
  "another name": (site, member) => site.setFlag(member, "name", `renamed-${member}`),
  "the next member's name": (site, member) => site.setFlag(member, "name", nameOf((member + 1) % site.members.length)),
  "another client port"(site, member) {
    for (const flag of ["listen-client-urls", "advertise-client-urls"])
      site.setFlag(member, flag, urlAt(site.port("other client", member)));
  },
  "another peer port": (site, member) =>
    site.setFlag(member, "listen-peer-urls", urlAt(site.port("other peer", member))),
  "a wrong advertised URL": (site, member) =>
    site.setFlag(member, "advertise-client-urls", site.clientUrl((member + 1) % 5)),
  "an empty data folder": (site, member) => site.setFlag(member, "data-dir", site.of(member, "elsewhere")),
  "no data and no peers"(site, member) {
    rmSync(site.dataOf(member, "member"), { recursive: true, force: true });
    const path = site.of(member, "state", "bootstrap.env");
    writeFileSync(path, readFileSync(path, "utf8").replace(/(?<=^ETCD_INITIAL_CLUSTER=).*/m, site.peerOf(member)));
  },
};

/** etcd refuses a removal until it has been connected to its peers for 5 s, and always without a quorum. */
async function remove(site: Site, member: number): Promise<void> {
  const through = `--endpoints=${site.listensAt((member + 1) % site.members.length)}`;
  const etcdctl = (...args: readonly string[]) => site.run(site.program("etcdctl"), [through, "member", ...args]);
  const lines = (await etcdctl("list")).stdout.split("\n");
  const id = lines.find((line) => line.includes(`:${site.port("peer", member)},`))?.split(",")[0];
  if (id === undefined) return site.note("no member list has it");
  await sleep(5_000);
  const { stdout, stderr } = await etcdctl("remove", id);
  site.note(`${stdout}${stderr}`);
}

async function drop(site: Site, { members, traffic }: Of<"drop">): Promise<void> {
  if (!site.place.isIsolated) throw new Error("traffic is dropped only in a network namespace of the case");
  const set = (values: readonly number[]): string => `{ ${values.join(", ")} }`;
  const portsOf = (some: readonly number[]): string =>
    set(some.flatMap((member) => [site.port(traffic, member), site.port(`other ${traffic}`, member)]));
  const groups = set(members.map(groupOf));
  const others = site.members.filter((member) => !members.includes(member));
  // Members keep their connections to each other, unless all are cut off.
  const rules =
    traffic === "client" || others.length === 0
      ? [`tcp dport ${portsOf(members)} drop`]
      : [
          `meta skgid != ${groups} tcp dport ${portsOf(members)} drop`,
          `meta skgid ${groups} tcp dport ${portsOf(others)} drop`,
        ];
  const table = `table inet truth {\nchain out {\ntype filter hook output priority 0;\n${rules.join("\n")}\n}\n}\n`;
  writeFileSync(site.at("tmp", "rules.nft"), table);
  await site.must("nft", ["-f", site.at("tmp", "rules.nft")]);
  // Open connections still carry data one way, until they time out.
  await sleep(5_000);
}

async function fill(site: Site): Promise<void> {
  const value = "x".repeat(1_000_000);
  for (const member of site.members)
    for (let count = 0; count < 12 && (await put(site, site.listensAt(member), ["/filler"], value)); count += 1)
      await sleep(120);
}

async function addFront(site: Site, kind: "proxy" | "balancer", number: number): Promise<void> {
  const ports = site.members.map((member) => site.port("client", member));
  if (kind === "balancer") {
    site.front = urlAt((await tcpBalancer(ports)).port);
    return;
  }
  const port = site.port("tool", 2 + number);
  const flags = [`--endpoints=${ports.map(urlAt).join()}`, `--listen-addr=127.0.0.1:${port}`];
  const own = [`--advertise-client-url=127.0.0.1:${port}`, `--data-dir=${site.at("tmp", "proxy")}`];
  site.launch(site.program("etcd"), ["grpc-proxy", "start", ...flags, ...own], site.at("proxy.log"));
  site.front = urlAt(port);
}
