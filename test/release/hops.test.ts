/** @module-tag slow */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { hopsBetween, targetOf, type Hops, type HopRefusal, type UpgradeHop } from "../../src/base/versions/hops.ts";
import { minorsApart } from "../../src/base/versions/versions.ts";
import { law } from "../properties/law.ts";

const offered = ["3.4.23", "3.4.45", "3.5.16", "3.5.30", "3.5.33", "3.6.4", "3.6.10", "3.6.16", "3.7.0", "3.7.1"];
const debian = ["3.4.23", "3.5.16", "3.5.30"];

function describePath(
  from: string | string[],
  to: string,
  available: readonly string[] = offered,
  accept: string[] = [],
): string {
  const answer = hopsBetween(from, to, available, { accept });
  return answer.kind === "refused"
    ? `refused: ${answer.hazard.id}`
    : answer.legs.map((hop) => `${hop.kind} ${hop.from}→${hop.to}`).join(", ");
}

describe("the upgrade path to a version", () => {
  it.each([
    ["3.5.33", "3.5.33", ""],
    ["3.5.16", "3.5.30", "patch 3.5.16→3.5.30"],
    ["3.5.30", "3.5.16", "patch 3.5.30→3.5.16"],
    ["3.4.23", "3.5.30", "upgrade 3.4.23→3.5.30"],
    ["3.5.16", "3.6.16", "patch 3.5.16→3.5.33, upgrade 3.5.33→3.6.16"],
    ["3.5.32", "3.6.16", "upgrade 3.5.32→3.6.16"],
    ["3.4.23", "3.7.1", "upgrade 3.4.23→3.5.33, upgrade 3.5.33→3.6.16, upgrade 3.6.16→3.7.1"],
    ["3.6.10", "3.7.1", "patch 3.6.10→3.6.16, upgrade 3.6.16→3.7.1"],
    ["3.7.1", "3.5.33", "downgrade 3.7.1→3.6.16, downgrade 3.6.16→3.5.33"],
    ["3.6.16", "3.5.16", "downgrade 3.6.16→3.5.16"],
    ["3.6.4", "3.6.16", "patch 3.6.4→3.6.16"],
    ["3.5.33", "3.6.4", "refused: first-3.6"],
    ["3.5.33", "3.5.1", "refused: data-inconsistency-3.5"],
    ["3.5.33", "3.4.45", "refused: downgrade-to-3.4"],
    ["3.7.1", "3.4.45", "refused: downgrade-to-3.4"],
  ])("%s → %s: %s", (from, to, expected) => {
    expect(describePath(from, to)).toBe(expected);
  });

  it("is refused when no available patch is new enough for the upgrade, unless the operator accepts the risk", () => {
    expect(describePath("3.5.16", "3.6.16", debian)).toBe("refused: gate-3.6");
    expect(describePath("3.4.23", "3.6.16", debian)).toBe("refused: gate-3.6");
    expect(describePath("3.5.16", "3.6.16", debian, ["gate-3.6"])).toBe("patch 3.5.16→3.5.30, upgrade 3.5.30→3.6.16");
    expect(describePath("3.5.30", "3.6.16", debian, ["gate-3.6"])).toBe("upgrade 3.5.30→3.6.16");
    const refusal = hopsBetween("3.4.23", "3.6.16", debian) as HopRefusal;
    expect(refusal.message).toContain("there is no upgrade path from 3.5.30 to 3.6: below 3.5.32");
    expect(refusal.message).toContain("no source of binaries has a newer 3.5");
    expect(refusal.next).toContain("add gate-3.6 to the list `etcd.accept`");
    expect((hopsBetween("3.5.16", "3.6.16", debian) as HopRefusal).message).toContain(
      "the newest available 3.5 is 3.5.30",
    );
  });

  it("is refused when an intermediate minor version is not available", () => {
    expect(describePath("3.4.23", "3.6.16", ["3.4.45", "3.6.16"])).toBe("refused: one-minor-at-a-time");
    expect((hopsBetween("3.7.1", "3.5.33", ["3.6.3"]) as HopRefusal).message).toBe(
      "the upgrade path from 3.7.1 to 3.5.33 leads through 3.6, and no acceptable 3.6 is available",
    );
  });

  it("lists the accepted hazards of a hop", () => {
    const hops = hopsBetween("3.5.30", "3.6.16", [], { accept: ["gate-3.6"] }) as Hops;
    expect(hops.legs[0]?.hazards.map(({ id }) => id)).toEqual(["gate-3.6"]);
  });
});

describe("a mixed cluster", () => {
  it.each([
    [["3.5.33", "3.6.16"], "3.6.16", "upgrade 3.5.33→3.6.16"],
    [["3.5.33", "3.6.16"], "3.5.33", "roll-back 3.6.16→3.5.33"],
    [["3.5.30", "3.6.16"], "3.6.16", "patch 3.5.30→3.5.33, upgrade 3.5.33→3.6.16"],
    [["3.5.33", "3.6.10"], "3.7.1", "upgrade 3.5.33→3.6.16, upgrade 3.6.16→3.7.1"],
    [["3.6.16", "3.7.1"], "3.5.33", "roll-back 3.7.1→3.6.16, downgrade 3.6.16→3.5.33"],
    [["3.5.16", "3.5.30"], "3.5.16", "patch 3.5.30→3.5.16"],
    [["3.5.16", "3.5.30"], "3.5.30", "patch 3.5.16→3.5.30"],
    [["3.4.45", "3.6.16"], "3.6.16", "refused: too-mixed"],
    [["3.4.45", "3.5.33"], "3.4.45", "roll-back 3.5.33→3.4.45"],
  ])("%j → %s: %s", (from, to, expected) => {
    expect(describePath(from, to)).toBe(expected);
  });
});

