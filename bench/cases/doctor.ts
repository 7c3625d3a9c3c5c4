/** The whole time of `quorate doctor` on three members, sampling included. */
import type { Diagnosis } from "../../src/engine/diagnosis/diagnosis.ts";
import { execute } from "../../test/lab/execute.ts";
import type { Case } from "../cases.ts";
import { cache, LocalCluster } from "../local-cluster.ts";
import { main, mainOfRelease } from "../measured-build.ts";
import { repeat, takeTurns, type Figure } from "../measure.ts";

const limitMs = 15_000;
/** The last release whose doctor always took its whole sample. */
const anchorRelease = "f9c5b456";

export const doctor: Case = {
  name: "doctor-local",
  title: "doctor judges three members",
  needsLab: false,
  followsRelease: true,
  runs: 5,
  async measure(runs) {
    const released = await mainOfRelease(anchorRelease);
    const cluster = await LocalCluster.of(3);
    try {
      await cluster.quorate("up", "--yes");
      const healthy = await takeTurns(
        runs,
        () => timeOf(main, cluster, ["healthy"]),
        () => timeOf(released, cluster, ["healthy"]),
      );
      process.kill(cluster.pid("m2"), "SIGSTOP");
      const frozen = await repeat(runs, () => timeOf(main, cluster, ["findings", "not-known"]));
      const what = `\`quorate doctor\` on three healthy members and their hosts ÷ the release ${anchorRelease}`;
      return [
        { name: "doctor-healthy", kind: "ratio", limit: 1 / 3, ...healthy, what },
        figureOf("doctor-frozen", frozen, "`quorate doctor` while one member's process is stopped by SIGSTOP"),
      ];
    } finally {
      await cluster.discard();
    }
  },
};

export const figureOf = (name: string, ours: readonly number[], what: string): Figure => ({
  name,
  kind: "time",
  limit: limitMs,
  ours,
  anchor: [],
  what,
});

async function timeOf(script: string, { folder }: LocalCluster, right: readonly Diagnosis["state"][]): Promise<number> {
  const argv = [process.execPath, script, "doctor", "--json"];
  const { stdout, stderr, took } = await execute(argv, { cwd: folder, env: { QUORATE_CACHE: cache } });
  const { diagnosis } = JSON.parse(stdout) as { readonly diagnosis?: Diagnosis };
  if (diagnosis === undefined || !right.includes(diagnosis.state))
    throw new Error(`doctor is wrong:\n${stdout}${stderr}`);
  return took;
}
