/** Which cluster files count as older than the applied one. */
import { expect, it } from "vitest";
import type { AppliedFile } from "../../src/adapters/records/applied-file.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { fieldsOf } from "../../src/cluster-file/text/fields.ts";
import { withOwnFields } from "../../src/cluster-file/text/own-fields.ts";
import { checkFile } from "../../src/jobs/run/applied/guard-plan.ts";
import { afterApplying, latestOf, maySupply, seenIn, takenBack } from "../../src/jobs/run/applied/history.ts";
import { changesText } from "../../src/jobs/run/applied/older-file.ts";
import { survey } from "../../src/jobs/run/survey/survey.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const three = "members: { a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3 }\n";
const fileWith = (more: string) => `name: etcd\n${more.includes("members") ? "" : three}${more}\n`;
const fields = (more: string, env = {}) =>
  fieldsOf(fileWith(more), { file: "cluster.yaml", env }, (path) => path.at(-1)!);

function applied(...texts: readonly string[]): AppliedFile {
  const by = (index: number) => ({ at: `2027-01-0${index + 1}T00:00:00.000Z`, operator: `p${index}`, machine: "m" });
  return texts.reduce<AppliedFile | undefined>(
    (before, text, index) => afterApplying(before, { text, fields: fields(text) }, by(index)),
    undefined,
  )!;
}

const older = (text: string, ...history: readonly string[]) =>
  takenBack(fields(text), applied(...history).changes, () => false).map(({ name }) => name);

it.each([
  ["etcd: { version: 3.5.35 }", "etcd: { version: 3.6.16 }", "etcd.version"],
  ["", "etcd: { settings: { quota-backend-bytes: 8GiB } }", "etcd.settings.quota-backend-bytes"],
  [three, three.replace("c: 10.0.0.3", "d: 10.0.0.4"), "members.d"],
  [three, three.replace("10.0.0.3", "10.0.0.4"), "members.c.address"],
  ["tls: off", "", "tls"],
  ["tls: { sans: [x] }", "tls: { sans: [x, y] }", "tls.sans[y]"],
  ["tls: { ca: { cert: old1 } }", "tls: { ca: { cert: new2 } }", "tls.ca.cert"],
  ["auth: { users: { app: { roles: [r] } } }", "auth: { users: {} }", "auth.users.app"],
  ["auth: { roles: { r: [write /a] } }", "auth: { roles: { r: [read /a] } }", "auth.roles.r[write /a]"],
  ["", "backup: { encrypt: { recipients: [age1x] } }", "backup.encrypt.recipients[age1x]"],
  ["", "backup: { encrypt: { passphrase-file: pp } }", "backup.encrypt.passphrase-file"],
  ["", "backup: { to: s3://b/p }", "backup.to"],
  ["", "clients: { flannel: { hosts: [n1] } }", "clients.flannel"],
  ["", "service: { environment: { GOGC: 50 } }", "service.environment.GOGC"],
  ["heal: off", "heal: on", "heal"],
])("%j is older than %j", (before, after, field) => {
  expect(older(before, before, after)).toContain(field);
  expect(older(`${before}\nallow-even: true`, before, after)).toContain(field);
  expect(older(after, before, after)).toEqual([]);
  expect(older(`${after}\nallow-even: true`, before, after)).toEqual([]);
});

it("a value that was never applied is an edit, except for a lower version", () => {
  const quota = (size: string) => `etcd: { settings: { quota-backend-bytes: ${size} } }`;
  expect(older(quota("4GiB"), quota("2GiB"), quota("8GiB"))).toEqual([]);
  const version = (one: string) => `etcd: { version: ${one} }`;
  expect(older(version("3.5.35"), version("3.5.30"), version("3.6.16"))).toEqual(["etcd.version"]);
  expect(older(version("3.7.3"), version("3.5.30"), version("3.6.16"))).toEqual([]);
});

it("a machine's own paths and logins, and the form of the members, are no fields", () => {
  const own = `members: [{ name: a, address: 10.0.0.1, ssh: { user: me } }, { name: b, address: 10.0.0.2 }, { name: c, address: 10.0.0.3 }]
ssh: { user: me, identity: ~/id }
state: ops
release: { from: /opt/etcd }
backup: { to: [./here], trust: [k.pub], ping: "https://ping.example/secret", encrypt: { identity: key.txt } }`;
  expect(fields(own)).toEqual(fields(""));
});

it("a variable counts by its value, unless that may be a secret", () => {
  const text = 'etcd: { version: "${V}" }\nservice: { environment: { TOKEN: "${T}" } }';
  expect(fields(text, { V: "3.6.16", T: "hush" })).toMatchObject({
    "etcd.version": "3.6.16",
    "service.environment.TOKEN": "${T}",
  });
});