describe("the time until which an upgrade can be reverted", () => {
  it.each([
    ["3.5.30", "3.5.33", "you can go back at any time, since all patches of 3.5 use the same data format"],
    [
      "3.5.33",
      "3.6.16",
      "until the last member runs 3.6: members can go back to 3.5.33. After that, the cluster can be downgraded to 3.5",
    ],
    [
      "3.4.45",
      "3.5.33",
      "until the last member runs 3.5: members can go back to 3.4.45. After that, the only way back is to restore the snapshot from before the upgrade into a new cluster",
    ],
    [
      "3.6.16",
      "3.5.30",
      "until the last member runs 3.5: the downgrade can be cancelled and members put back to 3.6.16. After that it is an upgrade again, by way of 3.5.32 or later",
    ],
  ])("from %s → %s", (from, to, window) => {
    const answer = hopsBetween(from, to, offered);
    expect(answer.kind === "hops" && answer.legs[0]?.window).toBe(window);
  });
});

it("a minor version stands for its newest allowed patch", () => {
  expect(targetOf("3.6", offered)).toBe("3.6.16");
  expect(targetOf("3.6", ["3.6.3", "3.6.4"])).toBeUndefined();
  expect(targetOf("3.6.10", [])).toBe("3.6.10");
});

/** A minimal second implementation of the rules, to compare with. */
const numbers = (version: string): [number, number] => {
  const [, minor = 0, patch = 0] = version.split(".").map(Number);
  return [minor, patch];
};
const isRefused = (version: string): boolean => /^3\.5\.[0-2]$|^3\.6\.[0-4]$/.test(version);
function mayStep(from: string, to: string): boolean {
  const [[minor, patch], [nextMinor]] = [numbers(from), numbers(to)];
  if (isRefused(to)) return false;
  if (nextMinor === minor + 1) return minor === 5 ? patch >= 32 : minor === 6 ? patch >= 11 : true;
  return nextMinor === minor || (nextMinor === minor - 1 && nextMinor >= 5);
}
function reachable(from: string, to: string, through: readonly string[]): boolean {
  const reached = new Set([from]);
  for (const at of reached) for (const next of [...through, to]) if (mayStep(at, next)) reached.add(next);
  return reached.has(to);
}

const version = fc
  .tuple(fc.constantFrom(4, 5, 6, 7), fc.oneof(fc.constantFrom(0, 2, 3, 4, 5, 10, 11, 31, 32), fc.nat(45)))
  .map(([minor, patch]) => `3.${minor}.${patch}`);
const versions = fc.array(version, { maxLength: 12 });

/** Whether the hop restarts a member of this version. In a mixed cluster, some members may already have the new one. */
function movesIn({ kind, to }: UpgradeHop, from: string): boolean {
  const apart = minorsApart(from, to);
  return from !== to && (apart === 0 || apart === (kind === "patch" ? 0 : kind === "upgrade" ? 1 : -1));
}

describe("properties of hops", () => {
  it("finds a path exactly when the minimal rules have one", async () => {
    await law(
      fc.tuple(version, version, versions),
      ([from, to, through]) => {
        const answer = hopsBetween(from, to, through);
        expect(answer.kind).toBe(from === to || reachable(from, to, through) ? "hops" : "refused");
      },
      5,
    );
  });

  it("uses only allowed hops to available versions, and ends at the target", async () => {
    await law(
      fc.tuple(version, version, versions),
      ([from, to, through]) => {
        const answer = hopsBetween(from, to, through);
        fc.pre(answer.kind === "hops" && from !== to);
        let now = from;
        for (const hop of answer.legs) {
          expect([hop.from, hop.to, mayStep(hop.from, hop.to)]).toEqual([now, hop.to, true]);
          expect([...through, to]).toContain(hop.to);
          expect(hop.hazards.filter(({ severity }) => severity === "refuse")).toEqual([]);
          now = hop.to;
        }
        expect(now).toBe(to);
        expect(answer.hops.length).toBeLessThanOrEqual(6);
      },
      5,
    );
  });

  it("brings a mixed cluster to the target, with members at most one minor version apart after each hop", async () => {
    await law(
      fc.tuple(fc.array(version, { minLength: 1, maxLength: 5 }), version, versions),
      ([from, to, through]) => {
        const answer = hopsBetween(from, to, through);
        fc.pre(answer.kind === "hops");
        let members = from;
        for (const hop of answer.legs) {
          members = members.map((each) => (movesIn(hop, each) ? hop.to : each));
          const minors = members.map((each) => numbers(each)[0]);
          expect(Math.max(...minors) - Math.min(...minors)).toBeLessThanOrEqual(1);
        }
        expect(new Set(members)).toEqual(new Set([to]));
      },
      5,
    );
  });

  it("accepting a hazard does not allow any other hazard", async () => {
    await law(
      fc.tuple(version, version, versions),
      ([from, to, through]) => {
        const closed = hopsBetween(from, to, through);
        const open = hopsBetween(from, to, through, { accept: ["gate-3.6", "gate-3.7"] });
        if (closed.kind === "hops") expect(open).toEqual(closed);
        else if (open.kind === "hops") expect(closed.hazard.id).toMatch(/^gate-3\.[67]$/);
      },
      5,
    );
  });
});
