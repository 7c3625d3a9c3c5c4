/** quorate on three Linux hosts. The anchors are the tutorial's steps as a script, and plain ssh. */
import { join } from "node:path";
import { createLab, type Lab } from "../../test/lab/lab.js";
import { project } from "../../test/lab/folders.js";
import { Operator, said } from "../../test/lab/operator.js";
import { runTutorial, sshTrue, tutorialCertificates } from "../anchors/hosts.js";
import { rollByScript } from "../anchors/roll.js";
import type { Case } from "../cases.js";
import { takeTurns, type Figure } from "../measure.js";

/** Round trips per host of a first `up` and of one with nothing to do, counted by bench/inside/round-trips.ts. */
interface Trips {
  readonly first: number;
  readonly again: number;
}

async function withLab<T>(act: (lab: Lab) => Promise<T>): Promise<T> {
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

const up = (operator: Operator): Promise<number> => timed(operator, ["up"]);

export const hosts: Case = {
  name: "hosts",
  title: "three new Linux hosts, and the same hosts with nothing to do and in a roll",
  needsLab: true,
  runs: 5,
  async measure(runs) {
    await withLab(async (lab) => up(await Operator.of(lab))); // fills the cache of binaries
    const bare = await takeTurns(
      runs,
      () => withLab(async (lab) => up(await Operator.of(lab))),
      () => withLab(async (lab) => runTutorial(lab, (await Operator.of(lab)).etcd, tutorialCertificates(lab))),
    );
    const what = "`quorate up` on three new hosts ÷ the tutorial's steps as a script of ssh and scp, host after host";
    return [
      { name: "hosts-up", kind: "ratio", limit: 0.35, ...bare, what },
      ...(await withLab((lab) => unchangedHosts(lab, runs))),
    ];
  },
};

async function unchangedHosts(lab: Lab, runs: number): Promise<Figure[]> {
  const operator = await Operator.of(lab);
  const script = join(project, ".cache", "bench", "bench", "inside", "round-trips.js");
  const counted = await lab.run([process.execPath, script, operator.file], { cwd: operator.folder, env: operator.env });
  if (counted.code !== 0) throw new Error(said(counted));
  const trips = JSON.parse(counted.stdout) as Trips;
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
      limit: 2,
      ...roll,
      what: "`quorate restart` of three idle members ÷ a script that restarts each and waits for its health",
    },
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
    {
      name: "noop-up",
      kind: "ratio",
      limit: 2,
      ...noop,
      what: "`quorate up` with nothing to do ÷ `ssh host true` on the same three hosts in parallel",
    },
  ];
}
