/** The records that only rare commands write: each release from 1b0bec2 on writes them, and today's build uses them. */
import { existsSync, readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "vitest";
import { adoptedNames } from "../../../src/adapters/pki/adopted-names.ts";
import * as library from "../../../src/index.ts";
import { freePorts } from "../../support/free-ports.ts";
import { ReleasedCluster } from "../released-cluster.ts";
import { importBuilt, type Release } from "../releases.ts";

export function recordsOf(release: Release): void {
  const cluster = new ReleasedCluster(release);
  const record = (path: string): string => cluster.at(`.quorate/trial/${path}`);
  afterAll(() => cluster.leave());

  beforeAll(async () => {
    await cluster.initByRelease();
    await cluster.releasedMust("up", "--yes");
    await cluster.etcdctl("put", "kept", "1");
  });

  async function inWorld<T>(build: typeof library, work: (world: library.World) => Promise<T>): Promise<T> {
    const world = await build.openWorld(await build.loadSpec(cluster.at("cluster.yaml")));
    return work(world).finally(() => world.close());
  }

  it("the report of a drill is listed alike", async () => {
    // On a busy machine it may be inconclusive, which is a report too.
    await cluster.released("drill", "transfer-leadership", "--yes", "--name", "trial");
    const { drills } = JSON.parse((await cluster.releasedMust("drills", "--json")).stdout) as { drills: object[] };
    expect(drills).toHaveLength(1);
    expect(await cluster.json("drills")).toMatchObject({ drills });
  });

  it("a restore that was killed after it replaced data is undone", async () => {
    await cluster.releasedMust("backup", "--no-verify");
    await cluster.etcdctl("put", "after the backup", "2");
    const content = await cluster.content();
    await cluster.releasedUntil("exchange-data", "restore", "latest", "--yes");
    expect(existsSync(record("members/etcd-0/state/restore.before.json"))).toBe(true);
    await cluster.must("restore", "--undo", "--yes");
    expect(await cluster.content()).toEqual(content);
  });

  it("the rotation of a CA that was killed is finished, with the CA that it had made", async () => {
    const trusted = (): string[] =>
      readFileSync(record("members/etcd-0/certificates/trial/live/ca.pem"), "utf8").match(
        /-----BEGIN[^]+?END CERTIFICATE-----/g,
      )!;
    const [old] = trusted();
    await cluster.releasedUntil("trust-cas", "certs", "rotate-ca", "--yes");
    await cluster.releasedUntil("adopt-ca", "up", "--yes");
    const cas = JSON.parse(readFileSync(record("pki/cas.json"), "utf8")) as { trusted: string };
    await cluster.must("up", "--yes");
    expect(trusted()).toHaveLength(1);
    expect(trusted()).not.toContain(old);
    expect(cas.trusted).toContain(trusted()[0]);
    await cluster.must("health");
  });

  it("the names of an adopted member's certificate are read alike", async () => {
    const pem = readFileSync(record("members/etcd-0/certificates/trial/live/peer.pem"), "utf8");
    await inWorld(await importBuilt(release.folder, "index.js"), ({ authority }) =>
      authority.memory!.recordPeer("etcd-0", pem),
    );
    const { members } = JSON.parse(readFileSync(record("pki/peer-names.json"), "utf8")) as {
      members: Record<string, string[]>;
    };
    expect(Object.keys(members)).toEqual(["etcd-0"]);
    expect(adoptedNames(record("pki"), "etcd-0")).toEqual(members["etcd-0"]);
  });

  it("an unexpected member is still known after the others have stopped", async () => {
    const peerUrl = `https://127.0.0.1:${(await freePorts(1))[0]}`;
    // etcd adds no member in the first seconds after a restart.
    const add = (): Promise<string> => cluster.etcdctl("member", "add", "odd", "--learner", `--peer-urls=${peerUrl}`);
    await expect.poll(add, { timeout: 60_000, interval: 1_000 }).toContain("added");
    await cluster.released("stop", "--yes");
    expect(await inWorld(library, ({ ledger }) => ledger.unexpectedMembers())).toMatchObject([{ peerUrls: [peerUrl] }]);
  });
}
