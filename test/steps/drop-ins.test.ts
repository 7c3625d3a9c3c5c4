/** Drop-ins of a replaced unit are disabled, and restored when the member gets its earlier unit back. */
import { expect, test } from "vitest";
import { bringBack, ofThisUnit, setAside } from "../../src/engine/steps/drop-ins.ts";

const unit = "/etc/systemd/system/etcd@main.service";
const [own, shared] = [`${unit}.d/flags.conf`, "/usr/lib/systemd/system/etcd@.service.d/limits.conf"];

test("a drop-in of the unit is renamed, and a drop-in of its template is masked with a link", () => {
  expect(setAside(unit, [own, shared])).toMatchObject([
    { do: "move-aside", path: own, to: `${own}.before-quorate` },
    { do: "make-directory", path: `${unit}.d` },
    { do: "link", path: `${unit}.d/limits.conf`, target: "/dev/null" },
  ]);
});

test("both are restored", () => {
  expect(bringBack(unit, [own, shared])).toEqual([
    { do: "move-aside", path: `${own}.before-quorate`, to: own },
    { do: "swap-link", path: `${unit}.d/limits.conf`, from: "/dev/null" },
  ]);
});

test("drop-ins for all services are not changed", () => {
  expect([own, shared, "/etc/systemd/system/service.d/all.conf"].filter(ofThisUnit)).toEqual([own, shared]);
});
