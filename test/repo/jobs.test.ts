/** A newcomer finds a job by the name of its command. */
import { existsSync, readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { expect, it } from "vitest";
import { verbs } from "../../src/cli/verbs.ts";

const jobs = new URL("../../src/jobs/", import.meta.url);
const topics = readdirSync(jobs, { withFileTypes: true }).flatMap((one) => (one.isDirectory() ? [one.name] : []));

/** `serve` is a wing of its own, and `completion` only reads the parser. */
const commands = verbs.map(({ name }) => name).filter((name) => name !== "serve" && name !== "completion");

it.each(commands)("%s is the name of a topic, or of a file in one", (command) => {
  const homes = topics.filter((topic) => topic === command || existsSync(new URL(`${topic}/${command}.ts`, jobs)));
  expect(homes).not.toEqual([]);
});

it("every first file that the import rules name exists", () => {
  const { forbidden } = createRequire(import.meta.url)("../../.dependency-cruiser.cjs") as {
    forbidden: { name: string; to: { pathNot: string } }[];
  };
  const allowed = forbidden.find(({ name }) => name === "through-the-first-file")!.to.pathNot;
  const files = [...allowed.matchAll(/jobs\/(\w+)\/\(([\w/|-]+)\)\\\.ts/g)].flatMap(([, topic, names]) =>
    names!.split("|").map((name) => `${topic}/${name}.ts`),
  );
  expect(files).toContain("recover/recover.ts");
  expect(files.filter((file) => !existsSync(new URL(file, jobs)))).toEqual([]);
});
