/** Judges a cluster by etcdctl and by its members' files. Each check returns its complaints. */
import { createHash, X509Certificate } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { writtenPrefix } from "../cases/writer.ts";
import type { Ended } from "../support/ended.ts";
import type { File, FileMember, FileTls, Pair } from "./edit.ts";
import { numberOf, urlOf, type EditSite } from "./site.ts";

/** An election or a start may be under way. */
async function patiently(call: () => Promise<Ended>): Promise<Ended> {
  const deadline = performance.now() + 30_000;
  for (;;) {
    const ended = await call();
    if (ended.code === 0 || performance.now() > deadline) return ended;
    await sleep(500);
  }
}

/** Every member answers a linearizable read with all these keys. */
export async function checkReads(site: EditSite, file: File, keys: readonly string[]): Promise<string[]> {
  const complaints = file.members.map(async (member) => {
    const read = await patiently(() => site.etcdctl(file, [member], "get", writtenPrefix, "--prefix", "--keys-only"));
    if (read.code !== 0) {
      site.note(`etcdctl get on ${member.name}: ${read.stderr}`);
      return [`${member.name} serves no new connection`];
    }
    const lost = keys.filter((key) => !read.stdout.split("\n").includes(key));
    return lost.length === 0 ? [] : [`${member.name} lacks ${lost.length} acknowledged writes`];
  });
  return (await Promise.all(complaints)).flat();
}

/** Two followers need no connection to serve, so all members but one lead in turn. */
export async function checkPeers(site: EditSite, file: File): Promise<string[]> {
  const { stdout } = await patiently(() => site.etcdctl(file, file.members, "member", "list"));
  const rows = stdout
    .trim()
    .split("\n")
    .map((line) => line.split(", "));
  const listed = rows.map(([, , name, peerUrl, , isLearner]) => `${name} ${peerUrl} ${isLearner}`).sort();
  const wanted = file.members.map((member) => `${member.name} ${urlOf(file, member, "peer")} false`).sort();
  if (listed.join() !== wanted.join()) return [`the member list is ${listed.join(", ")}`];
  for (const [id = "", , name] of rows.slice(1)) {
    for (const args of [
      ["move-leader", id],
      ["endpoint", "health"],
    ]) {
      const { code, stderr } = await patiently(() => site.etcdctl(file, file.members, ...args));
      if (code !== 0) return [`with ${name} as the leader, \`${args.join(" ")}\` fails: ${stderr.trim()}`];
    }
  }
  return [];
}

const fileFlags = ["cert-file", "key-file", "trusted-ca-file"].flatMap((flag) => [flag, `peer-${flag}`]);

/** The process of each member and the digests of its script and certificates, one in a line. */
export function stateOf(site: EditSite, members: readonly FileMember[]): string[] {
  const digestOf = (path = ""): string =>
    existsSync(path) ? createHash("sha256").update(readFileSync(path)).digest("hex").slice(0, 12) : "none";
  return members.flatMap((member) => [
    `${member.name} process ${site.pidOf(numberOf(member))}`,
    `${member.name} script ${digestOf(site.of(numberOf(member), "run"))}`,
    ...fileFlags.map((flag) => `${member.name} ${flag} ${digestOf(site.flag(numberOf(member), flag))}`),
  ]);
}

function runningFlags(site: EditSite, member: FileMember): ReadonlyMap<string, string> {
  const words = readFileSync(`/proc/${site.pidOf(numberOf(member))}/cmdline`, "utf8").split("\0");
  return new Map(words.map((word) => [word.slice(2, word.indexOf("=")), word.slice(word.indexOf("=") + 1)]));
}

const isShared = (certificates: NonNullable<FileTls["certificates"]>): certificates is Pair => "cert" in certificates;

function certificatesIn(path = ""): X509Certificate[] {
  const blocks = readFileSync(path, "utf8").match(/-+BEGIN CERTIFICATE-+[^-]+-+END CERTIFICATE-+/g) ?? [];
  return blocks.map((block) => new X509Certificate(block));
}

function unmetTls(site: EditSite, tls: FileTls, name: string, flags: ReadonlyMap<string, string>): string[] {
  const fingerprints = (path?: string): string =>
    certificatesIn(path)
      .map((one) => one.fingerprint256)
      .sort()
      .join();
  const has = (flag: string, given: Pick<Pair, "cert"> | undefined): boolean =>
    given === undefined || fingerprints(flags.get(flag)) === fingerprints(site.at(given.cert));
  const { certificates = {}, sans = [], peers, clients, revocation } = tls;
  const supplied = isShared(certificates) ? certificates : certificates[name];
  const names = certificatesIn(flags.get("cert-file"))[0]?.subjectAltName ?? "";
  const allowedName = flags.get("peer-cert-allowed-cn");
  const holds = {
    ca: clients === "any" || has("trusted-ca-file", tls.ca),
    "peer-ca": has("peer-trusted-ca-file", tls["peer-ca"] ?? tls.ca),
    certificates: has("cert-file", supplied) && has("peer-cert-file", supplied),
    sans: supplied !== undefined || sans.every((one) => names.includes(one)),
    peers: peers === undefined || (peers === "own") === (allowedName !== undefined),
    "peer-name": tls["peer-name"] === undefined || peers === "any" || allowedName === tls["peer-name"],
    clients: (clients === "any") !== (flags.get("client-cert-auth") === "true"),
    revocation: revocation !== true || flags.has("client-crl-file"),
  };
  return Object.entries(holds).flatMap(([field, isMet]) => (isMet ? [] : [`tls.${field}`]));
}

/** The processes run with the settings and certificates of the file. */
export function checkEffects(site: EditSite, { members, etcd, tls = {} }: File): string[] {
  return members.flatMap((member) => {
    const flags = runningFlags(site, member);
    const settings = Object.entries(etcd.settings ?? {});
    const unmet = settings
      .filter(([flag, value]) => flags.get(flag) !== (value && site.expand(value)))
      .map(([flag]) => flag);
    if (tls !== "off") unmet.push(...unmetTls(site, tls, member.name, flags));
    return unmet.length === 0 ? [] : [`${member.name} does not follow ${unmet.join(", ")}`];
  });
}
