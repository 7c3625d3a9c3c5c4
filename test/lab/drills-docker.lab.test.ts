/** Drills on a Compose project. */
import { afterAll, expect } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { testOn } from "../harness/fixture.ts";
import { setAsideOf } from "../harness/judge.ts";
import { said } from "../support/ended.ts";
import { createDockerLab } from "../harness/drivers/docker.ts";
import { allHeld, expectNoTraces, tracesOn, verdictsIn } from "./drill-traces.ts";
import { slowlyUntil } from "../harness/drivers/containers.ts";

needClients();
const site = await createDockerLab();
afterAll(() => site.destroy());

const test = testOn(() => site.compose("shop"));
const consent = ["--yes", "--name", "shop", "--json"];

test("all drills hold, and no helper is left", async ({ cluster, place }) => {
  const ended = await place.quorate(["drill", "--all", ...place.words, ...consent], { timeout: 1_200_000 });
  expect(verdictsIn(ended.stdout), said(ended).slice(-3_000)).toEqual(allHeld);
  await expectNoTraces([place.host]);
  await cluster.expectWhole(ended);
  for (const member of place.members) expect(setAsideOf(place, member)).toEqual([]);
}, 1_500_000);

test("the engine's machine puts a member back by itself when quorate is killed", async ({ cluster, place }) => {
  const members = await place.memberList();
  const setAside = () => place.members.flatMap((member) => setAsideOf(place, member)).join();
  const killed = await place.killedAt(6, ["drill", "lose-data", ...consent, ...place.operatorWords]);
  expect([killed.code, setAside()], said(killed)).toEqual([255, expect.stringContaining("aside")]);
  await slowlyUntil("the helpers to end", async () => (await place.objects()).length === cluster.objects.length);
  await place.untilServing();
  expect([await place.memberList(), setAside()]).toEqual([members, ""]);
}, 900_000);

test("its operator's repair after a killed drill leaves nothing that would still put the member back", async ({
  cluster,
  place,
}) => {
  const killed = await place.killedAt(6, ["drill", "lose-data", ...consent, ...place.operatorWords]);
  expect(killed.code, said(killed)).toBe(255);
  const repaired = await place.asOperator(["recover", ...place.operatorWords, "--yes"]);
  expect([repaired.code, await tracesOn([place.host])], said(repaired)).toEqual([0, ""]);
  // The next drill removes the keys of the killed one.
  const next = await place.asOperator(["drill", "transfer-leadership", ...place.operatorWords, ...consent]);
  await slowlyUntil("the helpers to end", async () => (await place.objects()).length === cluster.objects.length);
  await cluster.expectWhole(next);
}, 900_000);
