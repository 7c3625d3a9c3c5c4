/** What `status` and doctor say about full and read-only disks, on one, two or all three hosts. */
import { describe, expect, test } from "vitest";
import type { DiskFact } from "../../src/adapters/host/host.ts";
import { disksOf } from "../../src/adapters/host/observe/observe-disk.ts";
import { Sections } from "../../src/adapters/host/observe/observe-sections.ts";
import { namesText } from "../../src/base/errors/advice.ts";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { evidenceOf, type Answers } from "../../src/engine/diagnosis/evidence/of-observation.ts";
import { judgeNamed } from "../../src/engine/diagnosis/judges/every-judge.ts";
import { repairFor } from "../../src/engine/diagnosis/repair.ts";
import { judgeCluster } from "../../src/engine/diagnosis/verdict/judge-cluster.ts";
import { disksOn, diskStateOf } from "../../src/engine/observe/disk-room.ts";
import { diskWarnings } from "../../src/render/disk-text.ts";
import { answering, hostWith, refusing, specAt } from "../causes/evidence.ts";
import { finds } from "./sample-evidence.ts";

const mebibyte = 2 ** 20;
const roomy: DiskFact = { real: "/data", mount: "/data", freeBytes: 2 ** 33, readOnly: false, noExec: false };
const sick = { full: { ...roomy, freeBytes: 0 }, "read-only": { ...roomy, readOnly: true } };
const spec = specAt("10.64.3.7", "10.64.3.8", "10.64.3.9");
const names = spec.members.map(({ name }) => name);

interface Scene {
  readonly disk: DiskFact;
  readonly on: readonly string[];
  /** Their members have crashed, with these last lines. */
  readonly log?: readonly string[] | undefined;
  readonly state?: "failed" | "starting" | "stopped";
}

function answersTo({ disk, on, log, state = "failed" }: Scene): Answers {
  const isDown = (name: string): boolean => log !== undefined && on.includes(name);
  const hasQuorum = names.filter(isDown).length < 2;
  const each = <T>(value: (name: string, id: string, data: string) => T): Record<string, T> =>
    Object.fromEntries(spec.members.map(({ name, paths }, index) => [name, value(name, `${index + 1}`, paths.data)]));
  const members = spec.members.map(({ name, peer, client }, index) => {
    return { id: `${index + 1}`, name, isLearner: false, peerUrls: [peer.url], clientUrls: [client.url] };
  });
  const listing = { clusterId: "c1", members };
  return {
    spec,
    observation: {
      at: Date.now(),
      trust: {},
      hosts: each((name, id, data) => {
        const disks = { [data]: on.includes(name) ? disk : roomy };
        return hostWith(id, isDown(name) ? { state, logTail: log ?? [] } : {}, { disks, databaseBytes: mebibyte });
      }),
      etcd: each((name, id) => (isDown(name) ? refusing : answering(id, hasQuorum ? "1" : "0", { listing }))),
    },
    reads: each((name) => (hasQuorum && !isDown(name) ? { tookMilliseconds: 1 } : undefined)),
  };
}

function evidenceFor(scene: Scene): ClusterEvidence {
  const answers = answersTo(scene);
  return evidenceOf(answers, judgeCluster(answers));
}

const fatal = (msg: string, error: string): string[] => [
  JSON.stringify({ level: "fatal", ts: new Date(), msg, error }),
];
const endings = {
  "no line": [],
  "no space": fatal("failed to commit tx", "write /data/member/snap/db: no space left on device"),
  "a damaged WAL": fatal("failed to read WAL, cannot be repaired", "wal: crc mismatch"),
};

test.each([
  [{ freeBytes: 512 * mebibyte, isReadOnly: false }, undefined, "enough"],
  [{ freeBytes: 511 * mebibyte, isReadOnly: false }, undefined, "low"],
  [{ freeBytes: 1_000 * mebibyte, isReadOnly: false }, 800 * mebibyte, "low"],
  [{ freeBytes: 2 * mebibyte, isReadOnly: false }, undefined, "full"],
  [{ freeBytes: 0, isReadOnly: true }, undefined, "read-only"],
])("%j beside a database of %s bytes is %s", (disk, databaseBytes, state) => {
  expect(diskStateOf(disk, databaseBytes)).toBe(state);
});

