/** A session, with a kind whose cases only note what happens to them. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { Complaint, type Kind, type Named, type Verdict } from "./kind.ts";
import { Session } from "./session.ts";

const source = mkdtempSync(join(tmpdir(), "quorate-session-"));
afterAll(() => rmSync(source, { recursive: true }));
for (const name of ["dist/cli", "schema"]) mkdirSync(join(source, name), { recursive: true });
writeFileSync(join(source, "package.json"), "{}");

const one = { id: "1" };
const directory = join(source, "attempt");
const passed: Verdict = { outcome: "passed", acts: [] };

async function sessionOf(run: (useSite: () => void) => Promise<Verdict>) {
  const events: string[] = [];
  let build = "";
  const site = { describeAccess: () => "", destroy: async () => void events.push("destroyed") };
  const kind: Kind<Named> = {
    name: "noted",
    named: (id) => ({ id }),
    describe: () => "",
    lacks: () => undefined,
    open(subject) {
      build = subject.build;
      return { run: (_one, attempt) => run(() => attempt.use(site)), close: () => events.push("closed") };
    },
  };
  return { session: await Session.open(kind, source), events, build };
}

test.each<[new (message: string) => Error, string]>([
  [Complaint, "failed"],
  [Error, "error"],
])("a case that throws has a result, and its site stays until that is known", async (Thrown, outcome) => {
  const { session, events, build } = await sessionOf(async (useSite) => {
    useSite();
    throw new Thrown("a write is lost");
  });
  const result = await session.run(one, directory, async () => void events.push("result"));
  await session.close();
  expect(result).toMatchObject({ outcome, complaint: "a write is lost" });
  expect(readFileSync(join(directory, "transcript.txt"), "utf8")).toContain("a write is lost");
  expect(events).toEqual(["result", "destroyed", "closed"]);
  expect(existsSync(build)).toBe(false);
});

test("an interruption destroys the site of a case that does not end", async () => {
  const { session, events } = await sessionOf((useSite) => {
    useSite();
    return new Promise(() => undefined);
  });
  void session.run(one, directory);
  await session.close();
  expect(events).toEqual(["destroyed", "closed"]);
});

test("an interruption waits for a case without a site, which must end its own members", async () => {
  const end = Promise.withResolvers<Verdict>();
  const { session, events } = await sessionOf(() => end.promise);
  void session.run(one, directory);
  const closing = session.close();
  setImmediate(() => {
    events.push("ended");
    end.resolve(passed);
  });
  await closing;
  expect(events).toEqual(["ended", "closed"]);
});
