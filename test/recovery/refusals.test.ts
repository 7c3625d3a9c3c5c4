/** What `recover` advises when it refuses because members may have a quorum. */
import { expect, test } from "vitest";
import type { Diagnosed } from "../../src/engine/recovery/diagnosis.ts";
import { planRecovery, withCauses } from "../../src/jobs/recover/plan-recovery.ts";
import { byHand, quorate } from "../../src/base/errors/advice.ts";
import { generally } from "../../src/base/errors/instructions.ts";
import type { Cause } from "../../src/engine/observe/verdict.ts";
import { adoptedNodes } from "../fake/kubeadm/kubeadm-world.ts";
import { recover } from "../fake/kubeadm/repairs.ts";
import { killedIn } from "../fake/restoring.ts";
import { attempt } from "../fake/attempt.ts";

const alive: NonNullable<Diagnosed["diagnosis"]["objections"]>[number] = {
  code: "E_QUORUM_ALIVE",
  member: undefined,
  message: "the log of a grows",
  passing: true,
};
const cause = (id: string, what: string, ...args: string[]): Cause => ({
  ...{ id, what, members: ["b"], evidence: [] },
  ...generally(byHand`run ${quorate(...args)}`),
});
const missing = cause("data-missing", "the data of b is missing", "recover");

test("a quorum that has come back is waited for, and the refused command is not advised", () => {
  expect(withCauses(alive, [missing], "a")).toEqual(alive);
});

test("a cause that `recover` does not mend gives the advice", () => {
  const { next, message } = withCauses(
    alive,
    [missing, cause("ca-expired", "the CA has expired", "certs", "rotate-ca")],
    "a",
  );
  expect([message, next]).toEqual(["the log of a grows. Cause: the CA has expired", "run `quorate certs rotate-ca`"]);
});

test("--start-over on recovered data that serves advises to continue, and not to stop the members", async () => {
  const world = await adoptedNodes();
  await world.loseData("b", "c");
  await recover(world, killedIn("b joins"));
  await world.wait();
  const { diagnosis } = await planRecovery(world.spec, world.session(), { startOver: true });
  expect(diagnosis.objections).toMatchObject([{ code: "E_QUORUM_ALIVE", commands: [["quorate", "recover"]] }]);
});

test("a recovery that was killed at its beginning is withdrawn when the quorum returns, and no member stops", async () => {
  const world = await adoptedNodes();
  for (const name of ["b", "c"]) world.machine(name).powerOff();
  await world.wait();
  const [begun] = await recover(world, { ...killedIn("stop the control plane"), gone: ["b", "c"] });
  expect(begun?.killed).toBe(true);
  for (const name of ["b", "c"]) world.machine(name).powerOn();
  await world.wait();
  const [{ plan, report } = {}] = await recover(world);
  const kinds = plan?.stages.flatMap(({ steps }) => steps.map(({ kind }) => kind));
  expect([report?.outcome, kinds]).toEqual(["done", Array(3).fill("note-recovery")]);
  expect((await planRecovery(world.spec, world.session())).diagnosis.case).toBe("healthy");
  expect((await attempt(world)).plan?.problems).toEqual([]);
});
