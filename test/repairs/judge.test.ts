/** The judge must be able to fail. These sites answer as etcdctl does after a repair that has gone wrong. */
import { expect, test } from "vitest";
import type { Keys } from "../harness/etcdctl.ts";
import { membersOf, type RepairCase } from "./case.ts";
import { plainTraits } from "./generate.ts";
import { judgeMembers, judgeRepair, type JudgedSite } from "./judge.ts";

const one: RepairCase = { id: "plain", ...plainTraits };
const members = membersOf(one);
const [older, newer] = [{ "/a": "1" }, { "/a": "2" }];
const files = { unit: "digest" };

interface State {
  /** A member without keys does not serve. */
  readonly copies?: readonly (Keys | undefined)[];
  readonly learner?: string;
  readonly alarm?: string;
  readonly forgetsAtRestart?: boolean;
}

function siteWith({ copies = [newer, newer, newer], learner, alarm = "", forgetsAtRestart }: State): JudgedSite {
  let written: Keys = {};
  const list = members.map((name) => `1, started, ${name}, peer, client, ${name === learner}\n`).join("");
  return {
    members,
    ownersFiles: async () => files,
    async restartAll() {
      if (forgetsAtRestart === true) written = {};
    },
    async etcdctl(member, [verb, key = "", value = ""]) {
      const copy = copies[members.indexOf(member)];
      if (verb === "put") written = { [key]: value };
      const kvs = Object.entries({ ...copy, ...written }).map((pair) => ({ key: btoa(pair[0]), value: btoa(pair[1]) }));
      const answers: Record<string, string> = { member: list, alarm };
      return { code: copy === undefined ? 1 : 0, stdout: answers[verb ?? ""] ?? JSON.stringify({ kvs }), stderr: "" };
    },
  };
}

test("a whole cluster passes with any of the accepted copies", async () => {
  expect(await judgeRepair(siteWith({}), one, { keys: [older, newer], files })).toBeUndefined();
});

test.each<[string, State, Partial<RepairCase>]>([
  ["not serving: etcd-1", { copies: [newer, undefined, newer] }, {}],
  ["etcd-0 differs in 1 keys, such as /a", { copies: [{}, {}, {}] }, {}],
  ["etcd-2 differs in 1 keys, such as /a", { copies: [newer, newer, older] }, {}],
  ["etcd-0 lists etcd-0, etcd-1 (learner), etcd-2", { learner: "etcd-1" }, {}],
  ["etcd-1 lists etcd-0, etcd-1, etcd-2", {}, { fault: "gone" }],
  ["an alarm is raised: memberID:1 alarm:CORRUPT", { alarm: "memberID:1 alarm:CORRUPT\n" }, {}],
  ["etcd-0 has 0 of 5 large keys", {}, { megabytes: 5 }],
  ["authentication is disabled", {}, { security: "password" }],
])("the judge complains: %s", async (complaint, state, traits) => {
  expect(await judgeMembers(siteWith(state), { ...one, ...traits }, [older, newer], 0)).toBe(complaint);
});

test("a changed file of the owner fails", async () => {
  const complaint = await judgeRepair(siteWith({}), one, { keys: [newer], files: { unit: "another digest" } });
  expect(complaint).toBe("the owner's files have changed: unit");
});

test("a repair that does not outlast a restart fails", async () => {
  const complaint = await judgeRepair(siteWith({ forgetsAtRestart: true }), one, { keys: [newer], files });
  expect(complaint).toBe("after a restart of all, etcd-0 differs in 1 keys, such as /repaired");
});
