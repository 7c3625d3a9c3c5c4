import { describe, expect, it } from "vitest";
import { everyCall } from "./calls.js";
import { quorate } from "./memory-terminal.js";

const calls = await everyCall();
const helpOf = async (call: string) => (await quorate([...call.split(" "), "--help"], { width: 140 })).out;
const tooWide = (text: string) => text.split("\n").filter((line) => line.length > 80);

describe("the overview", () => {
  it("groups the verbs by task", async () => {
    const { out } = await quorate(["--help"]);
    expect(out).toMatch(/\nRepair:\n {2}recover .*\n {2}restore /);
    expect(out).toMatch(/\nBack up:\n {2}backup /);
  });

  it("fits 80 columns", async () => expect(tooWide((await quorate(["--help"])).out)).toEqual([]));
});

describe("help", () => {
  it.each(calls)("of `%s` has its usage and examples, within 80 columns", async (call) => {
    const help = await helpOf(call);
    expect(help).toContain(`Usage: quorate ${call}`);
    expect(help).toMatch(/\nExamples:\n( {2}# .*\n)? {2}\$ /);
    expect(tooWide(help)).toEqual([]);
  });

  it.each(["up", "backup", "backup ls"])("is the same for `help %s` as with --help", async (call) => {
    expect((await quorate(["help", ...call.split(" ")])).out).toBe(await helpOf(call));
  });

  it("of a subcommand has only its own options", async () => {
    const [ls, issue] = await Promise.all([helpOf("backup ls"), helpOf("certs issue")]);
    expect(ls).toContain("--from <backup>");
    expect(ls).not.toMatch(/--if-due|--system|--prefix/);
    expect(issue).toContain("--days");
    expect(issue).not.toMatch(/--force|--reason/);
  });

  it("of a verb lists its subcommands, and names the default", async () => {
    expect(await helpOf("backup")).toMatch(/\n {2}take +store in every vault.* \(default\)\n {2}verify \[backup\] /);
  });
});
