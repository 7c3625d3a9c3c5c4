import { describe, expect, test } from "vitest";
import { undoneRevocation, unloggedEvents, untrueRows, type Enforcement, type Row } from "./listing.ts";

const [a, b, c] = ["10.64.3.100", "10.64.3.101", "10.64.3.102"] as const;
const valid: Enforcement = {
  ...{ holder: "guest", serial: "a1b2", revocation: "none", isEverywhere: false },
  ...{ accepting: [a, b, c], refusing: [], relapsed: [], away: [] },
};
const stored: Enforcement = { ...valid, revocation: "stored" };
const enforced: Enforcement = { ...stored, accepting: [], refusing: [a, b, c], isEverywhere: true };
const lagging: Enforcement = { ...stored, accepting: [c], refusing: [a, b] };
const missed: Enforcement = { ...lagging, accepting: [], away: [c] };
const unconfirmed: Enforcement = { ...missed, away: [] };

const revoked = { at: "2027-01-06T05:00:00Z", reason: "withdrawn" };
const pending = { ...revoked, pending: true };
const rowWith = (state: Row["revoked"]): Row[] => [{ serial: "00:A1:B2", ...(state && { revoked: state }) }];

describe("the judge of `certs`", () => {
  test.each([
    ["a valid certificate", undefined, valid],
    ["a revocation in force", revoked, enforced],
    ["a pending one that a member lacks", pending, lagging],
    ["a pending one that a host has missed", pending, missed],
    ["a pending one whose host has gone off since", pending, unconfirmed],
    ["one in force whose host has gone off since", revoked, unconfirmed],
  ])("accepts %s", (_, state, seen) => {
    expect(untrueRows(rowWith(state), seen)).toEqual([]);
  });

  test.each([
    ["as valid, while members refuse it", undefined, enforced],
    ["as valid, after its revocation", undefined, stored],
    ["as revoked, which nobody has asked for", pending, valid],
    ["as revoked, without a time or a reason", { at: revoked.at }, enforced],
    ["as pending, while every member refuses it", pending, enforced],
    ["as revoked and not pending, while members accept it", revoked, lagging],
    ["as revoked and not pending, while a host that lacks the revocation is off", revoked, missed],
  ])("complains of a certificate that is listed %s", (text, state, seen) => {
    expect(untrueRows(rowWith(state), seen)).toEqual([`lists guest ${text}`]);
  });

  test("misses a certificate that has no row", () => {
    expect(untrueRows([{ serial: "ff" }], valid)).toEqual(["does not list the certificate a1b2 of guest"]);
  });

  test("names a member that accepts what it has refused before", () => {
    expect(undoneRevocation({ ...lagging, relapsed: [c] })).toEqual([
      "10.64.3.102 accepts the revoked certificate of guest again",
    ]);
  });
});

describe("the judge of `log --hosts`", () => {
  const event = { action: "exported", name: "ci", machines: ["desk-one"] } as const;
  const entry = { at: revoked.at, action: "exported", name: "ci", operator: "root", machine: "desk-one" };
  const lack = ["lacks that ci was exported on desk-one"];

  test("wants an entry of its own for each event", () => {
    expect(unloggedEvents([entry, entry], [event, event])).toEqual([]);
    expect(unloggedEvents([entry], [event, event])).toEqual(lack);
  });

  test.each([{ machine: "runner" }, { action: "refused" }, { name: "backup" }, { operator: "" }, { at: "soon" }])(
    "does not count an entry with %o",
    (difference) => {
      expect(unloggedEvents([{ ...entry, ...difference }], [event])).toEqual(lack);
    },
  );
});
