/** The name in the file of a running local cluster gets a typing error. */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { TrustSite } from "../trust/site.ts";

it("the plan names the cluster that has the ports, and does not advise stopping it", async () => {
  const site = await TrustSite.of("3.5.30");
  const text = readFileSync(site.file, "utf8");
  onTestFinished(() => {
    writeFileSync(site.file, text);
    return site.leave();
  });
  await site.up();
  writeFileSync(site.file, text.replace("name: trust", "name: trsut"));
  const { stages, problems } = await site.plan();
  expect([stages, problems.length]).toEqual([[], 6]);
  for (const { message, next } of problems) {
    expect(message).toContain("quorate's cluster trust");
    expect(next).toContain("correct its `name`");
  }
});
