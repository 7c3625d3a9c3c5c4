/** Reading only the end of a WAL gives the verdict that all of it gives. */
import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { readWalIdentity } from "../../src/adapters/etcd/wal-identity.ts";
import { openLocalShell } from "../../src/adapters/host/local-host.ts";
import { ShellHost } from "../../src/adapters/host/shell-host.ts";
import { MemberFiles } from "../../src/data/salvage/member-files.ts";
import { readFiles, type FilesRead } from "../../src/engine/recovery/read-files.ts";
import { readLoneCopy } from "../../src/engine/recovery/read-lone-copy.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { HandCluster } from "../upgrade-check/by-hand.ts";

async function fillOneSegment({ first }: HandCluster) {
  const body = JSON.stringify({ key: btoa("large"), value: Buffer.alloc(1_000_000, "v").toString("base64") });
  for (let count = 0; count < 68; count += 1)
    await (await fetch(`${first.url}/v3/kv/put`, { method: "POST", body })).text();
}

async function restore(cluster: HandCluster) {
  const { data, flags } = cluster.first;
  const snapshot = join(cluster.folder, "snapshot.db");
  await cluster.insist("snapshot", "save", snapshot);
  await cluster.stop();
  rmSync(data, { recursive: true });
  const member = ["name", "data-dir", "initial-cluster", "initial-advertise-peer-urls"].map(
    (flag) => `--${flag}=${flags[flag]}`,
  );
  await cluster.insist("snapshot", "restore", snapshot, ...member, "--initial-cluster-token=second");
  await cluster.startAll();
}

const verdictOf = ({ store, damage, snapshot, log }: FilesRead) => ({
  members: store?.members.map(({ id }) => id),
  damage: damage?.kind,
  snapshot,
  hasV2Writes: log.lastV2Index > (snapshot?.index ?? 0n),
  end: [log.lastTerm, log.lastIndex, log.commit],
});

/** @returns whether older segments were left unread */
async function readBothWays({ folder, first }: HandCluster) {
  const host = new ShellHost("m1", () => openLocalShell("m1"), { state: folder, readIdentity: readWalIdentity });
  onTestFinished(() => host.close());
  const sample = sampleSpec().members[0]!;
  const peer = { ...sample.peer, url: first.flags["listen-peer-urls"]! };
  const member = { ...sample, peer, paths: { ...sample.paths, data: first.data } };
  const files = new MemberFiles(host, member);
  const reading = { files, version: first.version, served: undefined, copy: join(folder, "copy"), isStopped: true };
  const act = vi.spyOn(host, "act");
  const brief = await readLoneCopy({ spec: { ...sampleSpec(), members: [member] } }, reading, false);
  const asked = act.mock.calls.flatMap(([actions]) => actions);
  const listings = asked.filter((action) => action.do === "list-files" && action.path.endsWith("/snap")).length;
  const verdict = verdictOf(await readFiles(reading));
  expect(verdictOf(brief)).toEqual(verdict);
  return { ...verdict, listings, isBrief: brief.log.hasUnreadStart === true };
}

test("an ordinary WAL is read from its newest segment on", async () => {
  const cluster = await HandCluster.start({ version: "3.5.30" });
  await fillOneSegment(cluster);
  await cluster.stop("SIGKILL");
  expect(await readBothWays(cluster)).toMatchObject({ isBrief: true, damage: undefined, listings: 1 });
});

test("a write of the v2 API in an older segment is found", async () => {
  const cluster = await HandCluster.start({ version: "3.5.30", flags: { "enable-v2": "true" } });
  await cluster.v2("PUT", "keys/network/config", "value=1");
  await fillOneSegment(cluster);
  await cluster.stop();
  expect(await readBothWays(cluster)).toMatchObject({ isBrief: false, hasV2Writes: true });
});

test("after a restore with 3.4, the earlier members are no voters, and a lost snapshot is damage", async () => {
  const cluster = await HandCluster.start({ version: "3.4.23" });
  await cluster.insist("put", "first", "1");
  await restore(cluster);
  await fillOneSegment(cluster);
  await cluster.stop();
  expect((await readBothWays(cluster)).members).toHaveLength(1);

  const snap = join(cluster.first.data, "member/snap");
  for (const name of readdirSync(snap).filter((one) => one.endsWith(".snap"))) rmSync(join(snap, name));
  expect(await readBothWays(cluster)).toMatchObject({ damage: "lost-snapshot" });
});
