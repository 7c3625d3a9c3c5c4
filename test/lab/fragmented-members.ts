/** Three members on the loopback of one host, with the certificates in /srv/secrets. etcdctl stages their files. */
import { expect } from "vitest";
import type { Lab } from "./lab.ts";

type Host = ReturnType<Lab["host"]>;

interface DatabaseFile {
  readonly bytes: number;
  readonly freePercent: number;
  readonly leads: boolean;
}

export interface FragmentedMembers {
  /** About three quarters of the files of these two are free. */
  readonly leader: string;
  readonly follower: string;
  /** About a quarter of this follower's file is free. */
  readonly spared: string;
  urlOf(name: string): string;
  files(): Promise<Record<string, DatabaseFile>>;
  keys(): Promise<string[]>;
  /** "NAME starts" and "NAME ends", in the order in which the members logged them. */
  defragmentations(): Promise<string[]>;
}

interface Status {
  readonly header: { readonly member_id: number };
  readonly leader: number;
  readonly dbSize: number;
  readonly dbSizeInUse: number;
}

const names = ["m1", "m2", "m3"] as const;
const urlOf = (name: string): string => `https://127.0.0.1:${name.slice(1)}2379`;
const peerUrlOf = (name: string): string => `http://127.0.0.1:${name.slice(1)}2380`;
const logFile = "/srv/members.log";

const etcdctl = (...asked: readonly string[]): string =>
  `etcdctl --cacert /srv/secrets/ca.crt --cert /srv/secrets/client.crt --key /srv/secrets/client.key \
    --command-timeout 60s --endpoints ${asked.map(urlOf).join()}`;

/** The members append to one log, which so has the order of their lines. A busy machine must not cause an election. */
const start = (name: string): string =>
  `systemd-run --unit ${name} sh -c '/usr/local/bin/etcd --name ${name} \
    --data-dir /srv/${name} --election-timeout 5000 \
    --listen-client-urls ${urlOf(name)} --advertise-client-urls ${urlOf(name)} \
    --listen-peer-urls ${peerUrlOf(name)} --initial-advertise-peer-urls ${peerUrlOf(name)} \
    --initial-cluster ${names.map((one) => `${one}=${peerUrlOf(one)}`).join()} \
    --cert-file /srv/secrets/client.crt --key-file /srv/secrets/client.key \
    --trusted-ca-file /srv/secrets/ca.crt --client-cert-auth 2>&1 | sed -u "s/^/${name} /" >>${logFile}'`;

async function filesOn(host: Host): Promise<Record<string, DatabaseFile>> {
  const answers = JSON.parse(await host.must(`${etcdctl(...names)} endpoint status -w json`)) as {
    Endpoint: string;
    Status: Status;
  }[];
  return Object.fromEntries(
    names.map((name) => {
      const { header, leader, dbSize, dbSizeInUse } = answers.find(({ Endpoint }) => Endpoint === urlOf(name))!.Status;
      const freePercent = 100 - (100 * dbSizeInUse) / dbSize;
      return [name, { bytes: dbSize, freePercent, leads: header.member_id === leader }];
    }),
  );
}

/** Deletes these keys and their history. */
async function discard(host: Host, prefix: string): Promise<void> {
  const deleted = await host.must(`${etcdctl("m1")} del --prefix ${prefix} -w json`);
  const { revision } = (JSON.parse(deleted) as { header: { revision: number } }).header;
  await host.must(`${etcdctl("m1")} compact --physical ${revision}`);
}

export async function startFragmentedMembers(host: Host): Promise<FragmentedMembers> {
  const waiting = { timeout: 120_000, interval: 500 };
  await host.must(names.map(start).join(" && "));
  await expect.poll(async () => (await host.exec(`${etcdctl(...names)} endpoint health`)).code, waiting).toBe(0);
  // Larger values would leave much free space of their own, as etcd writes their pages anew.
  await host.must(
    `for key in $(seq -f kept/%g 30) $(seq -f late/%g 10) $(seq -f early/%g 80); do
      head -c 100000 /dev/zero | tr '\\0' x | ${etcdctl("m1")} put $key || exit 1
    done`,
    waiting,
  );
  const first = await filesOn(host);
  const leader = names.find((name) => first[name]!.leads)!;
  const [spared, follower] = names.filter((name) => name !== leader) as [string, string];
  /** etcd counts pages as free only at a later commit, which a lease causes. */
  const freeIn = async (name: string): Promise<number> => {
    await host.must(`${etcdctl("m1")} lease grant 600`);
    return (await filesOn(host))[name]!.freePercent;
  };
  await discard(host, "early/");
  await expect.poll(() => freeIn(spared), waiting).toBeGreaterThan(55);
  await host.must(`${etcdctl(spared)} defrag`);
  await discard(host, "late/");
  await expect.poll(() => freeIn(spared), waiting).toBeGreaterThan(10);
  for (const name of [leader, follower]) await expect.poll(() => freeIn(name), waiting).toBeGreaterThan(60);
  return {
    leader,
    follower,
    spared,
    urlOf,
    files: () => filesOn(host),
    keys: async () => (await host.must(`${etcdctl("m1")} get "" --prefix --keys-only`)).split("\n").filter(Boolean),
    defragmentations: async () =>
      [...(await host.must(`cat ${logFile}`)).matchAll(/^(m\d) .*"msg":"(starting|finished) defragment"/gm)].map(
        ([, name, verb]) => `${name} ${verb === "starting" ? "starts" : "ends"}`,
      ),
  };
}