test("the WAL's disk counts only where it is another, and a disk that was not read is left out", () => {
  const paths = { data: "/data", walDir: "/wal" };
  const apart = disksOn(
    { disks: { "/data": roomy, "/wal": { ...sick.full, mount: "/wal" } }, databaseBytes: 9 },
    paths,
  );
  expect(apart.map(({ holds, state }) => `${holds} ${state}`)).toEqual(["data enough", "wal full"]);
  expect(diskWarnings([{ member: "a", disks: apart }, { member: "b" }])).toEqual(["a has a full disk"]);
  expect(disksOn({ disks: { "/data": roomy, "/wal": roomy }, databaseBytes: 9 }, paths)).toHaveLength(1);
  expect(disksOn({ disks: {}, databaseBytes: undefined }, paths)).toEqual([]);
});

test.each([
  ["rw", "read-only"],
  ["ro", "enough"],
])("where /run is mounted %s, a read-only disk is %s", (run, state) => {
  const mounts = `1 0 8:1 / / ro - ext4 /dev/sda1 rw\n2 1 0:9 / /run ${run} - tmpfs tmpfs rw`;
  const bodies = { disks: "9999999 4096 9 9", existing: "/data", real: "/data", mounts };
  const sections = new Sections(
    Object.entries(bodies).map(([key, text]) => ({ key, words: [], body: Buffer.from(text) })),
  );
  const disks = disksOf(sections, ["/data"]);
  expect(disksOn({ disks, databaseBytes: 9 }, { data: "/data" })).toMatchObject([{ state }]);
});

describe.each(["full", "read-only"] as const)("a disk that is %s", (fault) => {
  const disk = sick[fault];

  test("leaves the verdict healthy while its member serves, and comes before too little CPU", () => {
    const evidence = evidenceFor({ disk, on: ["c"] });
    expect(evidence.verdict?.state).toBe("healthy");
    const judges = [finds("too-little-cpu", { impact: "member" }), judgeNamed(`disk-${fault}`) ?? finds("none")];
    expect(diagnose(evidence, judges).findings.map(({ id }) => id)).toEqual([`disk-${fault}`, "too-little-cpu"]);
  });

  test.each(["failed", "starting", "stopped"] as const)(
    "is named by status when the unit is %s without a word",
    (state) => {
      const { causes } = judgeCluster(answersTo({ disk, on: ["c"], log: [], state }));
      expect(causes.map(({ id }) => id)).toEqual([`disk-${fault}`]);
    },
  );

  describe.each([[["c"]], [["b", "c"]], [["a", "b", "c"]]])("on %j", (on) => {
    test.each(Object.entries(endings))("is mended before any repair, after %s", (_, log) => {
      const evidence = evidenceFor({ disk, on, log });
      const diagnosis = diagnose(evidence);
      const ofDisk = diagnosis.findings.filter(({ id }) => id === `disk-${fault}`);
      expect(ofDisk.flatMap(({ members }) => members)).toEqual(on);
      const mending = fault === "full" ? /^free at least 512 MiB/ : /mount it writable/;
      expect(diagnosis.findings[0]?.steps[0]?.text).toMatch(mending);
      expect(diagnosis.findings[0]?.steps[0]?.text).toContain(` of ${namesText(on)}`);
      expect(evidence.verdict?.steps?.[0]?.text).toMatch(mending);
      expect(repairFor(diagnosis, evidence).kind).toBe("none");
    });

    test("has a successor as a way out only beside a quorum", () => {
      const { findings } = diagnose(evidenceFor({ disk, on, log: [] }));
      const ways = findings[0]?.remedies.filter((remedy) => remedy.if !== undefined).map(({ kind }) => kind);
      const last = [["replace-host"], ["recover"], []][on.length - 1] ?? [];
      expect(ways).toEqual(["replace-disk", ...last]);
    });
  });
});

test("little room is a note, which leaves the cluster healthy", () => {
  const { state, notes } = diagnose(evidenceFor({ disk: { ...roomy, freeBytes: 440 * mebibyte }, on: ["c"] }));
  expect(state).toBe("healthy");
  expect(notes.map(({ what }) => what)).toEqual(["the data disk of c has only 440 MiB free, and should have 512 MiB"]);
});

test("a denial in the host's audit log explains a refused file", () => {
  const evidence = evidenceFor({
    disk: roomy,
    on: ["c"],
    log: fatal("failed", "open /data/member: permission denied"),
  });
  const withDenial = (at: number): ClusterEvidence => {
    const denials = [{ at, text: 'avc:  denied  { read } for  pid=812 comm="etcd" name="member" permissive=0' }];
    const members = evidence.members.map((one) =>
      one.host?.state === "reached" ? { ...one, host: { ...one.host, denials } } : one,
    );
    return { ...evidence, members };
  };
  expect(diagnose(withDenial(Date.now())).findings).toMatchObject([{ id: "selinux-denied", certainty: "likely" }]);
  expect(diagnose(withDenial(Date.now() - 86_400_000)).findings).toMatchObject([{ id: "permission-denied" }]);
});
