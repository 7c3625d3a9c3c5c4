/** Verbs, flags, variables, exit codes, error codes, JSON keys, routes and metrics of a release are still there, under their current names. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { exit } from "../../../src/cli/session.ts";
import { explain } from "../../../src/index.ts";
import { appOf } from "../../../src/serve/web/app.ts";
import { subcommandsOf } from "../../cli/calls.ts";
import { quorate } from "../../cli/memory-terminal.ts";
import { outputSchema } from "../../cli/output.ts";
import { quickMain } from "../bundle-release.ts";
import { isCurrent, schemaPaths } from "../json-keys.ts";
import { checkout, importBuilt, type Release } from "../releases.ts";

const read = (folder: string, path: string) => readFileSync(join(folder, path), "utf8");
const all = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, found]) => found!);

/** Fails for an empty list too: then the release was not read properly. */
function expectKept(released: readonly string[], today: readonly string[]) {
  expect(released.length).toBeGreaterThan(0);
  expect(released.filter((one) => !today.includes(one))).toEqual([]);
}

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
function unlistedOptions(folder: string, pages: readonly string[][]): string[] {
  if (!read(folder, "docs/reference/cli.md").includes("--help-all")) return [];
  const main = quickMain(folder);
  const helpOf = (call: string[]) => spawnSync(process.execPath, [main, ...call, "--help-all"], { encoding: "utf8" });
  const options = pages.flatMap((call) => optionsIn(withoutOlder(helpOf(call).stdout)));
  expect(options.length).toBeGreaterThan(0);
  return options;
}

/** Only for the last release: earlier ones do not tell their current flags from those that became older spellings. */
export function flagsOf({ folder }: Release): void {
  it("every verb takes the same flags", async () => {
    const sections = read(folder, "docs/reference/cli.md").split(/^## /m).slice(1);
    const released: string[] = [];
    const today: string[] = [];
    for (const section of sections.filter((one) => one.includes("Usage: quorate"))) {
      for (const verb of section.slice(0, section.indexOf("\n")).split(", ")) {
        const pages = [[verb], ...(await subcommandsOf(verb)).map((subcommand) => [verb, subcommand])];
        const helps = await Promise.all(pages.map((call) => quorate([...call, "--help-all"])));
        const common = ["-f <", "--file <", "--json", "--no-color"];
        const options = [...optionsIn(withoutOlder(section)), ...unlistedOptions(folder, pages), ...common];
        released.push(...options.map((option) => `${verb} ${option}`));
        today.push(...helps.flatMap(({ out }) => optionsIn(out)).map((option) => `${verb} ${option}`));
      }
    }
    expect(released).toContain("init --hosts=local");
    expectKept(released, today);
  });
}

export function interfaceOf({ folder }: Release): void {
  it("the environment variables are documented", () => {
    const variablesOf = (root: string) => all(read(root, "docs/reference/cli.md"), /`(QUORATE_\w+)`/g);
    expectKept(variablesOf(folder), variablesOf(checkout));
  });

  it("the exit codes have the same numbers", async () => {
    const released = await importBuilt<{ exit: object }>(folder, "cli/session.js");
    expect(exit).toMatchObject(released.exit);
  });

  it("every error code that is still reported can be explained", () => {
    const unreported = ["E_ADOPT_DROP_INS", "E_DATA_MOUNT"];
    const documented = all(read(folder, "docs/reference/errors.md"), /^## (E_\w+)/gm);
    const codes = documented.filter((code) => !unreported.includes(code));
    expect(codes.length).toBeGreaterThan(50);
    expect(codes.map((code) => explain(code).code)).toEqual(codes);
  });

  it("the cluster file has the same fields", () => {
    const fieldsOf = (root: string) => schemaPaths(JSON.parse(read(root, "schema/cluster.schema.json")));
    expectKept(fieldsOf(folder), fieldsOf(checkout));
  });
}

/** The first release has neither a schema of its output nor `serve`. clusters.ts compares what it prints. */
export function outputOf({ folder }: Release): void {
  it("the output has the same JSON keys", () => {
    const released = schemaPaths(JSON.parse(read(folder, "schema/output.schema.json"))).filter(isCurrent);
    expectKept(released, schemaPaths(outputSchema()));
  });

  it("serve has the same routes", async () => {
    const released = await importBuilt<{ appOf: typeof appOf }>(folder, "web/app.js", "serve/web/app.js");
    const routesOf = (open: typeof appOf) =>
      open({ config: { names: [] } } as never).routes.map(({ method, path }) => `${method} ${path}`);
    expect(routesOf(released.appOf)).toContain("POST /api/sign-in");
    expectKept(routesOf(released.appOf), routesOf(appOf));
  });

  it("serve has the same metrics, with the same labels", () => {
    const metricsOf = (root: string) =>
      [...read(root, "docs/reference/metrics.md").matchAll(/^\| `(\w+)` \|([^|]*)\|/gm)].flatMap(([, name, labels]) => [
        name!,
        ...all(labels!, /(\w+)/g).map((label) => `${name}{${label}}`),
      ]);
    expectKept(metricsOf(folder), metricsOf(checkout));
  });
}
