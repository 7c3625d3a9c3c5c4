/** The files in logs/ are lines of two real members, at 127.0.0.2 and 127.0.0.3, of which the second has the fault. */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { evidenceOf, type Observed } from "../../src/engine/diagnosis/evidence/of-observation.ts";
import { explainCauses } from "../../src/engine/diagnosis/explain.ts";
import { causesIn } from "../../src/engine/diagnosis/verdict/causes.ts";
import { answering, hanging, hostWith, specAt } from "./evidence.ts";

const spec = specAt("127.0.0.2", "127.0.0.3");
const writtenAt = Date.parse("2026-12-25T19:08:50Z");
const peerIn = (log: string[]): string => /peer(?:-id":"| )([0-9a-f]{12,})/.exec(log.join("\n"))?.[1] ?? "unnamed";

function observedIn(version: string, fault: string, change = (log: string[], _member: string) => log): Observed {
  const read = (member: string) =>
    readFileSync(new URL(`logs/${version}-${fault}-${member}.txt`, import.meta.url), "utf8").split("\n");
  const hosts = {
    a: hostWith(peerIn(read("m2")), { logTail: change(read("m1"), "a") }),
    b: hostWith(peerIn(read("m1")), { logTail: change(read("m2"), "b") }),
  };
  return { spec, observation: { at: writtenAt, hosts, etcd: { a: hanging, b: hanging } } };
}

const findCauses = (observed: Observed) => causesIn(evidenceOf(observed));
const named = (evidence: Observed) => findCauses(evidence).map(({ id, members }) => `${id} ${members.join()}`);
const observed = (evidence: Observed, more: Partial<Observed["observation"]>): Observed => ({
  ...evidence,
  observation: { ...evidence.observation, ...more },
});

describe.each(["3.4.23", "3.5.30"])("in the logs of etcd %s", (version) => {
  test.each([
    ["source", "source-address b"],
    ["expired", "certificate-expired b"],
    ["foreign", "certificate-refused b"],
    ["name", "certificate-refused b"],
  ])("the fault '%s' has one cause", (fault, cause) => {
    expect(named(observedIn(version, fault))).toEqual([cause]);
  });

  test("a missing source address is shown with the lines of both ends", () => {
    expect(findCauses(observedIn(version, "source"))).toMatchObject([
      {
        what: "b dials its peers from 127.0.0.1, which its peer certificate does not name",
        evidence: [
          "log of a, rejecting 127.0.0.1: x509: certificate is valid for 127.0.0.3, not 127.0.0.1",
          "log of b, dialling a: EOF",
        ],
      },
    ]);
  });

  test.each(["a", "b"])("the log of %s alone does not show a missing source address", (only) => {
    expect(named(observedIn(version, "source", (log, member) => (member === only ? log : [])))).toEqual([]);
  });

  test("a prefix of a container runtime changes nothing", () => {
    const prefixed = (log: string[]) => log.map((line) => `2026-12-25T19:08:49.1Z stderr F ${line}`);
    expect(named(observedIn(version, "source", prefixed))).toEqual(["source-address b"]);
  });

  test("errors about a peer that is connected again are no cause", () => {
    const evidence = observedIn(version, "foreign");
    const { a, b } = evidence.observation.hosts as Record<string, { data: { memberId: string } }>;
    const links = [{ from: a!.data.memberId, to: b!.data.memberId, active: true, disconnects: 1 }];
    expect(named(observed(evidence, { etcd: { a: answering(a!.data.memberId, "1", { links }), b: hanging } }))).toEqual(
      [],
    );
  });
});

test("old lines are no cause", () => {
  expect(named(observed(observedIn("3.5.30", "foreign"), { at: writtenAt + 600_000 }))).toEqual([]);
  const later = (log: string[]) => [...log, "2026-12-25 19:20:00.000000 I | etcdserver: saved snapshot at index 9"];
  expect(named(observedIn("3.4.23", "foreign", later))).toEqual([]);
});

test("a certificate that only a peer's clock calls expired is not to be renewed", () => {
  const notYet = (log: string[]) => log.map((line) => line.replace("is after 2026-12-24", "is after 2026-12-26"));
  expect(findCauses(observedIn("3.5.30", "expired", notYet))).toMatchObject([
    { id: "certificate-refused", next: expect.stringContaining("compare the clocks") },
  ]);
});

describe("a failed dial", () => {
  const after = (error: string, proxies: string[] = [], listeners = [{ port: 2380, pid: 1, command: "etcd" }]) => {
    const msg = "prober detected unhealthy status";
    const line = JSON.stringify({ level: "warn", ts: new Date(writtenAt), msg, "remote-peer-id": "b0", error });
    const hosts = { a: hostWith("a0", { logTail: [line], proxies }), b: hostWith("b0", {}, { listeners }) };
    return named({ spec, observation: { at: writtenAt, hosts, etcd: { a: hanging, b: hanging } } });
  };

  test("shows the network only when its packets do not reach a listener", () => {
    expect(after("dial tcp 127.0.0.3:2380: i/o timeout")).toEqual(["peer-unreachable a,b"]);
    expect(after("dial tcp 127.0.0.3:2380: connect: no route to host")).toEqual(["peer-unreachable a,b"]);
    expect(after("dial tcp 127.0.0.3:2380: i/o timeout", [], [])).toEqual([]);
    expect(after("read tcp 127.0.0.1:4000->127.0.0.3:2380: i/o timeout")).toEqual([]);
  });

  test("shows a proxy only when it has failed there", () => {
    expect(after("proxyconnect tcp: dial tcp 127.0.0.9:3128: i/o timeout", ["HTTPS_PROXY"])).toEqual(["proxy a"]);
    expect(after("EOF", ["HTTPS_PROXY"])).toEqual([]);
  });
});

test("without evidence the cause is not known", () => {
  const causes = findCauses(observedIn("3.5.30", "source", () => ["{", '{"level"', "null"]));
  expect(explainCauses(causes, "b")).toMatchObject({
    text: "The cause is not known",
    next: "read the log with `quorate logs b`",
  });
});
