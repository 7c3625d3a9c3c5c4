/** What etcd's own tools see. Nothing here asks quorate, and nothing changes a key or a revision. */
import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { until } from "../support/until.ts";
import { nameOf } from "./case.ts";
import { certificateFlags } from "./login.ts";
import { urlAt, type Site } from "./site.ts";
import type { Subject } from "./subject.ts";
import { endProcesses } from "../support/processes.ts";

/** The time for an answer. A look that would show a broken rule is repeated with the longer one. */
export const quickMs = 1_500;
export const patientMs = 8_000;

export interface Seen {
  readonly url: string;
  /** A transaction with a put went through Raft and was applied. */
  readonly writes: boolean;
  /** The revision of each key below /kept/; undefined when the endpoint gave no answer. */
  readonly keys?: Readonly<Record<string, number>>;
  readonly clusterId?: string;
  readonly revision?: number;
  readonly term?: number;
  readonly error?: string;
}

export interface Look {
  /** Each member at the port where it really listens. */
  readonly members: readonly (Seen & { readonly pid: number | undefined })[];
  /** The endpoints that quorate is given. */
  readonly endpoints: readonly Seen[];
}

interface Range {
  readonly kvs?: readonly { readonly key: string; readonly mod_revision: number }[];
}

interface Answer extends Range {
  readonly header: { readonly revision: number; readonly raft_term?: number };
  readonly responses?: readonly { readonly Response: { readonly response_range?: Range; ResponseRange?: Range } }[];
}

/** Its condition is false, so it puts nothing and reads the keys. An alarm refuses it as it refuses a put. */
const probe = 'version("/absent") > "0"\n\nput /absent value\n\nget /kept/ --prefix\n\n';

/** @param tries connections to make; behind a balancer each may lead to another member */
export async function ask(site: Subject, url: string, timeoutMs: number, tries = 1): Promise<Seen> {
  const limits = [`--dial-timeout=${timeoutMs}ms`, `--command-timeout=${timeoutMs}ms`];
  const flags = [`--endpoints=${url}`, ...limits, ...certificateFlags(site), "-w=json"];
  const etcdctl = site.program("etcdctl");
  // The transaction of etcdctl has no time limit of its own.
  const written = await site.run("timeout", [`${timeoutMs / 1_000}`, etcdctl, "txn", ...flags], probe);
  if (written.code === 0) return { url, writes: true, ...contentOf(written.stdout) };
  if (tries > 1) return ask(site, url, timeoutMs, tries - 1);
  const error = /^Error: *(.*)/m.exec(written.stderr)?.[1] ?? "no answer in time";
  const read = await site.run(etcdctl, ["get", "/kept/", "--prefix", "--consistency=s", ...flags]);
  return { url, writes: false, error, ...(read.code === 0 && contentOf(read.stdout)) };
}

export function contentOf(output: string): Omit<Seen, "url" | "writes"> {
  const answer = JSON.parse(output) as Answer;
  const response = answer.responses?.[0]?.Response;
  const { kvs = [] } = response?.response_range ?? response?.ResponseRange ?? answer;
  return {
    keys: Object.fromEntries(kvs.map(({ key, mod_revision }) => [atob(key), mod_revision])),
    // The ID has more digits than a number holds.
    clusterId: BigInt(/"cluster_id":(\d+)/.exec(output)?.[1] ?? 0).toString(16),
    revision: answer.header.revision,
    term: answer.header.raft_term ?? 0,
  };
}

export async function look(site: Site, urls: readonly string[], timeoutMs = quickMs): Promise<Look> {
  const members = await Promise.all(
    site.members.map(async (member) => {
      const url = site.listensAt(member);
      const seen = site.pidOf(member) === undefined ? silent(url) : await ask(site, url, timeoutMs);
      return { ...seen, pid: site.pidOf(member) };
    }),
  );
  const endpoints = await Promise.all(
    urls.map(async (url) => {
      if (url === site.front) return ask(site, url, timeoutMs, site.members.length);
      return members.find((member) => member.url === url) ?? silent(url);
    }),
  );
  return { members, endpoints };
}

const silent = (url: string): Seen => ({ url, writes: false, error: "no process listens" });

/** Whether nothing has changed between two looks. An election, even a short one, is a change. */
export function isSame(one: Look, other: Look): boolean {
  const essenceOf = ({ members, endpoints }: Look): string =>
    JSON.stringify([
      members.map(({ pid, writes, keys, clusterId, term }) => [pid, writes, keys, clusterId, writes && term]),
      endpoints.map(({ writes }) => writes),
    ]);
  return essenceOf(one) === essenceOf(other);
}

export function describeLook({ members, endpoints }: Look): string {
  const others = endpoints.filter(({ url }) => !members.some((member) => member.url === url));
  const described = [
    ...members.map((seen, member) => `${nameOf(member)} ${describeSeen(seen)}`),
    ...others.map((seen) => `${seen.url} ${describeSeen(seen)}`),
  ];
  return described.join("; ");
}

function describeSeen({ writes, error, keys, revision, clusterId, term }: Seen): string {
  const state = writes ? "writes" : `cannot write (${error})`;
  if (keys === undefined) return state;
  return `${state}, ${Object.keys(keys).length} keys, revision ${revision}, term ${term}, cluster ${clusterId}`;
}

/** The keys in a snapshot or in a member's database, read from a copy. @returns none when etcd cannot read it */
export async function keysInDatabase(site: Site, database: string): Promise<string[]> {
  const work = mkdtempSync(site.at("tmp", "judge-"));
  const client = urlAt(site.port("tool", 0));
  const data = `--data-dir=${join(work, "data")}`;
  const restored = await site.run(site.program("etcdutl"), [
    "snapshot",
    "restore",
    database,
    "--skip-hash-check",
    data,
  ]);
  if (restored.code !== 0) return [];
  const listen = [`--listen-client-urls=${client}`, `--listen-peer-urls=${urlAt(site.port("tool", 1))}`];
  const flags = [
    data,
    ...listen,
    `--advertise-client-urls=${client}`,
    "--heartbeat-interval=20",
    "--election-timeout=200",
  ];
  const pid = site.launch(site.program("etcd"), flags, join(work, "log"));
  let keys: Seen["keys"];
  try {
    await until(async () => (keys = (await ask(site, client, patientMs)).keys) !== undefined);
  } finally {
    await endProcesses([pid]);
  }
  rmSync(work, { recursive: true });
  return Object.keys(keys ?? {});
}
