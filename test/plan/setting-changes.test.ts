/** A plan names each changed setting with its old and new value. */
import { describe, expect, it } from "vitest";
import type { MemberSpec, Spec } from "../../src/cluster-file/spec.ts";
import type { Plan } from "../../src/engine/plan/plan.ts";
import { planLines } from "../../src/render/plan-text.ts";
import { plain } from "../../src/render/style.ts";
import { planOf, survey } from "../../src/jobs/run/survey/survey.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { removeDropIn, replaceCommand, restartByHand } from "../fake/with-drop-in.ts";
import { arrange, formOnce } from "../properties/arrange.ts";

const running = async (spec: Spec): Promise<FakeWorld> =>
  arrange(await formOnce(spec), ["running", "running", "running"], true);

const planned = async (world: FakeWorld, spec: Spec): Promise<Plan> => planOf(await survey(spec, world.session()));

function settingsText(plan: Plan): string[] {
  const lines = planLines(plan, { style: plain, width: 80, versionSource: "the cluster file" });
  const first = lines.indexOf("   Settings that change:") + 1;
  return lines.slice(first, lines.indexOf("", first));
}

const members = ["a", "b", "c"];

describe.each(["systemd", "process"] as const)("under %s", (kind) => {
  const before = sampleSpec({ kind, settings: { "quota-backend-bytes": "2147483648", "snapshot-count": "5000" } });
  const after = sampleSpec({ kind, settings: { "quota-backend-bytes": "4294967296", "heartbeat-interval": "50" } });

  it("a changed, an added and a removed setting are named once for all members", async () => {
    const plan = await planned(await running(before), after);
    expect(plan.settings).toEqual({
      changed: [
        { name: "--heartbeat-interval", from: null, to: "50", members },
        { name: "--quota-backend-bytes", from: "2147483648", to: "4294967296", members },
        { name: "--snapshot-count", from: "5000", to: null, members },
      ],
      unknown: [],
    });
    expect(settingsText(plan)).toEqual([
      "     heartbeat-interval: not set → 50 ms",
      "     quota-backend-bytes: 2147483648 (2 GiB) → 4294967296 (4 GiB)",
      "     snapshot-count: 5000 → not set",
    ]);
  });

  it("a new cluster changes no setting", async () => {
    expect((await planned(new FakeWorld(before), before)).settings).toBeUndefined();
  });

  it("a variable is named without a value that may be a secret", async () => {
    const environment = { HTTPS_PROXY: "http://me:hunter2@proxy" };
    const plan = await planned(await running(before), { ...before, service: { ...before.service, environment } });
    expect(settingsText(plan)).toEqual(["     the variable HTTPS_PROXY: not set → [redacted]"]);
  });
});

it("names the members when a change is not that of all", async () => {
  const spec = sampleSpec();
  const withMetrics = (member: MemberSpec): MemberSpec => ({ ...member, metrics: ["http://0.0.0.0:2381"] });
  const edited = { ...spec, members: spec.members.map((one) => (one.name === "a" ? one : withMetrics(one))) };
  expect(settingsText(await planned(await running(spec), edited))).toEqual([
    "     listen-metrics-urls:",
    "       on b, c: not set → http://0.0.0.0:2381",
  ]);
});

it("takes the old value from a process that has other arguments than its unit", async () => {
  const world = await running(sampleSpec());
  replaceCommand(
    world.machine("b"),
    (line) => `${line.replace(/ *\\$/, "")} --snapshot-count=7000${line.endsWith("\\") ? " \\" : ""}`,
  );
  restartByHand(world.machine("b"));
  removeDropIn(world.machine("b"));
  await world.clock.sleep(10_000);
  const plan = await planned(world, sampleSpec({ settings: { "snapshot-count": "5000" } }));
  expect(plan.settings?.changed).toEqual([
    { name: "--snapshot-count", from: null, to: "5000", members: ["a", "c"] },
    { name: "--snapshot-count", from: "7000", to: "5000", members: ["b"] },
  ]);
});

it("says that the old values are unknown when the unit of a process is gone", async () => {
  const world = await running(sampleSpec());
  const { files, member } = world.machine("b");
  files.remove(member.paths.unit);
  const plan = await planned(world, sampleSpec({ settings: { "snapshot-count": "5000" } }));
  expect(settingsText(plan)).toEqual([
    "     snapshot-count:",
    "       on a, c: not set → 5000",
    "     The present settings of b are unknown, so the changes there cannot be",
    "     listed.",
  ]);
});
