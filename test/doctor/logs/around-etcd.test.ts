/** The lines of the kernel, systemd and SELinux around etcd's own. Their forms are from public reports. */
import { expect, test } from "vitest";
import { answerTo, jsonLine } from "./reading.ts";

const journal = (second: number, program: string, text: string): string =>
  `2026-03-14T09:00:${String(second).padStart(2, "0")}+0000 node1 ${program}: ${text}`;
const ofEtcd = (second: number, level: string, message: string, fields = {}): string =>
  journal(second, "etcd[812]", jsonLine(second, level, message, fields));
const serving = [
  ofEtcd(1, "info", "starting an etcd server", { name: "m1", "etcd-version": "3.5.16" }),
  ofEtcd(2, "info", "ready to serve client requests"),
];
const firstOf = async (...lines: readonly string[]) => (await answerTo(`${lines.join("\n")}\n`)).findings[0];

const limitOf = (group: string): string =>
  journal(30, "kernel", `Task in ${group} killed as a result of limit of ${group}`);
const pod = "/kubepods/burstable/pod6a1c/0f3e";

test.each([
  ["its unit", limitOf("/system.slice/etcd.service"), "certain"],
  ["a container", limitOf(pod), "likely"],
  [
    "its process",
    journal(30, "kernel", "oom-kill:constraint=CONSTRAINT_MEMCG,task_memcg=/docker/0f3e,task=etcd,pid=812,uid=0"),
    "certain",
  ],
])("a log that ends at the memory limit of %s has an OOM kill", async (_, line, certainty) => {
  expect(await firstOf(...serving, line)).toMatchObject({ id: "out-of-memory", certainty });
});

test.each([
  ["another unit", [limitOf("/system.slice/etcd-backup.service")]],
  ["another program", [limitOf(pod), journal(30, "kernel", "Killed process 215701 (java) total-vm:11017300kB")]],
  ["a container, while etcd goes on", [limitOf(pod), ofEtcd(50, "info", "finished scheduled compaction")]],
])("the memory limit of %s is no fault of etcd", async (_, lines) => {
  expect(await firstOf(...serving, ...lines)).toBeUndefined();
});

test.each(["failed", "activating (auto-restart)"])(
  "a unit that is %s after a timeout waits for others",
  async (state) => {
    const status = [
      "● etcd.service - etcd",
      "   Loaded: loaded (/etc/systemd/system/etcd.service; enabled; vendor preset: disabled)",
      `   Active: ${state} (Result: timeout) since Sat 2026-03-14 09:00:30 UTC; 4s ago`,
    ];
    expect(await firstOf(...status)).toMatchObject({ id: "start-timeout", certainty: "likely" });
  },
);

test("a locked WAL may have a stale lock of NFS", async () => {
  const locked = ofEtcd(2, "fatal", "failed to open WAL", { error: "fileutil: file already locked" });
  expect(await firstOf(serving[0] ?? "", locked)).toMatchObject({
    certainty: "likely",
    what: expect.stringContaining("on NFS by a stale lock"),
  });
});

const denial = (permissive: number): string =>
  'audit: type=1400 audit(1773478802.116:978): avc:  denied  { map } for  pid=812 comm="etcd" ' +
  'path="/var/lib/etcd/member/snap/db" dev="vda1" ino=9135551 scontext=system_u:system_r:container_t:s0 ' +
  `tcontext=system_u:object_r:var_lib_t:s0 tclass=file permissive=${permissive}`;
const refused = ofEtcd(2, "fatal", "discovery failed", {
  error: "open /var/lib/etcd/member/snap/db: permission denied",
});

test.each([
  [0, "selinux-denied"],
  [1, "permission-denied"],
])("a refusal beside a denial with permissive=%i is %s", async (permissive, id) => {
  const { findings } = await answerTo([serving[0], journal(2, "kernel", denial(permissive)), refused, ""].join("\n"));
  expect(findings.map((finding) => finding.id)).toEqual([id]);
});

test("a program that may not be run points to fapolicyd", async () => {
  const text = "etcd.service: Failed at step EXEC spawning /opt/etcd/etcd: Operation not permitted";
  const exit = "etcd.service: Main process exited, code=exited, status=203/EXEC";
  expect(await firstOf(journal(1, "systemd[812]", text), journal(1, "systemd[1]", exit))).toMatchObject({
    id: "not-executed",
    certainty: "likely",
    commands: expect.arrayContaining([["fapolicyd-cli", "--file", "add", "/opt/etcd/etcd"]]),
  });
});
