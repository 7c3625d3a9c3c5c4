/**
 * One layout of `npm run test:layouts`, with the traits that have done most harm.
 * @module-tag promise/listed-clients
 * @module-tag control-plane
 */
import { rmSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { caseNamed } from "../layouts/generate.ts";
import { layerOfClients, needFlanneld } from "../layouts/programs.ts";
import { runCase } from "../layouts/run-case.ts";
import { Site } from "../layouts/site.ts";
import { needClients } from "../recovery/real-clients.ts";
import { copyBuild } from "../repairs/copy-build.ts";
import { Transcript } from "../repairs/transcript.ts";
import { project } from "./folders.ts";

test("an API server that requires the etcd on its loopback follows when that member moves", async () => {
  needClients();
  needFlanneld();
  const one = caseNamed("gate");
  const build = await copyBuild(project);
  onTestFinished(() => rmSync(build, { recursive: true, force: true }));
  const site = await Site.of(one, { build, programs: await layerOfClients(build) });
  const transcript = new Transcript(join(project, ".cache", "layouts", "gate"));
  const verdict = await runCase(site, one, transcript).finally(() => site.destroy());
  expect(verdict, await readFile(transcript.path, "utf8")).toMatchObject({ outcome: "passed" });
  expect(verdict.acts).toContain("up (3)");
}, 900_000);
