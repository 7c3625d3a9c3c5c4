/** A member's last line names an obstacle, and its host shows whether that is still there. */
import { describe, expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import type { ReachedHost } from "../../src/engine/diagnosis/evidence/host-evidence.ts";
import { evidenceOf } from "../../src/engine/diagnosis/evidence/of-observation.ts";
import { repairFor } from "../../src/engine/diagnosis/repair.ts";
import { judgeCluster } from "../../src/engine/diagnosis/verdict/judge-cluster.ts";
import { refusing } from "./evidence.ts";
import { answersWith, type NodeChange } from "./nodes.ts";

const portTaken = "listen tcp 10.64.3.9:2380: bind: address already in use";
const noAddress = "listen tcp 10.64.3.9:2380: bind: cannot assign requested address";
const readOnly = "open /var/lib/etcd/member/snap/db: read-only file system";
const noSpace = "write /var/lib/etcd/member/snap/db: no space left on device";

const disk = { mount: "/var", freeBytes: 2 ** 30, isReadOnly: false };
const unitThatIs = (state: "failed" | "starting") => ({ supervisor: { kind: "systemd", state, log: [] } });

function endedWith(error: string, host: NodeChange["host"], examined: Partial<ReachedHost> = {}): ClusterEvidence {
  const logTail = [JSON.stringify({ level: "fatal", ts: new Date(), msg: "discovery failed", error })];
  const answers = answersWith({ endpoint: refusing, service: { state: "failed", logTail }, host });
  const evidence = evidenceOf(answers, judgeCluster(answers));
  const members = evidence.members.map((one) =>
    one.name === "c" && one.host?.state === "reached" ? { ...one, host: { ...one.host, ...examined } } : one,
  );
  return { ...evidence, members };
}

function answerTo(evidence: ClusterEvidence) {
  const diagnosis = diagnose(evidence);
  return { ...diagnosis.findings[0], repair: repairFor(diagnosis, evidence) };
}

describe("an obstacle that is gone leaves only the start", () => {
  test.each([
    ["port-taken", endedWith(portTaken, { freePorts: [2379, 2380] }), "nothing listens at port 2380 now"],
    ["address-not-local", endedWith(noAddress, { addresses: ["10.64.3.9"] }), "it has 10.64.3.9 now"],
    ["disk-failing", endedWith(readOnly, {}, { disk }), "its data is on a writable mount now"],
    ["disk-full", endedWith(noSpace, {}, { disk, ...unitThatIs("failed") }), "1 GiB are free now"],
  ])("%s", (id, evidence, sign) => {
    expect(answerTo(evidence)).toMatchObject({
      id,
      evidence: expect.arrayContaining([`host of c: ${sign}`]),
      repair: { kind: "start", members: ["c"] },
    });
  });

  test("status says so too", () => {
    const [cause] = endedWith(portTaken, { freePorts: [2380] }).verdict?.causes ?? [];
    expect(cause?.what).toBe("etcd on c has exited: 10.64.3.9:2380 was in use, and nothing listens there now");
  });
});

test.each([
  ["a port with a listener", endedWith(portTaken, { listeners: [{ port: 2380, pid: 7, command: "nginx" }] })],
  ["a port that was not looked at", endedWith(portTaken, { freePorts: [2379] })],
  ["an address that is still missing", endedWith(noAddress, { addresses: ["10.64.3.19"] })],
  ["a mount that is still read-only", endedWith(readOnly, {}, { disk: { ...disk, isReadOnly: true } })],
  ["a mount that was not looked at", endedWith(readOnly, {})],
  ["too little room", endedWith(noSpace, {}, { disk: { ...disk, freeBytes: 2 ** 27 }, ...unitThatIs("failed") })],
  ["free bytes, while each new start fails", endedWith(noSpace, {}, { disk, ...unitThatIs("starting") })],
])("%s needs a person", (_, evidence) => {
  expect(answerTo(evidence).repair).toMatchObject({ kind: "none", reason: "person" });
});

describe("a member that was not started since its port was taken", () => {
  function stoppedBeside(listener: { pid?: number; command?: string }) {
    const listeners = [{ port: 2380, ...listener }];
    const evidence = endedWith("", {}, { listeners, ...unitThatIs("failed") });
    return answerTo({ ...evidence, members: evidence.members.map((one) => ({ ...one, log: undefined })) });
  }

  test("has the listener named, and waits for a person", () => {
    expect(stoppedBeside({ pid: 7, command: "nginx" })).toMatchObject({
      id: "port-taken",
      evidence: ["host of c: process 7 (nginx) listens at port 2380"],
      repair: { kind: "none", reason: "person" },
    });
  });

  test.each([{}, { pid: 7, command: "etcd" }])("does not blame %j, which may be the member itself", (listener) => {
    expect(stoppedBeside(listener).id).not.toBe("port-taken");
  });
});