it("a machine has seen only the change whose value its file had, and no later one with that value", () => {
  const [off, on] = ["heal: off", "heal: on"];
  const seen = seenIn(fields(on), applied(off, on), { changes: {} });
  const olderThere = (...history: readonly string[]) =>
    takenBack(fields(off), applied(...history).changes, (name, { at }) => seen.changes[name] === at);
  expect(olderThere(off, on)).toEqual([]);
  expect(olderThere(off, on, off, on)).toMatchObject([{ name: "heal", by: { operator: "p3" } }]);
});

it("the author of a change that another machine has applied takes it back by an edit", () => {
  const planned = seenIn(fields("heal: on"), applied(""), { changes: {} });
  const record = applied("", "heal: on");
  expect(seenIn(fields(""), record, planned).changes).toHaveProperty("heal");
  expect(seenIn(fields(""), record, seenIn(fields(""), applied(""), planned)).changes).toEqual({});
});

it.each([
  ["etcd: { version: 3.6.16 }", ["own CA", "supplied CA", "majority"]],
  ["members: { a: 10.0.0.1, b: 10.0.0.2 }", ["own CA", "supplied CA", "majority"]],
  ["auth: { users: { x: { roles: [root] } } }", ["own CA", "supplied CA"]],
  [three.replace("10.0.0.3", "10.0.0.66"), ["own CA"]],
  ["backup: { to: [s3://other] }", ["own CA"]],
  ["clients: { flannel: { hosts: [other] } }", ["own CA"]],
])("an applied file with %j is supplied only by a copy of: %j", (text, kinds) => {
  const copies = {
    "own CA": { isSigned: true, namesMachines: true },
    "supplied CA": { isSigned: true, namesMachines: false },
    majority: { isSigned: false, namesMachines: false },
  };
  const supplying = Object.entries(copies).filter(([, trust]) => maySupply(fields(text), fields(""), trust));
  expect(supplying.map(([kind]) => kind)).toEqual(kinds);
});

it("a file from between a change and its revert is older, although the machine has had the first value", () => {
  const first = seenIn(fields(""), applied(""), { changes: {} });
  expect(seenIn(fields("heal: on"), applied("", "heal: on", ""), first).changes).toEqual({});
});

it("records that have missed each other's changes refuse for both", () => {
  const [one, other] = [applied("", "heal: on"), applied("", "", "tls: off")];
  const names = takenBack(fields(""), latestOf([one, other])!.changes, () => false).map(({ name }) => name);
  expect(names.toSorted()).toEqual(["heal", "tls"]);
});

it.each(["machines", "workload"])("%s found without a cluster file: nothing is compared or recorded", async (kind) => {
  const world = new FakeWorld(sampleSpec());
  const session = world.session();
  const surveyed = await survey(world.spec, session);
  const record = applied("", "heal: on");
  await session.ledger.recordAppliedFile(record);
  const source = { readText: async () => fileWith(""), options: {} };
  const checkOf = (spec: Spec) => checkFile(source, session, { ...surveyed, spec }, "running", {});
  expect((await checkOf(world.spec)).takenBack).toMatchObject([{ name: "heal" }]);
  const found = await checkOf({ ...world.spec, [kind]: {} });
  await found.record(fileWith(""));
  expect([found.takenBack, await session.ledger.appliedFile()]).toEqual([[], record]);
});

it("the message names a member once, and each change with its author", () => {
  const replaced = three.replace("c: 10.0.0.3", "d: { address: 10.0.0.4, zone: z }");
  const { changes } = applied("", replaced, `${replaced}heal: on`);
  expect(changesText(takenBack(fields(""), changes, () => false))).toBe(
    "p2 on m at 2027-01-03T00:00:00Z changed heal (set to on); " +
      "p1 on m at 2027-01-02T00:00:00Z changed members.c (removed) and members.d (added)",
  );
});

it("the applied file gets this machine's logins and paths, but not its way to a member's earlier host", () => {
  const theirs =
    fileWith(`members: { a: 10.0.0.1, b: 10.0.0.9, d: { address: 10.0.0.4, ssh: { port: 2222, identity: /theirs } } }
ssh: { user: bob }
backup: { to: [/home/bob, "s3://b/p"], every: }`);
  const own =
    fileWith(`members: { a: { address: 10.0.0.1, ssh: { host: my-a } }, b: { address: 10.0.0.2, ssh: { host: my-b } }, c: 10.0.0.3 }
ssh: { user: alice }
state: /ops
backup: { to: /home/alice }`);
  const spec = parseSpec(withOwnFields(theirs, own), { file: "/cluster.yaml", env: {} });
  expect(spec.stateDir).toBe("/ops");
  expect(JSON.stringify(spec.members.map(({ host }) => host))).toMatch(/my-a.*10\.0\.0\.9.*2222/);
  expect(JSON.stringify(spec)).not.toMatch(/bob|my-b|theirs/);
  expect(JSON.stringify(spec.backup?.to)).toMatch(/home\/alice.*s3:/);
  expect(withOwnFields(`# kept\n${own}`, own)).toBe(`# kept\n${own}`);
});
