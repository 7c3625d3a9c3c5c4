import { describe, expect, test } from "vitest";
import type { Answer } from "./answer.ts";
import { edited, memberAt, type LifeFile } from "./cluster-file.ts";
import { Ledger } from "./ledger.ts";
import type { Running } from "./processes.ts";
import { lostWrites, otherMembers, silentUndo, unmetSettings } from "./verdicts.ts";

const member = memberAt("etcd-0", "10.64.3.100");
const file: LifeFile = { name: "life", etcd: { version: "3.5.30" }, members: [member] };

describe("the judge of a life", () => {
  test("misses an acknowledged write, unless a plan has given up its revision", () => {
    const ledger = new Ledger();
    for (const [key, revision] of Object.entries({ backedUp: 5, later: 6, restored: 1_000 }))
      ledger.acknowledge(key, revision);
    const present = new Set(["backedUp", "restored"]);
    expect(lostWrites("etcd-0", ledger.owed, present)).toEqual(["etcd-0 lacks 1 acknowledged writes, such as later"]);
    ledger.giveUp({ after: 5, before: 1_000 });
    expect(ledger.owed).toEqual([...present]);
  });

  test("wants the old writes back after a restore is undone, and those that follow at the old revisions", () => {
    const ledger = new Ledger();
    ledger.acknowledge("old", 6);
    ledger.giveUp({ after: 5, before: 1_000 });
    ledger.acknowledge("restored", 1_001);
    ledger.undoRestore();
    ledger.acknowledge("later", 7);
    expect(ledger.owed).toEqual(["old", "later"]);
  });

  test("accepts only the file's members, as voters", () => {
    const line = (name: string, isLearner: boolean): string =>
      `1f, started, ${name}, https://10.64.3.100:2380, https://10.64.3.100:2379, ${isLearner}\n`;
    expect(otherMembers(file, line("etcd-0", false))).toEqual([]);
    expect(otherMembers(file, line("etcd-0", true))).toHaveLength(1);
    expect(otherMembers(file, line("etcd-0", false) + line("old", false))).toHaveLength(1);
  });

  test("names each way in which a process differs from the file", () => {
    const flags = { "data-dir": "/var/lib/etcd" };
    const running: Running = { flags, environment: [], user: "etcd", openFiles: 65_536, mostOpenFiles: 500_000 };
    const wanted = edited(file, { "paths.data": "/mnt/new", "service.user": "store" });
    expect(unmetSettings(file, member, running)).toEqual([]);
    expect(unmetSettings(file, member, undefined)).toEqual(["etcd-0 does not run"]);
    expect(unmetSettings(wanted, member, { ...running, flags: { ...flags, "max-txn-ops": "256" } })).toEqual([
      "etcd-0 runs with --max-txn-ops 256, not unset",
      "etcd-0 runs with --data-dir /var/lib/etcd, not /mnt/new",
      "etcd-0 runs with the user etcd, not store",
    ]);
  });

  test("wants the undo of a restore to fail, or to speak of the restore", () => {
    const silent: Answer = { words: ["undo", "run"], code: 0, documents: [{ type: "nothing-to-do", problems: [] }] };
    const problems = [{ message: "the restored data stays" }];
    expect(silentUndo("restore", silent)).toHaveLength(1);
    expect(silentUndo("restore", { ...silent, code: 1 })).toEqual([]);
    expect(silentUndo("restore", { ...silent, documents: [{ type: "nothing-to-do", problems }] })).toEqual([]);
  });
});
