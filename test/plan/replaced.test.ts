/** Another program, such as a package manager, replaced etcd's binaries, and members were restarted with them. */
import { beforeAll, describe, expect, it } from "vitest";
import { markerText } from "../../src/engine/observe/member-marker.ts";
import type { Observation } from "../../src/engine/observe/observation.ts";
import type { Plan } from "../../src/engine/plan/plan.ts";
import { planOf, survey, type PlanOptions, type Survey } from "../../src/jobs/run/survey/survey.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

let surveyed: Survey;
beforeAll(async () => {
  const world = new FakeWorld(sampleSpec({ version: "3.5.30" }));
  await attempt(world);
  surveyed = await survey(world.spec, world.session());
});

/** The observation of the same cluster when these members run another version from this file. */
function running(names: string, version: string, executable: string): Observation {
  const { etcd, hosts } = surveyed.observation;
  const changed = { etcd: { ...etcd }, hosts: { ...hosts } };
  for (const name of names) {
    const [endpoint, host] = [etcd[name], hosts[name]];
    if (endpoint?.state !== "serving" || host?.reach !== "reachable") throw new Error(`${name} does not serve`);
    changed.etcd[name] = { ...endpoint, status: { ...endpoint.status, version } };
    changed.hosts[name] = { ...host, service: { ...host.service, executable } };
  }
  return { ...surveyed.observation, ...changed };
}

const planned = (observation: Observation, options: PlanOptions = {}): Plan =>
  planOf({ ...surveyed, observation }, options);
const codesOf = ({ problems }: Plan): string[] => problems.map(({ code }) => code);
const restartedIn = ({ stages }: Plan): string[] =>
  stages.flatMap(({ steps }) => steps.filter(({ kind }) => kind === "restart-member").map(({ member }) => member));

describe("binaries that quorate did not install", () => {
  it.each(["/usr/bin/etcd", "/opt/etcd/etcd-v3.5.30/etcd", "/usr/bin/etcd (deleted)"])(
    "are reported with both versions, and nothing is downgraded unless requested: %s",
    (executable) => {
      const plan = planned(running("ac", "3.6.16", executable));
      expect(plan.stages).toEqual([]);
      expect(plan.problems).toMatchObject([
        {
          code: "E_VERSION_REPLACED",
          severity: "refuse",
          message: "etcd 3.6.16 runs on a, c, where quorate did not install it; before, the cluster ran 3.5.30",
          next: "to keep 3.6.16, write `version: 3.6.16` under `etcd` in the file and run `quorate up`; to go back, run `quorate upgrade --to 3.5.30`",
        },
      ]);
    },
  );

  it("are replaced when the operator supplies the version", () => {
    const plan = planned(running("abc", "3.5.35", "/opt/etcd/etcd-v3.5.30/etcd"), { versionGiven: true });
    expect(codesOf(plan)).toEqual([]);
    expect(restartedIn(plan).sort()).toEqual(["a", "b", "c"]);
  });

  it("are not reported when quorate installed them in an upgrade that is reverted", () => {
    const plan = planned(running("a", "3.5.35", "/opt/etcd/etcd-v3.5.35/etcd"));
    expect(codesOf(plan)).toEqual([]);
    expect(restartedIn(plan)).toEqual(["a"]);
  });

  it("are reported before an adopted member is restarted with them", () => {
    const observation = running("b", "3.5.30", "/usr/bin/etcd (deleted)");
    const host = observation.hosts["b"];
    if (host?.reach !== "reachable") throw new Error("b was not observed");
    const adopted = { process: "f", unit: "u", config: "c" };
    const marker = markerText({ member: "b", clusterId: surveyed.formed?.clusterId ?? "", adopted });
    const service = { ...host.service, config: undefined, fingerprint: "f" };
    const hosts = { ...observation.hosts, b: { ...host, marker, service } };
    expect(planned({ ...observation, hosts }).problems).toMatchObject([
      {
        ...{ code: "E_VERSION_REPLACED", member: "b", severity: "warn" },
        message: expect.stringContaining("b runs etcd 3.5.30, and /usr/bin/etcd has been replaced since"),
      },
    ]);
  });
});
