/**
 * Adopted members that differ from the cluster file, at the adoption or later.
 * @module-tag promise/adopt
 */
import { appendFile, rm } from "node:fs/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { tutorialCertificates } from "./by-hand.ts";
import { buildByRow, type Row } from "./by-row.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

/** etcd runs as root on files of another user, with a second client port. */
const row: Row = {
  saidBy: [],
  plain: true,
  flagsIn: "variables",
  flags: ["--listen-client-urls=http://ADDRESS:2379,http://ADDRESS:4001"],
};
let lab: Lab;
let operator: Operator;

async function printed(code: number, ...words: string[]) {
  const ended = await operator.quorate(words);
  expect(ended.code, said(ended)).toBe(code);
  return said(ended).replace(/\s+/g, " ");
}
const setCount = (count: number) =>
  `sed -i 's/^ETCD_SNAPSHOT_COUNT=.*/ETCD_SNAPSHOT_COUNT=${count}/' /etc/default/etcd`;

beforeAll(async () => {
  lab = await createLab();
  operator = await Operator.of(lab);
  await rm(operator.file);
  await buildByRow(lab, row, await tutorialCertificates(operator.folder, ["127.0.0.1"]), "3.5.30");
  await lab.host("etcd-host1").must(`${setCount(7000)}; systemctl restart etcd; chown -R nobody /var/lib/etcd`);
});
afterAll(() => lab.destroy());

test("`adopt` reports the owner of the files, and a command that gives them to etcd's user", async () => {
  const report = await printed(0, "adopt", "10.64.3.7", "--ssh-user", "root", "--settings-of", "etcd-host0", "--yes");
  expect(report).toContain("it runs as root, and files of its data belong to nobody");
  await lab.host("etcd-host1").must(/`(chown .*?)`/.exec(report)?.[1] ?? "false");
  await appendFile(operator.file, `release: { sources: [given], from: ${operator.etcd} }\n`);
});

test("the plan names the setting in which a member differs, and the port that it loses", async () => {
  const plan = await printed(2, "plan");
  expect(plan.match(/restart it: [^)]*\)/g)).toEqual(["restart it: new settings (snapshot-count: 7000 → 5000)"]);
  expect(plan).toContain("etcd-host1 no longer listens at http://10.64.3.8:4001");
});

test("an edit of the old environment file is drift, before and after a restart, and `up` corrects it", async () => {
  await lab.host("etcd-host2").must(setCount(9000));
  expect(await printed(2, "plan")).toContain(
    "snapshot-count: stays 5000, though the files of its old unit now have 9000",
  );
  await lab.host("etcd-host2").must("systemctl restart etcd");
  expect(await printed(0, "up", "--yes")).toContain("snapshot-count: 9000 → 5000");
  const commands = await Promise.all(
    lab.hosts.map((host) => host.must("tr '\\0' ' ' </proc/$(systemctl show -P MainPID etcd)/cmdline")),
  );
  expect(commands.map((command) => command.includes("--snapshot-count=5000"))).toEqual([false, true, true]);
  expect(await printed(0, "plan")).toContain("Nothing to do");
});
