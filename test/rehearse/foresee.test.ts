import { expect, test } from "vitest";
import { foundMember } from "../../src/cluster-file/found-spec.ts";
import type { ScriptNote } from "../../src/cluster-file/start-script.ts";
import { foreseeScript } from "../../src/engine/observe/foresee-script.ts";
import { notesFor, notesToRecord } from "../../src/engine/observe/script-notes.ts";
import { readStart } from "../../src/jobs/connect/workload/read-start.ts";
import { container, pod } from "../containers/found.ts";
import { podsLayout } from "../repairs/containers/manifests.ts";
import { plainTraits } from "../repairs/generate.ts";
import { scriptOf, type Script } from "../repairs/start-scripts.ts";

const member = foundMember(
  { name: "kv-0", clientUrl: "http://kv-0:2379", peerUrl: "http://kv-0:2380" },
  { data: "/v/data", volume: "/v", walDir: undefined, state: "/v/.quorate" },
);
const marker: ScriptNote = { path: "/v/data/.joined", holds: "nothing" };

const clientUrls = [0, 1, 2].map((index) => `http://kv-${index}:2379`);

function foresee(text: string, notes: ScriptNote[] = []) {
  const commands = [{ arguments: ["sh", "-c", text], environment: { ETCD_DATA_DIR: "/v/data", ETCD_NAME: "kv-0" } }];
  const names = { "/v": ["data", "peers.env"], "/v/data": ["member"] };
  return foreseeScript({ member, start: { commands, scripts: new Map() }, notes, names, serves: true, clientUrls });
}

const generated = (script: Script) => scriptOf({ ...plainTraits, script }, podsLayout(plainTraits, "shop"), "kv-0");
const rejoins = ["member remove", "member add", "rm /v/data"];

test.each<[Script, object]>([
  ["wrapper", { changes: [], joinsByItself: false, updatesMember: "no", needsDatabase: false, unread: [] }],
  [
    "member-id",
    { changes: [], joinsByItself: true, notes: [marker, { path: "/v/data/member_id", holds: "member-id" }] },
  ],
  ["marker", { changes: [] }],
  ["updates", { changes: [], updatesMember: "by-note" }],
  ["needs-database", { changes: [], needsDatabase: true }],
  ["asks-list", { changes: rejoins, differsFromRestart: false, unread: [] }],
])("the script %s is foreseen as %j", (script, expected) => {
  expect(foresee(generated(script), [marker])).toMatchObject(expected);
});

test("a script whose note is not known would add its member again", () => {
  expect(foresee(generated("marker")).changes).toEqual(rejoins);
});

test.each([
  ["[ -f /v/peers.env ] || etcdctl member add a", { changes: ["member add"], differsFromRestart: true }],
  ["[ -f /v/restore-now ] && rm -rf /v/data/*", { changes: [] }],
  ['[ -z "$(ls -A /v/data)" ] && etcdctl member add a', { changes: [] }],
  ["set -e; etcdctl member update $(cat /v/member_id)", { updatesMember: "yes" }],
  ["set -e; etcdctl member update $(cat /v/member_id) | true", { updatesMember: "by-note" }],
  ["etcdctl member update $(etcdctl member list | cut -d, -f1)", { updatesMember: "yes" }],
  ["/opt/join.sh", { unread: ["/opt/join.sh"] }],
])("%s is foreseen as %j", (text, expected) => {
  expect(foresee(`${text}\nexec etcd`)).toMatchObject(expected);
});

const several = { ETCD_INITIAL_CLUSTER: "a=http://a:2380,b=http://b:2380" };

test.each([
  ["one of several containers", container, several, true],
  ["a single container", container, { ETCD_INITIAL_CLUSTER: "a=http://a:2380" }, false],
  ["a container with endpoints for etcdctl", container, { ...several, ETCDCTL_ENDPOINTS: "b:2379" }, false],
  ["a pod", pod, several, false],
])("Bitnami's scripts in %s: whether they fail on the member's ID", async (_, place, environment, fails) => {
  const { ownersStart } = await readStart(
    place("a-0", { image: "bitnami/etcd:3.5", command: ["/run.sh"], environment }),
  );
  const { failsOnId = false, updatesMember } = foreseeScript({
    member,
    start: ownersStart?.(),
    notes: [],
    names: {},
    serves: true,
  });
  expect([failsOnId, updatesMember]).toEqual([fails, fails ? "no" : "perhaps"]);
});

test("a member without a record gets the notes that all the others have", () => {
  const own: ScriptNote = { path: "/v/founder", holds: "nothing" };
  expect(notesFor(member, { "kv-1": [marker, own], "kv-2": [marker] })).toEqual([marker]);
});

test("a record cannot name a file outside of the member's directories", () => {
  expect(notesFor(member, { "kv-0": [{ path: "/etc/nologin", holds: "nothing" }] })).toEqual([]);
});

test("of a member that is down, an empty file is recorded only if it was there before", () => {
  const order: ScriptNote = { path: "/v/force-new-cluster", holds: "nothing" };
  expect(notesToRecord({ a: [marker, order] }, { a: [marker] }, {})).toEqual({ a: [marker] });
});

const health = "etcdctl --endpoints=kv-1:2379,http://kv-2:2379 endpoint health";

test.each([
  [health, true],
  [`[ "$(${health} 2>&1 | grep -c 'is healthy')" -ge 2 ]`, true],
  [`[ $(${health} | grep successfully | wc -l) -gt 1 ]`, true],
  [`! ${health}`, undefined],
  [`[ "$(${health} 2>&1 | grep -c 'is healthy')" -ge 1 ]`, undefined],
  [`[ "$(${health} | grep -c 'is healthy')" -eq 0 ]`, undefined],
  [`[ "$(${health} 2>&1 | grep -c healthy)" -ge 2 ]`, undefined],
  [`[ "$(${health} 2>&1 | grep -vc 'is healthy')" -ge 2 ]`, undefined],
  [`${health} --cluster`, undefined],
  [health.replace("kv-2", "balancer"), undefined],
  [health.replace("kv-2", "kv-1"), undefined],
])("an update if %s spares the second member: %s", (condition, spares) => {
  expect(foresee(`if ${condition}; then etcdctl member update 1; fi; exec etcd`).sparesSecondMember).toBe(spares);
});
