/**
 * The flags of the last release. Earlier ones do not tell their current flags from those that became older spellings.
 * @module-tag promise/programs
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { beforeAll, expect, it } from "vitest";
import type * as program from "../../src/cli/program.ts";
import { subcommandsOf } from "../cli/calls.ts";
import { collect } from "../cli/fake-terminal.ts";
import { quorate } from "../cli/memory-terminal.ts";
import { all, expectKept } from "./kept.ts";
import { buildLastRelease, importBuilt, releases } from "./releases.ts";

const { folder } = releases.at(-1)!;
const reference = () => readFileSync(join(folder, "docs/reference/cli.md"), "utf8");

beforeAll(() => buildLastRelease());

/** Each spelling of an option with the number of its values, and each of its choices: "--output 1", "--output=wide". */
function optionsIn(help: string): string[] {
  return help.split(/\n(?= {2}-)/).flatMap((entry) => {
    const [, names = "", value = ""] = /^ {2}((?:-[\w-]+, )?--[\w-]+)(?: ([<[]))?/.exec(entry) ?? [];
    const choices = all(/\(choices:([^)]*)\)/.exec(entry.split("\n\n")[0]!)?.[1] ?? "", /"([^"]+)"/g);
    const spellings = names === "" ? [] : names.split(", ");
    return spellings.flatMap((name) => [`${name} ${value}`.trim(), ...choices.map((choice) => `${name}=${choice}`)]);
  });
}

/** The help of 0.4.0 without what its manual calls older spellings. */
const withoutOlder = (help: string): string =>
  help.replace(/^Older spellings:\n(?: {2}.*\n)+/m, "").replace("--to-dir, --to-folder", "--to-dir");

/** The reference of a release with `--help-all` has the shared flags only once, so its program is asked for them. */
async function unlistedOptions(pages: readonly string[][]): Promise<string[]> {
  if (!reference().includes("--help-all")) return [];
  const { run } = await importBuilt<typeof program>(folder, "cli/program.js");
  const options: string[] = [];
  for (const call of pages) {
    const [out, err] = [collect(), collect()];
    const streams = { out: out.stream, err: err.stream, in: new PassThrough() };
    const terminal = { ...streams, env: {}, cwd: "/nowhere", interactive: false, colour: false, width: 80 };
    expect(await run([...call, "--help-all"], terminal), err.text()).toBe(0);
    options.push(...optionsIn(withoutOlder(out.text())));
  }
  expect(options.length).toBeGreaterThan(0);
  return options;
}

it("every verb takes the same flags", async () => {
  const sections = reference().split(/^## /m).slice(1);
  const released: string[] = [];
  const today: string[] = [];
  for (const section of sections.filter((one) => one.includes("Usage: quorate"))) {
    for (const verb of section.slice(0, section.indexOf("\n")).split(", ")) {
      const pages = [[verb], ...(await subcommandsOf(verb)).map((subcommand) => [verb, subcommand])];
      const helps = await Promise.all(pages.map((call) => quorate([...call, "--help-all"])));
      const common = ["-f <", "--file <", "--json", "--no-color"];
      const options = [...optionsIn(withoutOlder(section)), ...(await unlistedOptions(pages)), ...common];
      released.push(...options.map((option) => `${verb} ${option}`));
      today.push(...helps.flatMap(({ out }) => optionsIn(out)).map((option) => `${verb} ${option}`));
    }
  }
  expect(released).toContain("init --hosts=local");
  expectKept(released, today);
});
