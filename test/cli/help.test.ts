import { describe, expect, it } from "vitest";
import { verbs } from "../../src/cli/verbs.ts";
import { everyCall } from "./calls.ts";
import { quorate } from "./memory-terminal.ts";

const calls = await everyCall();
const helpOf = async (call: string, flag = "--help") => (await quorate([...call.split(" "), flag], { width: 140 })).out;
const tooWide = (text: string) => text.split("\n").filter((line) => line.length > 80);

describe("the overview", () => {
  const verbsIn = (text: string) => [...text.matchAll(/^ {2}([a-z][a-z-]*)/gm)].map(([, name = ""]) => name);

  it("leads with ten verbs and the examples, within 24 lines", async () => {
    const { out } = await quorate(["--help"]);
    const screen = out.split("\n").slice(0, 24).join("\n");
    expect(screen).toMatch(/\nLook:\n {2}status .*\n {2}doctor .*\n\n/);
    expect(verbsIn(screen).join(" ")).toBe("status doctor recover recover-space restore backup init up adopt serve");
    expect(screen).toContain("$ quorate help restore");
  });

  it("lists every verb once, and has no empty group", async () => {
    const { out } = await quorate(["--help"]);
    expect(verbsIn(out).sort()).toEqual(verbs.map(({ name }) => name).sort());
    expect(out).not.toContain(":\n\n");
  });

  it("fits 80 columns", async () => expect(tooWide((await quorate(["--help"])).out)).toEqual([]));
});

describe("help", () => {
  it.each(calls)("of `%s` has its usage, and examples before any list, within 80 columns", async (call) => {
    const help = await helpOf(call);
    expect(help).toContain(`Usage: quorate ${call}`);
    expect(help).toMatch(/\nExamples:\n( {2}# .*\n)? {2}\$ /);
    expect(/^[A-Z].*:$/m.exec(help)?.[0]).toBe("Examples:");
    expect(tooWide(help)).toEqual([]);
  });

  it.each([...calls, "connect", "--no-color"])("of `%s` fits 60 lines", async (call) => {
    expect((await helpOf(call)).trimEnd().split("\n").length).toBeLessThanOrEqual(60);
  });

  it("explains the options that name a cluster once", async () => {
    expect(await helpOf("status")).not.toContain("--cacert");
    expect((await quorate(["help", "connect"])).out).toMatch(/--endpoints <list>[^]*--cacert[^]*--kubeconfig/);
  });

  it.each(["up", "backup", "keys ls"])("is the same for `help %s` as with --help", async (call) => {
    expect((await quorate(["help", ...call.split(" ")])).out).toBe(await helpOf(call));
  });

  it.each(calls)("of `%s` has at most 12 options under one heading", async (call) => {
    const lengths = (await helpOf(call, "--help-all"))
      .split("\n\n")
      .map((group) => group.match(/^ {2}-/gm)?.length ?? 0);
    expect(Math.max(...lengths)).toBeLessThanOrEqual(12);
  });

  it.each([
    ["Restore a file", ["--snapshot", "--skip-hash-check", "--revision", "--time"]],
    ["After a restore", ["--continue", "--anew", "--undo"]],
    ["Write data directories", ["--to-dir", "--initial-cluster", "--initial-cluster-token", "--name"]],
  ])("of restore groups options by job: %s", async (heading, flags) => {
    const group = (await helpOf("restore", "--help-all")).split("\n\n").find((one) => one.startsWith(heading));
    expect(group?.match(/(?<=^ {2})--[\w-]+/gm)).toEqual(flags);
  });

  it("of a subcommand has only its own options", async () => {
    const [ls, issue] = await Promise.all([helpOf("keys ls"), helpOf("certs issue")]);
    expect(ls).toContain("--from <backup>");
    expect(ls).not.toMatch(/--if-due|--system|--overwrite/);
    expect(issue).toContain("--days");
    expect(issue).not.toMatch(/--force|--reason/);
  });

  it("of a verb lists its subcommands, and names the default", async () => {
    expect(await helpOf("backup")).toMatch(
      /\n {2}take +store in every location.*\s+\(default\)\n {2}verify \[backup\] /,
    );
  });
});
