/** Drills on a Compose project. */
import { afterAll, expect, test } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { said, Scene } from "./anywhere.ts";
import { createDockerLab } from "./by-docker.ts";
import { allHeld, expectNoTraces, tracesOn, verdictsIn } from "./drill-traces.ts";
import { slowlyUntil } from "./place.ts";

needClients();
const site = await createDockerLab();
afterAll(() => site.destroy());

const scene = new Scene(
  () => site.compose("shop"),
  ({ name }) => name,
);
const consent = ["--yes", "--name", "shop", "--json"];

test("all drills hold, and no helper is left", async () => {
  const { place } = scene;
  const ended = await place.quorate(["drill", "--all", ...place.words, ...consent], { timeout: 1_200_000 });
  expect(verdictsIn(ended.stdout), said(ended).slice(-3_000)).toEqual(allHeld);
  await expectNoTraces([place.host]);
  await scene.expectWhole(ended);
  for (const member of place.members) expect(await scene.setAsideOn(member)).toBe("");
}, 1_500_000);

test("the engine's machine puts a member back by itself when quorate is killed", async () => {
  const { place } = scene;
  const members = await place.memberList();
  const setAside = async () => (await Promise.all(place.members.map((member) => scene.setAsideOn(member)))).join("");
  const killed = await scene.killed(6, "drill", "lose-data", ...consent);
  expect([killed.code, await setAside()], said(killed)).toEqual([255, expect.stringContaining("aside")]);
  await slowlyUntil("the helpers to end", async () => (await place.objects()).length === scene.objects.length);
  await place.untilServing();
  expect([await place.memberList(), await setAside()]).toEqual([members, ""]);
}, 900_000);

test("its operator's repair after a killed drill leaves nothing that would still put the member back", async () => {
  const { place } = scene;
  const killed = await scene.killed(6, "drill", "lose-data", ...consent);
  expect(killed.code, said(killed)).toBe(255);
  const repaired = await place.asOperator(["recover", ...place.operatorWords, "--yes"]);
  expect([repaired.code, await tracesOn([place.host])], said(repaired)).toEqual([0, ""]);
  // The next drill removes the keys of the killed one.
  const next = await place.asOperator(["drill", "transfer-leadership", ...place.operatorWords, ...consent]);
  await slowlyUntil("the helpers to end", async () => (await place.objects()).length === scene.objects.length);
  await scene.expectWhole(next);
}, 900_000);
