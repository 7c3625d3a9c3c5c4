/** The members' free disk space in a real browser, with a state that the test sets. */
import { afterAll, it } from "vitest";
import type { MemberDisk } from "../../src/engine/observe/member-disk.ts";
import type { MemberState } from "../../src/serve/web/protocol.ts";
import { needProgram } from "../support/programs.ts";
import { expectText, expectUsable, newPage } from "./browser.ts";
import { launch, signIn } from "./chromium.ts";
import { startSite, unobserved } from "./site.ts";

const browser = await launch(needProgram("chromium"));
afterAll(() => browser.close());

const roomy: MemberDisk = { holds: "data", mount: "/", freeBytes: 2 ** 33, wantedBytes: 2 ** 29, state: "enough" };

const memberWith = (name: string, ...disks: readonly MemberDisk[]): MemberState => ({
  name,
  url: `https://${name}:2379`,
  role: name === "a" ? "leader" : "follower",
  desired: true,
  healthy: true,
  follows: "a",
  host: { reachable: true, disks },
});

it("shows each member's free disk space, and no member with a sick disk as healthy", async () => {
  const site = await startSite();
  site.states[0] = {
    ...unobserved,
    members: [
      memberWith("a", roomy),
      memberWith("b", roomy, { ...roomy, holds: "wal", freeBytes: 0, state: "full" }),
      memberWith("c", { ...roomy, state: "read-only" }),
    ],
  };
  const page = await newPage(browser, site.url, { viewport: { width: 1280, height: 800 } });
  await signIn(page, site.url, site.viewer);
  await page.goto(`${site.url}/#/clusters/prod/overview`);
  await expectText(page, /healthy[^]*8\sGiB[^]*at risk[^]*WAL: 0\sB[^]*disk full[^]*at risk[^]*disk read-only/);
  await expectUsable(page, "disks");
});
