/**
 * What quorate says about edits that it does not carry out.
 * @module-tag slow
 */
import { expect, test } from "vitest";
import type { Plan } from "../../src/engine/plan/plan.ts";
import { nothingToDo } from "../../src/render/plan-text.ts";
import { baseFile } from "./bases.ts";
import { usualVersion } from "./cases.ts";
import { changed, type Changes } from "./edit.ts";
import { FakeSite, fileOnHosts } from "./fake-site.ts";

const file = fileOnHosts("users", []);

const messagesOf = ({ problems }: Plan): string[] =>
  problems.filter(({ code }) => code !== "E_VERSION_RISKY").map(({ message }) => message);

test.for<[Changes, string]>([
  [{ auth: undefined }, "`auth` has changed, but without it, authentication, users and roles stay as they are"],
  [{ "etcd.token": "other" }, "`etcd.token` has changed, but etcd uses it only when a cluster is created"],
  [{ "tls.validity.ca": "20y" }, "`tls.validity.ca` has changed, but quorate does not change supplied certificates"],
])("the last line does not hide what stays: %o", async ([changes, message]) => {
  const plan = await (await FakeSite.of(file))!.plan(changed(file, changes));
  expect(messagesOf(plan)).toEqual([message]);
  expect(nothingToDo(plan)).toBe("Nothing to do: trial is as the file says, except for the problems above.");
});

test("the last line does not hide a user that stays, since quorate has not created it", async () => {
  const site = (await FakeSite.of(file))!;
  site.world.operator.passwords!.created = async () => [];
  const plan = await site.plan(changed(file, { "auth.users.report": undefined }));
  expect(messagesOf(plan)).toEqual(["etcd has the user report, which the file does not name"]);
  expect(nothingToDo(plan)).toBe("Nothing to do: trial is as the file says, except for the problems above.");
});

test("a default that is written out is no edit", async () => {
  const explicit = changed(file, { "tls.validity.leaf": "1y", "tls.keys": "operator", "etcd.token": "trial" });
  expect(messagesOf(await (await FakeSite.of(file))!.plan(explicit))).toEqual([]);
});

test.for<Changes>([
  { "tls.subject.O": "Example" },
  { "tls.validity.ca": "20y" },
  { "tls.keys": "host" },
  { "etcd.token": "other" },
  { auth: undefined },
])("a notice outlasts an unrelated run, and ends when the edit is taken back: %o", async (changes) => {
  const site = (await FakeSite.of(file))!;
  const unrelated = changed(file, { "service.open-files": 100_000 });
  const edited = changed(unrelated, changes);
  expect((await site.up(edited)).report?.outcome).toBe("done");
  const [field] = Object.keys(changes);
  expect(messagesOf(await site.plan(edited))).toEqual([expect.stringContaining(`\`${field}\` has changed`)]);
  expect(messagesOf(await site.plan(unrelated))).toEqual([]);
});

test("a notice ends when the last member has a renewed certificate, and the one of the keys stays", async () => {
  const site = (await FakeSite.of(file, { isDue: true }))!;
  const edited = changed(file, { "tls.subject.O": "Example", "tls.keys": "host" });
  const renew = async (...only: string[]): Promise<(string | undefined)[]> => {
    await site.up(edited, { goal: "renewed", only });
    return messagesOf(await site.plan(edited)).map((message) => message.split("`")[1]);
  };
  expect(await renew("m0", "m1")).toEqual(["tls.subject.O", "tls.keys"]);
  expect(await renew("m2")).toEqual(["tls.keys"]);
});

test("a file that no longer names the supplied CA is not taken for lost records", async () => {
  const supplied = fileOnHosts("supplied", []);
  const site = (await FakeSite.of(supplied))!;
  // Without `tls.ca`, the authority knows no CA.
  site.world.operator.authority.forget();
  const { problems } = await site.plan(changed(supplied, { tls: undefined }));
  const advice = problems.filter(({ severity }) => severity === "refuse").map(({ next }) => next);
  expect([...new Set(advice)]).toEqual([
    expect.stringMatching(/^set `tls` in the cluster file back to its previous value/),
  ]);
});

test("a renamed local member is recognized at its ports, and nobody is told to stop it", async () => {
  const local = baseFile("own", usualVersion, { hosts: "local" });
  const renamed = changed(local, { "members.2.name": "m3" });
  const site = (await FakeSite.of(local))!;
  await site.plan(renamed);
  const old = site.world.machine("m2");
  const pid = old.supervisor.process?.pid;
  site.world.machine("m3").machineId = old.machineId;
  site.world.machine("m3").unexpectedMembers = [20002, 20102].map((port) => ({ port, pid, command: "etcd" }));
  const { problems } = await site.plan(renamed);
  expect(problems.filter(({ severity }) => severity === "refuse")).toMatchObject([
    {
      code: "E_PORT_TAKEN",
      message: "m3 needs ports 20002 and 20102, where the member m2 still listens",
      next: expect.stringMatching(/^to rename m2, give m3 ports that no member uses/) as string,
    },
  ]);
});

test.for([
  ["*", false],
  ["https://app.example:443,http://[::1]:80", false],
  ["https://app.example", true],
  ["http://app.example:80/", true],
  ["*,http://app.example:80", true],
] as const)("`cors: %s` is refused if etcd would not start with it", async ([value, isRefused]) => {
  const site = (await FakeSite.of(file))!;
  expect(await site.answerTo(changed(file, { "etcd.settings.cors": value }))).toMatchObject({ isRefused });
});

test.for([
  ["10.0.0.10,10.0.0.11,10.0.0.12", []],
  ["10.0.0.10,10.0.0.11", [expect.stringContaining("`host-whitelist` lacks 10.0.0.12,")]],
] as const)("without TLS, `host-whitelist: %s` must have every member", async ([value, messages]) => {
  const plaintext = fileOnHosts("plaintext", []);
  const plan = await (await FakeSite.of(plaintext))!.plan(
    changed(plaintext, { "etcd.settings.host-whitelist": value }),
  );
  expect(messagesOf(plan)).toEqual(messages);
});
