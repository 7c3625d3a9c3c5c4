import { expect, it } from "vitest";
import { Link } from "../../src/adapters/host/link.ts";

function linkWith(roundTripMs: number): Link {
  const link = new Link();
  link.noteRoundTrip(500);
  link.noteRoundTrip(roundTripMs);
  return link;
}

/** 6 MiB at this rate. @returns whether the link then counts as slow */
function transfer(link: Link, megabytesPerSecond: number): boolean {
  for (let piece = 0; piece < 24; piece += 1) link.noteTransfer(262_144, 262.144 / megabytesPerSecond);
  return link.isSlow;
}

it("takes a far link for slow and a near one for fast until a rate is measured", () => {
  expect([linkWith(55).isSlow, linkWith(6).isSlow]).toEqual([true, false]);
});

it("follows the measured rate, whatever the distance", () => {
  const [far, near] = [linkWith(55), linkWith(6)];
  expect([70, 12].map((rate) => transfer(far, rate))).toEqual([false, true]);
  expect([12, 12, 110].map((rate) => transfer(near, rate))).toEqual([false, true, false]);
});

it("compresses nothing for a near host that was only busy when the upload began", () => {
  const link = linkWith(6);
  expect([14, 140, 80].map((rate) => transfer(link, rate))).toEqual([false, false, false]);
});

it("does not take one long wait for a slow link", () => {
  const link = linkWith(6);
  link.noteTransfer(262_144, 5_000);
  expect(transfer(link, 110)).toBe(false);
});

it("tries only a near link again without compression", () => {
  const plainWindows = (link: Link): number => Array.from({ length: 16 }).filter(() => !transfer(link, 12)).length;
  expect([plainWindows(linkWith(6)), plainWindows(linkWith(55))]).toEqual([2, 0]);
});
