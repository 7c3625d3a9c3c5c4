/** The backups, archives, exported keys, saved histories and rehearsals of each release. */
import { globSync } from "node:fs";
import { expect } from "vitest";
import { readLastTaken } from "../../src/data/backup/last-taken.ts";
import { said } from "../support/ended.ts";
import { pki } from "../control-plane/node.ts";
import { valuesIn } from "./json-keys.ts";
import type { Opened } from "./opened.ts";
import { clientPort } from "./workspace.ts";
import { testsOf } from "./writers.ts";

const tags = { tags: ["promise/stored-data"] };
const ofOne = testsOf("one-member", tags);
const ofThree = testsOf("three-members", tags);
const ofLocations = testsOf("locations", tags);
const withoutEtcd = true;

interface Listing {
  readonly backups: readonly { readonly name: string; readonly stale?: unknown; readonly extra?: boolean }[];
  readonly rehearsals?: readonly object[];
}

const numbersIn = (desk: Opened): number[] => desk.backupsIn().map((name) => Number.parseInt(name, 10));

async function valueOf(opened: Opened, key: string, ...source: readonly string[]): Promise<string> {
  const ended = await opened.quorate("keys", "get", key, ...source);
  expect(ended.code, said(ended)).toBe(0);
  return ended.stdout.trim();
}

ofOne("backed-up", "its backup is listed alike and passes its test, and its archive is read", {}, async (cluster) => {
  const { backups, rehearsals } = cluster.printed<Listing>("backups");
  expect(backups).toHaveLength(1);
  expect(await cluster.json("backups")).toMatchObject({
    backups: [{ ...backups[0], ageMs: expect.any(Number), rpoMs: expect.any(Number) }],
    ...(rehearsals && { rehearsals }),
  });
  await cluster.must("backup", "verify");
  const end = ["--from", "latest", "--revision", "latest"];
  expect(await valueOf(cluster, "/b", ...end)).toBe("in the archive");
  expect(await valueOf(cluster, "/c", ...end)).toBe("in a second segment");
});

ofOne<{ archived: unknown }>(
  "backed-up",
  "its archive is restored to its end, and its exported keys are imported",
  { only: ["dc419e5", "1b0bec2", "f9c5b45"], gate: ["dc419e5"] },
  async (cluster) => {
    await cluster.etcdctl("del", "/a", "/d");
    await cluster.must("restore", "--revision", "latest", "--yes");
    expect(await cluster.content()).toEqual(cluster.facts.archived);
    await cluster.etcdctl("del", "/c");
    await cluster.must("import", "keys", "keys.jsonl", "--prefix", "/c", "--yes");
    expect(await cluster.etcdctl("get", "/c", "--print-value-only")).toContain("in a second segment");
  },
);

ofOne(
  "history-saved",
  "its saved history undoes a deletion after a compaction",
  { only: ["5bd26f2"] },
  async (cluster) => {
    const written = JSON.parse(await cluster.etcdctl("put", "/other", "1", "-w", "json")) as {
      header: { revision: number };
    };
    await cluster.etcdctl("compact", "--physical", String(written.header.revision));
    const ended = await cluster.quorate("keys", "undelete", "--prefix", "/app/", "--yes", "--json");
    expect(ended.code, said(ended)).toBe(0);
    const sources = [expect.objectContaining({ kind: "history", keys: 2 })];
    expect(valuesIn(ended.stdout)).toContainEqual(
      expect.objectContaining({ deletions: [expect.objectContaining({ sources })] }),
    );
    expect(await cluster.etcdctl("get", "/app/a", "--print-value-only")).toContain("saved");
  },
);

ofOne(
  "backed-up-elsewhere",
  "its note of the last backup is read whole, and leads there",
  { only: ["f310340"] },
  async (cluster) => {
    const [note] = globSync("home/.local/state/quorate/clusters/*/**/last-backup.json", { cwd: cluster.folder });
    const records = cluster.at(note!.split("/").slice(0, 6).join("/"));
    expect({ format: 1, ...(await readLastTaken([records])) }).toEqual(cluster.parsed(note!));
    expect(said(await cluster.quorate("backups", ...cluster.target()))).toMatch(/--vault\s+\S+\/elsewhere/);
  },
);

