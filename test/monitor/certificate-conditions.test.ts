/** Notifications about certificates have the limits of the alert rules. */
import { expect, test } from "vitest";
import { conditions } from "../../src/serve/monitor/notify/conditions.ts";
import { fullState, now } from "../metrics/states.ts";

const day = 86_400_000;

test.each([
  ["certificate-due", 365, 29, true],
  ["certificate-due", 365, 31, false],
  ["certificate-due", 10, 1.9, true],
  ["certificate-due", 10, 2.1, false],
  ["certificate-expiring", 365, 6, true],
  ["certificate-expiring", 365, 8, false],
  ["certificate-expiring", 10, 0.9, true],
  ["certificate-expiring", 10, 1.1, false],
])("%s, with a lifetime of %d days and %d left: %s", (kind, lifetime, left, fires) => {
  const notAfter = now + left * day;
  const notBefore = notAfter - lifetime * day;
  const certificates = (fullState.certificates ?? []).map((one) => ({ ...one, notBefore, notAfter }));
  expect(conditions[kind]?.find({ ...fullState, certificates }, now)).toEqual(fires ? expect.any(String) : false);
});
