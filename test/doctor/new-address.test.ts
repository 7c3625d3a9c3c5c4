/** Members have new addresses, and no other member can change their entries in the member list. */
import { readFileSync } from "node:fs";
import { brotliDecompressSync } from "node:zlib";
import { expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { Diagnosis } from "../../src/engine/diagnosis/diagnosis.ts";
import type { ClusterEvidence, MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { healthy, logOf } from "./sample-evidence.ts";

const access = { ...healthy.access, etcdctlFlags: " --endpoints http://10.0.0.1:2379" };
const old = "http://10.0.0.1:2380";

test.each([
  ["http://10.0.0.1:2379", "NEW_CLIENT_URL"],
  ["http://10.0.0.1:2379,http://127.0.0.1:2379", "http://127.0.0.1:2379"],
])("one that listened at %s is started first, and then asked at %s", (listeners, endpoint) => {
  const settings = { "initial-cluster": `a=${old}`, "listen-client-urls": listeners };
  const log = logOf({ kind: "address-not-local", fields: { address: "10.0.0.1" } });
  const evidence = { at: 0, access, sources: [], members: [{ name: "a", id: "1a", settings, log }] };
  expect(diagnose(evidence).findings[0]?.steps.map(({ text }) => text)).toEqual([
    expect.stringContaining("assign the address to the host again"),
    expect.stringContaining("replace 10.0.0.1 by the new address"),
    "start a",
    expect.stringContaining(`etcdctl member update 1a --peer-urls NEW_URL --endpoints ${endpoint}\``),
  ]);
});

function advertising(url: string): Diagnosis {
  const status = { isLearner: false, raftTerm: 2, raftIndex: 9, revision: 5, databaseBytes: 20_480 };
  const member: MemberEvidence = {
    name: "a",
    id: "1a",
    settings: { "initial-advertise-peer-urls": url },
    api: { state: "serving", url: "http://10.0.0.9:2379", leaderId: "1a", ...status },
  };
  const listed: ClusterEvidence["listed"] = [
    { id: "1a", name: "a", isLearner: false, peerUrls: [old], clientUrls: [] },
  ];
  return diagnose({ ...healthy, access, listed, members: [member] });
}

test("one that serves under its old peer URL is not healthy", () => {
  const update = "etcdctl member update 1a --peer-urls http://10.0.0.9:2380 --endpoints http://10.0.0.9:2379";
  expect(advertising("http://10.0.0.9:2380").findings).toMatchObject([
    { id: "listed-url-differs", impact: "risk", commands: [update.split(" ")] },
  ]);
});

test.each([old, "http://a.example.org:2380", "http://localhost:2380"])("%s is no sign of a new address", (url) => {
  expect(advertising(url).findings).toEqual([]);
});

test("where all of three may have new addresses, the steps have certificates, the newest data and a new list", () => {
  const settings = {
    "initial-cluster": `a=${old},b=http://10.0.0.2:2380,c=http://10.0.0.3:2380`,
    "peer-cert-file": "/a.crt",
  };
  const log = logOf({ kind: "address-not-local", fields: { address: "10.0.0.1" } });
  const { steps = [], restoreIsUseless } =
    diagnose({ at: 0, access, sources: [], members: [{ name: "a", settings, log }] }).findings[0] ?? {};
  const text = steps.flatMap((step) => (step.if?.endsWith("have a quorum") === true ? [] : step.text)).join("; ");
  expect(text).toMatch(/subjectAltName.*stop every member.*highest revision.*--to-dir.*start every member$/);
  expect(text).not.toContain("member update");
  expect(restoreIsUseless).toBeUndefined();
});

test("hosts that reach each other at their new addresses are told to recover, since etcd dials the old ones", () => {
  const bundle = brotliDecompressSync(readFileSync(new URL("all-addresses-changed.json.br", import.meta.url)));
  const [finding] = diagnose(JSON.parse(bundle.toString()) as ClusterEvidence).findings;
  expect(finding?.id).toBe("listed-url-differs");
  expect(finding?.commands.at(-1)?.slice(0, 3)).toEqual(["quorate", "recover", "--ssh"]);
});

test("the logged address of a pod's default route is no new peer URL, and failed TLS shows no lost quorum", () => {
  const bundle = brotliDecompressSync(readFileSync(new URL("default-route.json.br", import.meta.url)));
  const { findings } = diagnose(JSON.parse(bundle.toString()) as ClusterEvidence);
  expect(findings).toMatchObject([{ id: "damaged-log", impact: "member" }]);
});