ofThree(
  "v2-deleted",
  "its backup gives back the keys of the v2 API",
  { only: ["3ee41af"], gate: [] },
  async (cluster) => {
    expect(await cluster.json("plan")).toMatchObject({ problems: [] });
    expect(await cluster.v2("GET", "/network/config")).toContain("Key not found");
    await cluster.must("restore", "latest", "--yes");
    expect(JSON.parse(await cluster.v2("GET", "/network/config"))).toMatchObject({ node: { value: "vxlan" } });
  },
);

ofThree(
  "control-plane-saved",
  "its backup gives back the control plane's files",
  { gate: ["3ee41af", "3c503d9"], withoutEtcd },
  async (cluster) => {
    const files = cluster.parsed<Record<string, string>>("node.json");
    await cluster.must("backup", "control-plane", "--out", "saved");
    for (const path of [`${pki}/etcd/ca.key`, `${pki}/sa.pub`, "/srv/enc/enc.yaml"])
      expect(cluster.read(`saved/root${path}`)).toBe(files[path]);
    expect(cluster.read("saved/manifests/etcd.yaml")).toBe(files["/etc/kubernetes/manifests/etcd.yaml"]);
    expect(cluster.read("saved/kubeadm.yaml")).toContain("controlPlaneEndpoint: api.example:6443");
  },
);

ofThree("without-quorum", "its stale copy stays stale, and is read by its name", { withoutEtcd }, async (cluster) => {
  const name = cluster.backupsIn().at(-1)!;
  const [signed] = cluster.read(`vault/backups/${name}/manifest.jsonl`).split("\n");
  expect(JSON.parse(signed!)).toMatchObject({ format: 2 });
  const { backups } = await cluster.json<Listing>("backups");
  expect(backups.filter(({ stale }) => stale).map((backup) => backup.name)).toEqual([name]);
  expect(await valueOf(cluster, "/app/kept", "--from", name)).toBe("1");
});

ofLocations("pinned", "its pin keeps and names a backup, and one that it has ended does not", {}, async (desk) => {
  await desk.must("backup");
  expect(numbersIn(desk)).toEqual([1, 3]);
  expect(await valueOf(desk, "/a", "--from", "kept")).toBe("pinned");
});

ofLocations(
  "copied",
  "its copy lacks nothing, and is enough without the first location",
  { only: ["dccb3b4", "f9c5b45"], gate: ["dccb3b4"] },
  async (desk) => {
    expect(await desk.json("backup", "copy", "--to", "./offsite")).toMatchObject({ copied: [], problems: [] });
    desk.remove("vault");
    await desk.must("backup", "verify", "kept", "--vault", "./offsite");
    const source = ["--from", "kept", "--revision", "latest", "--vault", "./offsite"];
    expect(await valueOf(desk, "/a", ...source)).toBe("written afterwards");
  },
);

ofLocations(
  "scheduled",
  "its scheduled backup stays beside today's extra one",
  { only: ["dccb3b4", "f9c5b45"] },
  async (desk) => {
    await desk.must("backup");
    expect(numbersIn(desk)).toEqual([1, 2]);
  },
);

ofLocations(
  "extra",
  "its extra backup is known as one, and displaces no scheduled backup",
  { only: ["f9c5b45"] },
  async (desk) => {
    await desk.must("backup", "prune");
    expect(numbersIn(desk)).toEqual([1, 2]);
    const { backups } = await desk.json<Listing>("backups");
    expect(backups.filter(({ extra }) => extra).map(({ name }) => name)).toEqual(desk.backupsIn().slice(1));
    expect(await valueOf(desk, "/a", "--from", "latest")).toBe("spoilt");
  },
);

ofLocations(
  "restored",
  "a cluster that it has restored finds its predecessor's backups",
  { only: ["dccb3b4", "f9c5b45"], gate: ["dccb3b4"] },
  async (desk) => {
    expect(await valueOf(desk, "/a", "--from", "latest", "--endpoints", `127.0.0.1:${clientPort(1)}`)).toBe(
      "of the source",
    );
  },
);
