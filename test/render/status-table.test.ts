import { beforeEach, describe, expect, it } from "vitest";
import { observe } from "../../src/engine/observe/observe.ts";
import { statusRows, type StatusRow } from "../../src/render/status-rows.ts";
import { statusJson, statusTable } from "../../src/render/status-table.ts";
import { plain } from "../../src/render/style.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const layout = { style: plain, width: 100 };

describe("statusRows", () => {
  let world: FakeWorld;
  beforeEach(async () => {
    world = new FakeWorld(sampleSpec());
    await attempt(world);
  });
  const rows = async (): Promise<StatusRow[]> => statusRows(world.spec, await observe(world.spec, world.session(), []));

  it("reports one leader and the followers", async () => {
    expect((await rows()).map(({ role }) => role).sort()).toEqual(["follower", "follower", "leader"]);
  });

  it("has the free space only of the disks that were read, and says when it is too little", async () => {
    const disk = { holds: "data", mount: "/data", wantedBytes: 2 ** 29 } as const;
    const disks = {
      a: [{ ...disk, freeBytes: 2 ** 33, state: "enough" }],
      b: [{ ...disk, freeBytes: 0, state: "full" }],
    } as const;
    const withDisks = statusRows(world.spec, await observe(world.spec, world.session(), []), disks);
    expect(withDisks[2]).not.toHaveProperty("disks");
    const [heading = "", ...lines] = statusTable(withDisks, world.clock.now(), { ...layout, width: 200 });
    const cellOf = (line: string): string | undefined => line.slice(heading.indexOf("FREE")).split("  ")[0];
    expect(lines.slice(0, 3).map(cellOf)).toEqual(["8 GiB", "0 B", "-"]);
    expect(lines.slice(3)).toEqual([
      "b: its data disk (/data) has no free space, and etcd crashes when its files must grow; free at least 512 MiB there",
    ]);
  });

  it("reports the member when only its host is unreachable", async () => {
    world.machine("b").reachable = false;
    const [, b] = await rows();
    expect(b).toMatchObject({ role: "follower", unit: undefined, host: expect.any(String) });
  });

  it("reports why a member does not respond", async () => {
    world.machine("b").powerOff();
    const [, b] = await rows();
    expect(b).toMatchObject({ role: "silent", why: expect.any(String) });
    expect(b?.version).toBeUndefined();
  });
});

const base: StatusRow = {
  ...{
    member: "etcd1",
    url: "https://10.64.3.7:2379",
    role: "leader",
    why: undefined,
    memberId: "8e9e05c52164694d",
    version: "3.5.30",
  },
  ...{
    dbSize: 25_165_824n,
    dbSizeInUse: 16_777_216n,
    dbSizeQuota: 2_147_483_648n,
    fragmented: false,
    revision: 18_446_744_073_709_551_615n,
    raftTerm: 2n,
    raftIndex: 1_204n,
    lag: 0n,
  },
  ...{ rttMilliseconds: 1.24, alarms: [], host: undefined, revocations: undefined },
  certificate: { state: "ok", notAfter: "2027-11-22T00:00:00.000Z", reasons: [] },
  unit: { state: "running", enabled: true, restarts: 0 },
};
const now = Date.UTC(2026, 10, 22);

describe("statusTable", () => {
  it("has one line per member", async () => {
    const follower: StatusRow = {
      ...base,
      member: "etcd2",
      role: "follower",
      lag: 3n,
      alarms: ["NOSPACE"],
      certificate: { ...base.certificate!, state: "renewal-due", notAfter: "2026-12-22T00:00:00.000Z" },
    };
    const silent: StatusRow = {
      ...{
        ...base,
        member: "etcd3",
        role: "silent",
        why: "connection refused",
        version: undefined,
        dbSize: undefined,
        dbSizeInUse: undefined,
      },
      ...{
        revision: undefined,
        raftIndex: undefined,
        lag: undefined,
        rttMilliseconds: undefined,
        certificate: undefined,
      },
      unit: { state: "failed", enabled: false, restarts: 4 },
    };
    await expect(
      `${statusTable([base, follower, silent], now, { ...layout, width: 80 }, true).join("\n")}\n`,
    ).toMatchFileSnapshot("__golden__/status.txt");
  });

  it("fits a terminal of 80 columns", () => {
    const rows = ["etcd-host0", "etcd-host1"].map((member) => ({ ...base, member, role: "follower" as const }));
    expect(Math.max(...statusTable(rows, now, layout).map(({ length }) => length))).toBeLessThanOrEqual(80);
  });

  it("does not repeat the name of a member that is already in its error", () => {
    const [, , remark] = statusTable([{ ...base, host: "etcd1: no route to host" }], now, layout);
    expect(remark).toBe("etcd1: no route to host");
  });

  it("reports members that accept revoked certificates", () => {
    const rows = (["current", "former", "stale", "missing"] as const).map((revocations) => ({ ...base, revocations }));
    const [, , , , , ...reported] = statusTable(rows, now, layout);
    expect(reported).toEqual([
      expect.stringContaining("its CRL is out of date"),
      expect.stringContaining("it has no CRL"),
    ]);
  });

  it("keeps 64-bit numbers exact in JSON", () => {
    const answer = JSON.parse(JSON.stringify(statusJson("tutorial", "c1", [base], []))) as { members: object[] };
    expect(answer).toMatchObject({ cluster: "tutorial", clusterId: "c1", leader: "etcd1" });
    expect(answer.members[0]).toMatchObject({ revision: "18446744073709551615", lag: "0" });
  });
});
