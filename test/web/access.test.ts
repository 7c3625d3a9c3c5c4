import { appendFileSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { sha256Of } from "../../src/base/files/digest.ts";
import { openAudit, readAudit } from "../../src/serve/web/audit.ts";
import { openSessions } from "../../src/serve/web/sessions.ts";
import { loadTokens } from "../../src/serve/web/tokens.ts";
import { newFolder } from "./site.ts";

const [ann, bob] = [
  { name: "ann", role: "operator" },
  { name: "bob", role: "viewer" },
] as const;

describe("tokens", () => {
  it("are made once, in private files", async () => {
    const folder = newFolder();
    expect(await loadTokens(folder, [ann, bob])).toEqual(await loadTokens(folder, [ann, bob]));
    expect(statSync(join(folder, "ann")).mode & 0o777).toBe(0o600);
  });

  it.each([
    ["", 0o600, /at least 32/],
    ["x".repeat(40), 0o640, /0600/],
    ["x".repeat(40), 0o600, /also the token of ann/],
  ])("are refused when they are short, readable or shared (%#)", async (token, mode, why) => {
    const folder = newFolder();
    for (const name of ["ann", "bob"]) writeFileSync(join(folder, name), token, { mode });
    await expect(loadTokens(folder, [ann, bob])).rejects.toMatchObject({
      code: "E_TOKEN",
      message: expect.stringMatching(why),
    });
  });
});

describe("sessions", () => {
  function opener() {
    const [file, time] = [join(newFolder(), "sessions.json"), { now: 0 }];
    return { time, open: (token = "secret") => openSessions(file, new Map([[sha256Of(token), ann]]), () => time.now) };
  }

  it("survive a restart, but not a new token or a sign-out", async () => {
    const { open } = opener();
    const { session } = (await open().signIn("secret"))!;
    expect([open().userOf(session), open("another").userOf(session)]).toEqual([ann, undefined]);
    await open().signOut(session);
    expect(open().userOf(session)).toBeUndefined();
  });

  it("of an operator end after twelve hours, and cannot prolong themselves", async () => {
    const { open, time } = opener();
    const { session } = (await open().signIn("secret"))!;
    expect(await open().signIn(session)).toBeUndefined();
    time.now = 12 * 3_600_000;
    expect(open().userOf(session)).toBeUndefined();
  });

  it("cannot be had with the digest that is stored", async () =>
    expect(await opener().open().signIn(sha256Of("secret"))).toBeUndefined());

  it("begin with a code only once, and only for ten minutes", async () => {
    const { open, time } = opener();
    const sessions = open();
    const [code, late] = [sessions.oneTimeCode(), sessions.oneTimeCode()];
    expect(sessions.userOf(code)).toBeUndefined();
    expect(await Promise.all([sessions.signIn(code), sessions.signIn(code)])).toMatchObject([{ user: ann }, undefined]);
    time.now = 600_000;
    expect(await sessions.signIn(late)).toBeUndefined();
  });
});

describe("the audit trail", () => {
  async function record(file: string, ...users: string[]): Promise<string> {
    const audit = openAudit(file);
    await Promise.all(users.map((user) => audit.record({ user, from: "::1", call: "GET /", result: "ok" })));
    return file;
  }
  const trail = async () => record(await record(join(newFolder(), "audit.jsonl"), "ann", "bob"), "cid");

  it("is one chain across concurrent calls and restarts", async () =>
    expect(await readAudit(await trail())).toMatchObject({ lines: 3, breaks: [] }));

  it.each([
    ["its first line is removed", /.*"ann".*\n/, 1],
    ["a line is removed", /.*"bob".*\n/, 2],
    ["a name is removed", /bob/, 3],
  ])("shows where %s", async (_, part, line) => {
    const file = await trail();
    writeFileSync(file, readFileSync(file, "utf8").replace(part, ""));
    expect((await readAudit(file)).breaks).toEqual([line]);
  });

  it("continues after a line that was cut short", async () => {
    const file = await trail();
    appendFileSync(file, '{"at":"20');
    const { breaks, entries } = await readAudit(await record(file, "dan"));
    expect([breaks, entries.map(({ user }) => user)]).toEqual([[4], ["dan", "cid", "bob", "ann"]]);
  });
});
