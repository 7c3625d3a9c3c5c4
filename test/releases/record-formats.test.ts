/** Every stored record names its format, and one of a newer quorate is refused by name and left as it is. */
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { apply, parseJournal, plan, survey } from "../../src/index.ts";
import { emptyMemory, readMemory, writeMemory } from "../../src/serve/monitor/memory.ts";
import { readRevocations, writeRevocations } from "../../src/adapters/pki/revocation-record.ts";
import { openPasswords } from "../../src/adapters/pki/user-passwords.ts";
import { openLedger } from "../../src/adapters/records/folder-ledger.ts";
import { readPause, readReplacements, writePause, writeReplacements } from "../../src/adapters/records/healing.ts";
import { openAudit } from "../../src/serve/web/audit.ts";
import { openSessions } from "../../src/serve/web/sessions.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const spec = sampleSpec();
const tooNew = '{"format":99,"anything":"else"}\n';
const refusalOf = (where: string) => ({
  code: "E_RECORD_FORMAT",
  message: expect.stringContaining(where),
  details: { found: "format 99" },
});

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "quorate-formats-"));
});
afterEach(() => rm(folder, { recursive: true }));

const ledger = () => openLedger(folder);
const at = (name: string) => join(folder, name);
const passwords = () => openPasswords({ ...spec, stateDir: folder }, {});

const records: Record<string, { read: () => unknown; write: () => Promise<unknown> }> = {
  "formed.json": { read: () => ledger().formed(), write: () => ledger().recordFormed({ clusterId: "1f", at: "" }) },
  "version.json": { read: () => ledger().chosenVersion(), write: () => ledger().recordVersion("3.5.30") },
  "roster.json": { read: () => ledger().knownMembers(), write: () => ledger().recordKnownMembers(spec.members) },
  "places.json": { read: () => ledger().places(), write: () => ledger().recordPlaces(spec.members) },
  "unexpected.json": {
    read: () => ledger().unexpectedMembers(),
    write: () => ledger().recordUnexpectedMembers([{ id: "1f" } as never]),
  },
  "notes.json": { read: () => ledger().scriptNotes(), write: () => ledger().recordScriptNotes({ a: [] }) },
  "exports.json": { read: () => ledger().exports(), write: () => ledger().recordExports([{ client: "flannel" }]) },
  "drills.json": { read: () => ledger().drills(), write: () => ledger().recordDrills([{ run: "r" } as never]) },
  "replacements.json": {
    read: () => readReplacements(folder),
    write: () => writeReplacements(folder, [{ member: "a", spare: spec.members[1]!, at: "" }]),
  },
  "paused.json": { read: () => readPause(folder), write: () => writePause(folder, { by: "me", at: 1 }) },
  "users.json": { read: () => passwords().kindApplied("app"), write: () => passwords().record("app", undefined) },
  "revoked.json": {
    read: () => readRevocations(folder),
    write: () => writeRevocations(folder, { revoked: [], before: [] }),
  },
  "state.json": { read: () => readMemory(at("state.json")), write: () => writeMemory(at("state.json"), emptyMemory()) },
  "audit.jsonl": {
    read: () => openAudit(at("audit.jsonl")).read(),
    write: () => openAudit(at("audit.jsonl")).record({ user: "u" } as never),
  },
  "sessions.json": {
    read: () => openSessions(at("sessions.json"), new Map()),
    async write() {
      const sessions = openSessions(at("sessions.json"), new Map([["digest", { name: "u", role: "viewer" as const }]]));
      await sessions.signIn(sessions.oneTimeCode());
    },
  },
};

describe.each(Object.entries(records))("%s", (name, { read, write }) => {
  it("is written with its format", async () => {
    await write();
    const [first] = [JSON.parse(await readFile(at(name), "utf8"))].flat();
    expect(first.format).toBeGreaterThanOrEqual(1);
  });

  it("is neither read nor replaced when it is too new", async () => {
    await writeFile(at(name), tooNew);
    await expect(async () => read()).rejects.toMatchObject(refusalOf(at(name)));
    await expect(write()).rejects.toMatchObject(refusalOf(at(name)));
    expect(await readFile(at(name), "utf8")).toBe(tooNew);
  });
});

describe("a record on this machine", () => {
  it("is too new when one entry of its list is", async () => {
    await writeFile(at("roster.json"), '[{"format":1},{"format":99}]');
    await expect(ledger().knownMembers()).rejects.toMatchObject(refusalOf("roster.json"));
  });

  it("that is too new keeps `destroy` from removing any record", async () => {
    await ledger().recordVersion("3.5.30");
    await writeFile(at("drills.json"), tooNew);
    await expect(ledger().forget()).rejects.toMatchObject(refusalOf("drills.json"));
    expect(await ledger().chosenVersion()).toBe("3.5.30");
  });

  it("is reported by name when it is not JSON", async () => {
    await writeFile(at("formed.json"), '{"clusterId":');
    await expect(ledger().formed()).rejects.toMatchObject({
      code: "E_RECORD_DAMAGED",
      details: { where: at("formed.json") },
    });
  });

  it("has format 1 when it names none", async () => {
    await writeFile(at("version.json"), '"3.5.16"\n');
    expect(await ledger().chosenVersion()).toBe("3.5.16");
  });

  it("keeps users whose names are those of its own fields", async () => {
    await writeFile(at("users.json"), '{"format":"none","users":"none"}');
    await passwords().record("app", undefined);
    for (const user of ["format", "users", "app"]) expect(await passwords().kindApplied(user)).toBe("none");
  });
});

describe("a record on a host", () => {
  const member = spec.members[1]!;

  async function formedWorld() {
    const fake = new FakeWorld(spec);
    const world = fake.session();
    const surveyed = await survey(spec, world);
    await apply({ spec, world, survey: surveyed, plan: plan(surveyed), command: "a program" });
    return { world, files: fake.machine(member.name).files };
  }

  it("is written with its format", async () => {
    const { world, files } = await formedWorld();
    const [run] = await world.ledger.runs();
    for (const name of ["member.json", `runs/${run}.jsonl`])
      expect(files.text(join(member.paths.state, name))).toMatch(/^\{"format":1,/);
  });

  it.each(["member.json", "restore.json", "recovery.json"])("refuses every survey when %s is too new", async (name) => {
    const { world, files } = await formedWorld();
    const path = join(member.paths.state, name);
    files.write(path, tooNew, { mode: "0644", owner: "root", group: "root" });
    for (const goal of ["running", "absent"] as const)
      await expect(survey(spec, world, goal)).rejects.toMatchObject(refusalOf(`${path} on the host of ${member.name}`));
  });
});

it("a journal that is too new is refused with the name of its run", async () => {
  await expect(async () => parseJournal(tooNew, "run-7")).rejects.toMatchObject(refusalOf("run-7"));
});
