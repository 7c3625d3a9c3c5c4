/** What a caller decides between `prepare` and `apply`, on a fake world. */
import { afterEach, beforeEach, expect, it } from "vitest";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { memberNamed } from "../../src/cluster-file/spec.ts";
import type { Prepared } from "../../src/jobs/run/prepared.ts";
import { up } from "../../src/jobs/up/up.ts";
import type { Context } from "../../src/jobs/connect/context.ts";
import type { JobEvent } from "../../src/jobs/events.ts";
import { status } from "../../src/jobs/status/status.ts";
import { recover } from "../../src/jobs/recover/recover.ts";
import { worldContext } from "../../src/jobs/connect/world-context.ts";
import { FakeWorld, type FakeSession } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

let fake: FakeWorld;
let session: FakeSession;
let context: Context;

beforeEach(() => {
  fake = new FakeWorld(sampleSpec());
  session = fake.session();
  const backups = (): Promise<never> => Promise.reject(new QuorateError("E_VAULT", "the vault is away"));
  context = worldContext(fake.spec, { ...session, backups }, { command: "a test" });
});
afterEach(() => session.close());

it("a plan that is left is neither asked about nor applied", async () => {
  const seen: Prepared[] = [];
  async function decide(prepared: Prepared): Promise<"leave"> {
    seen.push(prepared);
    return "leave";
  }
  const result = await up({ ...context, decide }, { confirm: () => expect.unreachable() });
  expect(seen).toMatchObject([{ kind: "plan", question: { cluster: fake.spec.name, needsName: false } }]);
  expect(result).toMatchObject({ outcome: "planned", report: undefined });
  expect(fake.machines.flatMap(({ done }) => done)).toEqual(["probe-routes", "probe-routes", "probe-routes"]);
});

it("up reports which hosts it examines before its plan", async () => {
  const events: JobEvent[] = [];
  await up(context, { dryRun: true, onEvent: (event) => events.push(event) });
  expect(events.slice(0, 2)).toEqual([
    { type: "survey-started", hosts: ["10.64.3.7", "10.64.3.8", "10.64.3.9"] },
    { type: "survey-ended" },
  ]);
});

it("status has the members of the cluster file", async () => {
  await up(context);
  expect((await status(context)).members?.map(({ name }) => name)).toEqual(["a", "b", "c"]);
});

it.each([
  ["goes on until the cluster is healthy", recover, ["damaged-member", "healthy"]],
  ["ends before a case that its caller does not want", endingEarly, ["damaged-member"]],
])("recover %s", async (_, job, cases) => {
  await up(context);
  // The fake has no database files, so a member that is down counts as damaged.
  await session.host("c").act([{ do: "stop", unit: memberNamed(fake.spec, "c").unit, graceSeconds: 1 }]);
  const events: JobEvent[] = [];
  const result = await job(context, { onEvent: (event) => events.push(event) });
  expect(events.flatMap((event) => (event.type === "diagnosed" ? [event.recovery.diagnosis.case] : []))).toEqual(cases);
  expect(result).toMatchObject({ outcome: "done", diagnosis: { case: cases.at(-1) } });
});

function endingEarly(...[caller, options = {}]: Parameters<typeof recover>): ReturnType<typeof recover> {
  return recover(caller, options, () => true);
}
