/** What quorate says about edits that it does not carry out. */
import { expect, test } from "vitest";
import type { Plan } from "../../src/engine/plan/plan.js";
import { nothingToDo } from "../../src/render/plan-text.js";
import { baseFile } from "./bases.js";
import { usualVersion } from "./cases.js";
import { changed, type Changes } from "./edit.js";
import { FakeSite, fileOnHosts } from "./fake-site.js";

const file = fileOnHosts("users", []);

const messagesOf = ({ problems }: Plan): string[] =>
  problems.filter(({ code }) => code !== "E_VERSION_RISKY").map(({ message }) => message);

test.for<[Changes, string]>([
  [{ "auth.users.report": undefined }, "etcd has the user report, which the file does not name"],
  [{ auth: undefined }, "`auth` has changed, but without it, authentication, users and roles stay as they are"],
  [{ "etcd.token": "other" }, "`etcd.token` has changed, but etcd uses it only when a cluster is created"],
  [{ "tls.validity.ca": "20y" }, "`tls.validity.ca` has changed, but quorate does not change supplied certificates"],
])("the last line does not hide what stays: %o", async ([changes, message]) => {
  const plan = await (await FakeSite.of(file))!.plan(changed(file, changes));
  expect(messagesOf(plan)).toEqual([message]);
  expect(nothingToDo(plan)).toBe("Nothing to do: trial is as the file says, except for the problems above.");
});

test("a default that is written out is no edit", async () => {
  const explicit = changed(file, { "tls.validity.leaf": "1y", "tls.keys": "operator", "etcd.token": "trial" });
  expect(messagesOf(await (await FakeSite.of(file))!.plan(explicit))).toEqual([]);
});

test("a notice ends with the next run", async () => {
  const site = (await FakeSite.of(file))!;
  const edited = changed(file, { "tls.subject.O": "Example", "service.open-files": 100_000 });
  expect(messagesOf(await site.plan(edited))).toEqual([expect.stringContaining("`tls.subject.O` has changed")]);
  await site.up(edited);
  expect(messagesOf(await site.plan(edited))).toEqual([]);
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
