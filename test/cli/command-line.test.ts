import { describe, expect, it } from "vitest";
import { overview } from "../../src/cli/parser/overview.ts";
import { wantsColour } from "../../src/cli/terminal.ts";
import { quorate } from "./memory-terminal.ts";

describe("the command line", () => {
  it.each([[["--help"]], [["-h"]], [["help"]]])("shows the verbs for %j", async (argv) => {
    expect(await quorate(argv)).toEqual({ code: 0, out: overview(), err: "" });
  });

  it("shows the verbs on standard error, and fails, without a verb", async () => {
    expect(await quorate([])).toEqual({ code: 1, out: "", err: overview() });
  });

  it.each([["-V"], ["--version"], ["-v"], ["version"]])("prints only the version for %s", async (flag) => {
    expect((await quorate([flag])).out).toMatch(/^\d+\.\d+\.\d+\n$/);
  });

  it("suggests a verb with a similar name", async () => {
    const { code, err } = await quorate(["staus"]);
    expect(code).toBe(1);
    expect(err).toContain("unknown command 'staus' (Did you mean status?)");
  });

  it("reports an unknown verb after `help` as an error", async () => {
    expect(await quorate(["help", "nope"])).toMatchObject({ code: 1, out: "", err: expect.stringContaining("'nope'") });
  });

  it("refers to the help of the verb after a usage error", async () => {
    expect((await quorate(["up", "--yess"])).err).toContain("see `quorate help up`");
    expect((await quorate(["certs", "issue"])).err).toContain("see `quorate help certs issue`");
  });

  it.each([
    ["--free-above=100", "Expected a whole percentage from 0 to 99"],
    ["--free-above=0.5", "Expected a whole percentage from 0 to 99"],
    ["--free-above=%", "Expected a whole percentage from 0 to 99"],
    ["--size-above=100M", "Expected 100MiB (powers of 1024) or 100MB"],
    ["--size-above=0 --force", "--force defragments every member, so it takes no threshold"],
  ])("refuses `defrag %s`", async (flags, message) => {
    const { code, err } = await quorate(["defrag", ...flags.split(" ")], { width: 200 });
    expect(code).toBe(1);
    expect(err).toContain(message);
  });

  it("accepts `member list` as another name of `status`", async () => {
    expect((await quorate(["member", "list"])).err).toContain("E_NO_FILE");
  });

  it("suggests an option with a similar name", async () => {
    expect((await quorate(["up", "--yess"])).err).toContain("(Did you mean --yes?)");
  });

  it("accepts the common options before and after the verb", async () => {
    const [before, after] = await Promise.all([
      quorate(["--json", "explain", "E_USAGE"]),
      quorate(["explain", "E_USAGE", "--json"]),
    ]);
    expect(before.out).toBe(after.out);
  });

  it("prints an error as JSON on standard output with --json", async () => {
    const { code, out, err } = await quorate(["plan", "--json"]);
    expect({ code, err }).toEqual({ code: 1, err: "" });
    expect(JSON.parse(out)).toMatchObject({ problems: [{ code: "E_NO_FILE", where: "cluster.yaml" }] });
  });

  it("reads the file in QUORATE_FILE unless --file names another", async () => {
    const env = { QUORATE_FILE: "from-environment.yaml" };
    expect((await quorate(["plan"], { env })).err).toContain("from-environment.yaml");
    expect((await quorate(["plan", "-f", "from-flag.yaml"], { env })).err).toContain("from-flag.yaml");
  });
});

describe("colour", () => {
  it.each([
    ["is used on a terminal", {}, true, true],
    ["is not used in a pipe", {}, false, false],
    ["is not used when NO_COLOR is set", { NO_COLOR: "1" }, true, false],
    ["is used when NO_COLOR is empty", { NO_COLOR: "" }, true, true],
    ["is used in a pipe when FORCE_COLOR is set", { FORCE_COLOR: "1" }, false, true],
    ["is not used when FORCE_COLOR is 0", { FORCE_COLOR: "0" }, true, false],
    ["is not used on a dumb terminal", { TERM: "dumb" }, true, false],
  ])("%s", (_, env, isTerminal, expected) => {
    expect(wantsColour(env, isTerminal)).toBe(expected);
  });

  it("is used in errors", async () => {
    expect((await quorate(["plan"], { colour: true })).err).toContain("\u001b[31m✗\u001b[39m");
  });

  it("is not used with --no-color", async () => {
    expect((await quorate(["plan", "--no-color"], { colour: true })).err).not.toContain("\u001b[");
  });
});
