/** Every fault on one of the lab's set-ups: one staging serves doctor, the repair and the checks. */
import { join } from "node:path";
import { afterAll, beforeEach, expect, test } from "vitest";
import { SetUpCluster } from "../../lab/set-ups/cluster.ts";
import { Shell } from "../../lab/set-ups/shell.ts";
import type { SetUp } from "../../lab/set-ups/set-up.ts";
import { expectEditTakesEffect, expectUntouched, expectWhole } from "./checks.ts";
import { insist, makeLeader, putKeys, type Keys } from "../../harness/etcdctl.ts";
import { faults, type FaultName } from "../../harness/faults.ts";

interface Case {
  readonly fault: FaultName;
  /** The members that it hits, by their index. The first member leads. */
  readonly hits: readonly [number, ...number[]];
  /** Without `overSsh`, quorate runs on the host of the first member that is hit. */
  readonly overSsh?: boolean;
  readonly repair: "doctor --fix" | "recover";
  /** The owner edits the settings afterwards. */
  readonly isEdited?: boolean;
}

const cases: readonly Case[] = [
  { fault: "a stopped member", hits: [1], repair: "doctor --fix" },
  { fault: "a damaged WAL", hits: [1], repair: "doctor --fix", isEdited: true },
  { fault: "an emptied directory", hits: [2], repair: "doctor --fix" },
  { fault: "a damaged database", hits: [1], repair: "doctor --fix" },
  { fault: "a damaged database", hits: [2], repair: "doctor --fix", overSsh: true },
  { fault: "a lost quorum", hits: [1, 2], repair: "recover", overSsh: true },
  // A member that joins later would replay its writes, and raise the alarm again.
  { fault: "NOSPACE", hits: [1], repair: "doctor --fix" },
];

const sample = ["--sample", "0.5"];

/** One cluster, and what it must have. */
export class Scene {
  keys: Keys = {};
  /** etcd's default. */
  #maxTxnOps = 128;
  #writes = 0;
  readonly cluster: SetUpCluster;

  constructor(cluster: SetUpCluster) {
    this.cluster = cluster;
  }

  get leader(): string {
    return this.cluster.memberAt(0);
  }

  async write(): Promise<void> {
    this.#writes += 1;
    this.keys = { ...this.keys, ...(await putKeys(this.cluster, this.leader, `kept-${this.#writes}`, 20)) };
  }

  /** Runs the fault and its repair, which returns quorate's exit code, between the checks. */
  async expectRepaired(run: () => Promise<number>, isEdited: boolean): Promise<void> {
    const { cluster } = this;
    expect(await cluster.aidsAtHand(), "what quorate must do without").toEqual([]);
    await makeLeader(cluster, this.leader);
    await this.write();
    // A member that is stopped before it has the keys would lose nothing.
    await expectWhole(cluster, this.keys);
    const before = await cluster.ownersFiles();
    const code = await run();
    await expectUntouched(cluster, before);
    expect(code, "the exit code of the repair").toBe(0);
    await expectWhole(cluster, this.keys);
    await this.write();
    if (!isEdited) return;
    this.#maxTxnOps += 1;
    await expectEditTakesEffect(cluster, this.#maxTxnOps);
    await expectWhole(cluster, this.keys);
  }
}

async function diagnoseAndRepair(shell: Shell, { fault, repair }: Case): Promise<number> {
  const examined = await shell.quorate("doctor", ...sample, "--json");
  const { diagnosis } = JSON.parse(examined.stdout || "{}") as {
    diagnosis?: { findings: { id: string }[] };
  };
  const causes = faults[fault].causes.map((id) => expect.arrayContaining([id]));
  expect
    .soft(
      diagnosis?.findings.map(({ id }) => id),
      "doctor's findings",
    )
    .toBeOneOf(causes);
  return await runRepair(shell, repair);
}

/** Gives the cluster's name if quorate asks for it. @returns the exit code */
export async function runRepair(shell: Shell, repair: Case["repair"]): Promise<number> {
  const words = repair === "recover" ? ["recover", "--yes"] : ["doctor", ...sample, "--fix", "--yes"];
  const { code, stdout, stderr } = await shell.quorate(...words);
  const name = code === 0 ? undefined : /give --yes --name (\S+)/.exec(`${stdout}${stderr}`)?.[1];
  return name === undefined ? code : (await shell.quorate(...words, "--name", name)).code;
}

/**
 * Declares the tests. They share one cluster, which is set up again after a failure.
 * @param only the faults to stage; all by default
 * @returns the scene, for further tests of the file
 */
export function faultsOn(setUp: SetUp, only?: readonly FaultName[]): () => Scene {
  let scene: Scene;
  let isSound = false;
  let cluster: SetUpCluster | undefined;
  afterAll(() => cluster?.destroy());

  beforeEach(async ({ onTestFailed }) => {
    if (!isSound) {
      await cluster?.destroy();
      cluster = undefined;
      cluster = await SetUpCluster.of(setUp);
      scene = new Scene(cluster);
      isSound = true;
    }
    scene.cluster.transcript.length = 0;
    onTestFailed(async () => {
      isSound = false;
      console.error([...scene.cluster.transcript, await scene.cluster.lastOutput()].join("\n"));
    });
  });

  for (const one of cases.filter(({ fault }) => only?.includes(fault) ?? true)) {
    test(`${one.fault} is repaired by ${one.repair} ${one.overSsh === true ? "over SSH" : "on its host"}`, async () => {
      const place = scene.cluster;
      const hit = one.hits.map((index) => place.memberAt(index));
      const shell = one.overSsh === true ? Shell.ofOperator(place) : await Shell.onHostOf(place, one.hits[0]);
      await scene.expectRepaired(async () => {
        await faults[one.fault].stage(place, hit);
        return await diagnoseAndRepair(shell, one);
      }, one.isEdited === true);
    });
  }

  test("a restore brings back the keys of a snapshot, and no later ones", async () => {
    const place = scene.cluster;
    const snapshot = join(place.operatorHome, "snapshot.db");
    await scene.expectRepaired(async () => {
      await insist(place, scene.leader, ["snapshot", "save", snapshot]);
      await insist(place, scene.leader, ["del", "/kept-", "--prefix"]);
      await putKeys(place, scene.leader, "later", 3);
      return (await Shell.ofOperator(place).quorate("restore", "--snapshot", snapshot, "--yes")).code;
    }, true);
  });
  return () => scene;
}
