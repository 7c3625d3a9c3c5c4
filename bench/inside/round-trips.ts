/** Runs `up` twice inside the lab's network, and prints the maximum number of round trips per host as JSON. */
import { apply, loadSpec, openWorld, plan, survey } from "../../src/index.ts";

const spec = await loadSpec(process.argv[2] ?? "cluster.yaml");

async function up(): Promise<number> {
  const world = await openWorld(spec);
  try {
    const surveyed = await survey(spec, world);
    const planned = plan(surveyed);
    if (planned.stages.length > 0) {
      const report = await apply({ spec, world, survey: surveyed, plan: planned, command: "bench" });
      if (report.outcome !== "done") throw new Error(JSON.stringify(report.failure));
    }
    return Math.max(...spec.members.map(({ name }) => world.host(name).roundTrips));
  } finally {
    await world.close();
  }
}

const first = await up();
const again = await up();
console.log(JSON.stringify({ first, again }));
