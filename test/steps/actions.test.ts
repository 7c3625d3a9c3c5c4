/** The requests that each step sends to hosts, members and records, and its errors: one page, in __golden__. */
import { expect, it } from "vitest";
import { refused, spec, type Answers } from "../support/recording-world.ts";
import { performed, type Case } from "./performed.ts";

const [a, b, c] = spec.members;
if (a === undefined || b === undefined || c === undefined) throw new Error("the sample has three members");

const entry = (name: string, url: string, isLearner = false): object => ({
  id: name,
  name,
  peerUrls: [url],
  clientUrls: [],
  isLearner,
});
/** Only a linearizable read returns these members; other reads return an outdated list. */
const listed = (...members: object[]): Answers => ({
  "member.memberList": (_url: string, _deadline: number, linearizable: unknown) => ({
    members: linearizable === true ? members : [],
  }),
});
const all = [entry("a", a.peer.url), entry("b", b.peer.url), entry("c", c.peer.url)];
const learner = listed(entry("a", a.peer.url), entry("b", b.peer.url, true));

/** A value for each call, the last one for all later ones. */
function inTurn(...values: unknown[]): () => unknown {
  let calls = 0;
  return () => values[Math.min(calls++, values.length - 1)];
}
/** The list of c includes b only after `after` requests; the other lists include it at once. */
function delayedOnFollower(after = 8): Answers {
  let asked = 0;
  const [first, , last] = all;
  const list = (url: string, _deadline: number, linearizable: unknown): object => {
    if (linearizable === true) return { members: [first, last] };
    if (url === c?.client.url) asked += 1;
    return { members: url === c?.client.url && asked <= after ? [first, last] : all };
  };
  return { "member.memberList": list };
}
const grant = (key: string, end = ""): object => ({ kind: "read", key, end });
const wrongPassword = refused(3, "etcdserver: authentication failed");
const authenticated = (...answers: unknown[]): Answers => {
  const next = inTurn(...answers);
  return {
    "auth.change": (_url: string, { what }: { what: string }) => (what === "authenticate" ? next() : undefined),
  };
};
const running = { reach: "reachable", texts: { [b.paths.unit]: "QUORATE_CONFIG=old" } };
const before = { config: "old", version: "3.5.30", listedPeerUrl: b.peer.url, kept: "/kept" };

