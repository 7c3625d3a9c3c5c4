/** Listeners, advertised URLs and the member list are compared in every part, and the advice names the flag. */
import { expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { ClusterEvidence, MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import type { DialEvidence } from "../../src/engine/diagnosis/evidence/host-evidence.ts";
import type { Finding } from "../../src/engine/diagnosis/finding.ts";
import { healthy, logOf } from "./sample-evidence.ts";

const numbers = [1, 2, 3];

interface Change {
  /** With N for the member's number. */
  readonly listen: string;
  readonly advertise: string;
  /** How the members' dials to the listed URLs fail; absent where their logs do not say. */
  readonly reason?: string;
  /** What the hosts find at the advertised URLs. */
  readonly result: DialEvidence["result"];
}

/** The member list has http://10.0.0.N:2380. All three members were restarted with these flags. */
function firstFinding({ listen, advertise, reason, result }: Change): Finding | undefined {
  function memberOf(own: number): MemberEvidence {
    const others = numbers.filter((other) => other !== own);
    const port = Number(new URL(advertise.replace("N", "1")).port);
    const failures = others.map((other) => ({
      kind: "dial-failed",
      fields: { peer: `${other}a`, reason: `${reason}` },
    }));
    return {
      name: `m${own}`,
      id: `${own}a`,
      hasAllSettings: true,
      settings: {
        "listen-peer-urls": listen.replace("N", String(own)),
        "initial-advertise-peer-urls": advertise.replace("N", String(own)),
      },
      log: logOf({ kind: "start" }, ...(reason === undefined ? [] : failures), { kind: "campaign" }),
      host: {
        state: "reached",
        process: { state: "running" },
        dials: others.map((other) => ({ to: `m${other}`, address: `10.0.0.${other}`, port, result })),
      },
    };
  }
  const listed = numbers.map((one) => ({
    id: `${one}a`,
    name: `m${one}`,
    isLearner: false,
    peerUrls: [`http://10.0.0.${one}:2380`],
    clientUrls: [`http://10.0.0.${one}:2379`],
  }));
  return diagnose({ at: 0, access: healthy.access, sources: [], listed, members: numbers.map(memberOf) }).findings[0];
}

const old = "http://10.0.0.N:2380";
const moved = "http://10.0.0.N:2390";

test.for(["refused", "undelivered", undefined])("all have another peer port, and their dials are %s", (reason) => {
  const finding = firstFinding({ listen: moved, advertise: moved, result: "connected", ...(reason && { reason }) });
  expect(finding?.id).toBe("listed-url-differs");
  expect(finding?.next).toContain(
    "--listen-peer-urls=http://10.0.0.1:2380 and --initial-advertise-peer-urls=http://10.0.0.1:2380",
  );
});

test("a listener on all addresses keeps them, and gets its old port", () => {
  const finding = firstFinding({
    listen: "http://0.0.0.0:2390",
    advertise: moved,
    reason: "refused",
    result: "connected",
  });
  expect(finding?.next).toContain("--listen-peer-urls=http://0.0.0.0:2380");
});

test("only the listeners have another port, behind a firewall that drops", () => {
  const finding = firstFinding({ listen: moved, advertise: old, reason: "undelivered", result: "timeout" });
  expect(finding?.next).toContain("--listen-peer-urls=http://10.0.0.1:2380");
});

test("the member list is not pointed at an advertised port at which nothing listens", () => {
  expect(firstFinding({ listen: old, advertise: moved, result: "refused" })?.id).not.toBe("listed-url-differs");
  const finding = firstFinding({
    listen: "http://10.0.0.N:2400",
    advertise: moved,
    reason: "refused",
    result: "refused",
  });
  expect(finding?.id).toBe("peer-port-refused");
});

test("all have another scheme", () => {
  const secured = "https://10.0.0.N:2380";
  const finding = firstFinding({ listen: secured, advertise: secured, reason: "closed", result: "connected" });
  expect(finding?.id).toBe("scheme-mismatch");
  expect(finding?.next).toContain("--listen-peer-urls");
});

function advertisingToClients(url: string, changes: Partial<MemberEvidence> = {}): readonly Finding[] {
  const settings = { "listen-client-urls": "http://0.0.0.0:2379", "advertise-client-urls": url };
  const listed: ClusterEvidence["listed"] = [
    { id: "1a", name: "a", isLearner: false, peerUrls: ["http://10.0.0.1:2380"], clientUrls: [url] },
  ];
  return diagnose({ ...healthy, listed, members: [{ name: "a", id: "1a", settings, ...changes }] }).notes;
}

test.for(["http://10.0.0.1:2389", "https://10.0.0.1:2379"])("no listener has the client URL %s", (url) => {
  const [note] = advertisingToClients(url);
  expect([note?.id, note?.next]).toEqual(["advertised-url", expect.stringContaining("advertise-client-urls")]);
});

test("a container may publish its client port under another number", () => {
  expect(advertisingToClients("http://10.0.0.1:2389", { origin: { wrappers: ["docker"] } })).toEqual([]);
});
