/** quorate on three Linux hosts. The anchors are the tutorial's steps as a script, and plain ssh. */
import { join } from "node:path";
import { createLab, type Lab } from "../../test/lab/lab.ts";
import { project } from "../../test/lab/folders.ts";
import { Operator } from "../../test/lab/operator.ts";
import { said } from "../../test/support/ended.ts";
import { runTutorial, sshTrue, tutorialCertificates } from "../anchors/hosts.ts";
import { rollByScript } from "../anchors/roll.ts";
import type { Case } from "../cases.ts";
import { takeTurns, type Figure } from "../measure.ts";
import { main } from "../measured-build.ts";
import { options } from "../options.ts";

/** Round trips per host of a first `up` and of one with nothing to do, counted by bench/inside/round-trips.ts. */
interface Trips {
  readonly first: number;
  readonly again: number;
}

export async function withLab<T>(act: (lab: Lab) => Promise<T>): Promise<T> {
  const lab = await createLab();
  try {
    return await act(lab);
  } finally {
    await lab.destroy();
  }
}

async function timed(operator: Operator, args: readonly string[]): Promise<number> {
  const ended = await operator.quorate([...args, "--yes"]);
  if (ended.code !== 0) throw new Error(said(ended));
  return ended.took;
}

export const up = (operator: Operator): Promise<number> => timed(operator, ["up"]);

/** With authentication, as `quorate init` writes the file. */
export const operatorOf = (lab: Lab): Promise<Operator> => Operator.of(lab, { main, more: "auth: { enabled: true }" });

const upOnNewHosts = (): Promise<number> => withLab(async (lab) => up(await operatorOf(lab)));

/** Fills the cache of binaries, so that no measured run has to. */
export const cacheBinaries = (): Promise<unknown> => upOnNewHosts();

export const hosts: Case = {
  name: "hosts",
  title: "three new Linux hosts, and the same hosts with nothing to do and in a roll",
  needsLab: true,
  followsRelease: true,
  runs: 5,
  async measure(runs) {
    await cacheBinaries();
    const bare = await takeTurns(runs, upOnNewHosts, () =>
      withLab(async (lab) => runTutorial(lab, (await Operator.of(lab)).etcd, tutorialCertificates(lab))),
    );
    const what =
      "`quorate up` with authentication on three new hosts ÷ the tutorial's steps as a script of ssh and scp";
    return [
      { name: "hosts-up", kind: "ratio", limit: 0.35, ...bare, what },
      ...(await withLab((lab) => unchangedHosts(lab, runs))),
    ];
  },
};

async function unchangedHosts(lab: Lab, runs: number): Promise<Figure[]> {
  const operator = await operatorOf(lab);
  // The library that counts is that of this checkout.
  const trips = options.release === undefined ? await countedUps(operator) : [];
  await up(operator);
  const noop = await takeTurns(
    runs * 3,
    () => up(operator),
    () => sshTrue(lab),
  );
  const roll = await takeTurns(
    runs,
    () => timed(operator, ["restart", ...lab.hosts.map(({ name }) => name)]),
    () => rollByScript(operator),
  );
  return [
    {
      name: "hosts-roll",
      kind: "ratio",
      limit: 1.4,
      ...roll,
      what: "`quorate restart` of three idle members ÷ a script that restarts each and waits for its health",
    },
    ...trips,
    {
      name: "noop-up",
      kind: "ratio",
      limit: 1.8,
      ...noop,
      what: "`quorate up` with nothing to do ÷ `ssh host true` on the same three hosts in parallel",
    },
  ];
}

async function countedUps(operator: Operator): Promise<Figure[]> {
  const { lab } = operator;
  const script = join(project, "bench", "inside", "round-trips.ts");
  const counted = await lab.run([process.execPath, script, operator.file], { cwd: operator.folder, env: operator.env });
  if (counted.code !== 0) throw new Error(said(counted));
  const trips = JSON.parse(counted.stdout) as Trips;
  return [
    {
      name: "round-trips",
      kind: "count",
      limit: 8,
      ours: [trips.first],
      anchor: [],
      what: "round trips per host of the first `up`, without connecting",
    },
    {
      name: "noop-trips",
      kind: "count",
      limit: 1,
      ours: [trips.again],
      anchor: [],
      what: "round trips per host of an `up` with nothing to do",
    },
  ];
}