/** A function, since some answers count their calls. */
const cases = (): readonly Case[] => [
  ["a new member", "add-member", listed(entry("a", a.peer.url))],
  ["a member that is already in the member list", "add-member", listed(...all)],
  ["a follower applies the change later", "add-member", delayedOnFollower()],
  ["a follower does not apply the change", "add-member", delayedOnFollower(Infinity)],
  ["a member in the member list", "remove-member", listed(...all)],
  ["a member that is not in the member list", "remove-member", listed(entry("a", a.peer.url))],
  ["a member with another peer URL", "update-member", listed(entry("b", b.peer.url.replace("2380", "3380")))],
  ["a member with the same peer URL", "update-member", listed(...all)],
  ["a member that is not in the member list", "update-member", listed()],
  ["a learner", "promote-member", learner],
  [
    "etcd refuses at first",
    "promote-member",
    { ...learner, "member.promoteMember": inTurn(refused(), refused(), undefined) },
  ],
  ["etcd keeps refusing", "promote-member", { ...learner, "member.promoteMember": refused() }],
  [
    "an error of quorate's code is not retried",
    "promote-member",
    { ...learner, "member.promoteMember": new TypeError("a fault") },
  ],
  ["there is no leader", "promote-member", { "member.status": { memberId: "a", leaderId: "0" } }],
  ["to the current leader", "move-leader"],
  [
    "to another member",
    "move-leader",
    { "member.status": (url: string) => ({ memberId: url === b.client.url ? "b" : "-", leaderId: "b" }) },
  ],
  ["to a member that is not in the member list", "move-leader", listed()],
  [
    "that is already enabled",
    "allow-downgrade",
    { "member.status": { memberId: "a", leaderId: "a", downgradeTarget: "3.5" } },
  ],
  ["that is not enabled", "allow-downgrade"],
  ["that is not enabled", "cancel-downgrade"],
  [
    "that is enabled",
    "cancel-downgrade",
    { "member.status": { memberId: "a", leaderId: "a", downgradeTarget: "3.5" } },
  ],
  [
    "stores that agree",
    "compare-members",
    {
      "member.storedMembers": { members: ["a", "b", "c"].map((id) => ({ id, isLearner: false })), removed: [] },
    },
  ],
  [
    "a store that differs",
    "compare-members",
    {
      "member.memberList": { members: [...all, entry("", "new")] },
      "member.storedMembers": {
        members: [
          { id: "a", isLearner: true },
          { id: "b", isLearner: false },
          { id: "z", isLearner: false },
        ],
        removed: ["b"],
      },
    },
  ],
  [
    "a learner in both",
    "compare-members",
    {
      "member.memberList": { members: [entry("a", a.peer.url, true)] },
      "member.storedMembers": { members: [{ id: "a", isLearner: true }], removed: [] },
    },
  ],
  ["a store that cannot be read", "compare-members", { "member.storedMembers": new RangeError("no database") }],
  ["an error of quorate's code", "compare-members", { "member.storedMembers": new TypeError("a fault") }],
  [
    "no keys",
    "check-v2-store",
    { "host.act": (_: string, [{ answer }]: [{ answer: (text: string) => void }]) => answer("clean") },
  ],
  [
    "some keys",
    "check-v2-store",
    { "host.act": (_: string, [{ answer }]: [{ answer: (text: string) => void }]) => answer("2 keys") },
  ],
  [
    "no etcdutl",
    "check-v2-store",
    { "host.act": (_: string, [{ answer }]: [{ answer: (text: string) => void }]) => answer("missing") },
  ],
  ["on three members", "compact"],
  ["to a revision below the number of members", "compact", {}, { revision: "2" }],
  ["at a revision that deletes a key and writes it again", "compact", { "member.rewritesKeysAt": true }],
  ["at a revision that cannot be read", "compact", { "member.rewritesKeysAt": refused() }],
  ["that another client has already done", "compact", { "member.compact": refused(), "member.isCompacted": true }],
  ["that fails", "compact", { "member.compact": refused() }],
  [
    "that fails, and the compact revision is unknown",
    "compact",
    { "member.compact": refused(), "member.isCompacted": refused() },
  ],
  ["an error of quorate's code", "compact", { "member.compact": new TypeError("a fault"), "member.isCompacted": true }],
  ["that works", "defragment-member"],
  ["that fails", "defragment-member", { "member.defragment": refused() }],
  ["an error of quorate's code", "defragment-member", { "member.defragment": new TypeError("a fault") }],
  [
    "only alarms of that kind",
    "disarm-alarm",
    {
      "member.alarms": [
        { memberId: "a", kind: "NOSPACE" },
        { memberId: "b", kind: "CORRUPT" },
        { memberId: "c", kind: "NOSPACE" },
      ],
    },
  ],
  ["that fails", "disarm-alarm", { "member.alarms": refused() }],
  ["an error of quorate's code", "disarm-alarm", { "member.alarms": new TypeError("a fault") }],
  ["a new role", "put-role"],
  [
    "a role with other permissions",
    "put-role",
    { "auth.roles": ["app"], "auth.grants": [grant("/old"), grant("/app/", "/app0")] },
  ],
  [
    "a role with the same permissions",
    "put-role",
    {
      "auth.roles": ["app"],
      "auth.grants": [{ kind: "readwrite", key: "/app/", end: "/app0" }],
    },
  ],
  ["that etcd refuses", "put-role", { "auth.change": refused() }],
  ["a new user", "put-user"],
  ["a new user without a password", "put-user", { "passwords.of": undefined }],
  [
    "a user with another role",
    "put-user",
    { "auth.users": ["app"], "auth.rolesOf": ["other"], "passwords.isCurrent": true },
  ],
  [
    "a user with the same roles",
    "put-user",
    { "auth.users": ["app"], "auth.rolesOf": ["app"], "passwords.isCurrent": true },
  ],
  ["a new password while authentication is off", "put-user", { "auth.users": ["app"], "auth.rolesOf": ["app"] }],
  [
    "a password that is already correct",
    "put-user",
    { "auth.users": ["app"], "auth.rolesOf": ["app"], "auth.isEnabled": true },
  ],
  [
    "another password",
    "put-user",
    {
      ...{ "auth.users": ["app"], "auth.rolesOf": ["app"], "auth.isEnabled": true },
      ...authenticated(wrongPassword, undefined),
    },
  ],
  [
    "a password for a user without one",
    "put-user",
    {
      ...{ "auth.users": ["app"], "auth.rolesOf": ["app"], "auth.isEnabled": true },
      ...authenticated(wrongPassword),
    },
  ],
  [
    "a password for a user that is known to have none",
    "put-user",
    { "auth.users": ["app"], "passwords.kindApplied": "none" },
  ],
  ["no password for a user with one", "put-user", { "auth.users": ["app"], "passwords.of": undefined }],
  [
    "root cannot be created again while authentication is on",
    "put-user",
    {
      ...{ "auth.users": ["root"], "passwords.of": undefined, "auth.isEnabled": true },
    },
    { user: "root" },
  ],
  [
    "etcd does not answer whether the password is correct",
    "put-user",
    {
      ...{ "auth.users": ["app"], "auth.isEnabled": true },
      ...authenticated(refused(14, "away")),
    },
  ],
  ["an existing user", "drop-user", { "auth.users": ["app"] }],
  ["a missing user", "drop-user"],
  ["an existing role", "drop-role", { "auth.roles": ["app"] }],
  ["a missing role", "drop-role"],
  ["root has its role", "enable-auth", { "auth.rolesOf": ["root"] }],
  [
    "root has its role, and the user of quorate has none",
    "enable-auth",
    {
      "auth.rolesOf": (_: string, user: string) => (user === "root" ? ["root"] : []),
    },
    { self: "quorate" },
  ],
  ["that is on", "disable-auth", { "auth.isEnabled": true }],
  ["that is off", "disable-auth"],
  ["whose state etcd does not report", "disable-auth", { "auth.isEnabled": refused() }],
  [
    "that is complete",
    "save-snapshot",
    {
      "member.snapshot": [new Uint8Array(2), new Uint8Array(1)],
      "ledger.saveSnapshot": (_: string, _label: string, stream: AsyncIterable<unknown>) => drained(stream),
    },
  ],
  ["that fails", "save-snapshot", { "member.status": refused() }],
  ["an error of quorate's code", "save-snapshot", { "member.status": new TypeError("a fault") }],
  [
    "listeners with the right certificates",
    "prove-trust",
    {},
    {
      listeners: [
        { kind: "client", url: a.client.url },
        { kind: "peer", url: a.peer.url },
      ],
    },
  ],
  [
    "a listener with another CA",
    "prove-trust",
    { "authority.prove": ["a shows another CA"] },
    { listeners: [{ kind: "client", url: a.client.url }] },
  ],
  ["a member of a cluster that is not in the records", "mark-member"],
  [
    "a member of a cluster that is in the records",
    "mark-member",
    { "ledger.formed": { clusterId: "4d1cb4fcea585bcf" } },
  ],
  ["a former member in the records", "forget-member", { "ledger.knownMembers": [a, b, c] }],
  [
    "certificates for the existing keys",
    "renew-trust",
    {
      "host.observe": { reach: "reachable", texts: { "/etc/etcd/certificates/tutorial/live/peer.pem": "old peer" } },
    },
  ],
  ["an unreachable host", "renew-trust", { "host.observe": { reach: "unreachable", error: new TypeError("away") } }],
  ["of a member that runs with the unit on disk", "restart-member", { hostOf: () => running }, { before }],
  [
    "of a member whose unit on disk is newer",
    "restart-member",
    { hostOf: () => running },
    { before: { ...before, config: "older" } },
  ],
  [
    "of a member that quorate did not start",
    "restart-member",
    { hostOf: () => running },
    { before: { ...before, adoptedUnit: "x" } },
  ],
  [
    "of a member whose host was not observed",
    "restart-member",
    { hostOf: () => ({ reach: "unreachable" }) },
    { before },
  ],
  ["of a member that cannot be restored", "restart-member", { hostOf: () => running }],
  ["with data", "start-member", {}, { bootstrap: undefined }],
  ["for the first time", "start-member"],
  ["", "stop-member"],
  ["", "kill-member"],
  ["", "freeze-member"],
  ["", "isolate-member"],
  ["", "schedule-return"],
  ["", "retire-member"],
  ["", "remove-files"],
  ["", "move-aside"],
  ["", "prepare-host"],
  ["", "install-unit"],
  ["", "trust-cas", { "authority.bundle": "CAs" }],
  ["", "put-links"],
  ["", "copy-ca", { "authority.bundle": "CAs" }],
  ["", "put-list"],
  ["", "install-trust"],
  ["keys that stay on the host", "install-trust", {}, { keysOn: "host" }],
  ["", "install-release", { "host.act": (_: string, _actions: unknown, sent: (bytes: number) => void) => sent(3) }],
  ["", "adopt-ca"],
  ["", "forget-ca"],
];

async function drained(stream: AsyncIterable<unknown>): Promise<void> {
  for await (const _part of stream);
}

it("each step sends the expected requests", async () => {
  const pages = [];
  for (const one of cases()) pages.push(await performed(one));
  await expect(pages.join("\n")).toMatchFileSnapshot("__golden__/actions.txt");
});
