/** The units of timers on a host with SELinux or fapolicyd. */
import { expect, test } from "vitest";
import { likelyDenials } from "../../src/adapters/schedule/confinement.ts";
import { unitsOf, type Job } from "../../src/adapters/schedule/unit-text.ts";

const job: Job = {
  name: "quorate-backup-prod",
  description: "backups",
  file: "/home/ann/cluster.yaml",
  command: ["/home/ann/.nvm/bin/node", "quorate.js"],
  folder: "/home/ann",
  scope: "system",
  uid: 1000,
  environment: {},
  environmentFile: "/home/ann/.quorate/prod/service.env",
  everyMs: 60_000,
};

test.each([
  ["system", ["/home/ann/.quorate/prod/service.env", "/etc/quorate/quorate-backup-prod.env"]],
  ["user", ["/home/ann/.quorate/prod/service.env"]],
] as const)("a %s unit reads its variables from %j", (scope, files) => {
  const text = unitsOf({ ...job, scope })["quorate-backup-prod.service"] ?? "";
  expect(text.match(/(?<=^EnvironmentFile=-).*/gm)).toEqual(files);
});

const plain = { isSelinuxEnforced: false, hasFapolicyd: false, hasVariables: true };

test("SELinux is named for a program and for variables in a home directory, but only for a system unit", () => {
  const enforced = { ...plain, isSelinuxEnforced: true };
  expect(likelyDenials(job, enforced)).toEqual([
    expect.stringContaining("from running /home/ann/.nvm/bin/node"),
    expect.stringContaining("Copy it to /etc/quorate/quorate-backup-prod.env"),
  ]);
  expect(likelyDenials({ ...job, scope: "user" }, enforced)).toEqual([]);
  expect(likelyDenials(job, plain)).toEqual([]);
});

test("fapolicyd is named unless the program is where packages put theirs", () => {
  const guarded = { ...plain, hasFapolicyd: true };
  expect(likelyDenials(job, guarded)).toEqual([expect.stringContaining("fapolicyd")]);
  expect(likelyDenials({ ...job, command: ["/usr/bin/node"] }, guarded)).toEqual([]);
});
