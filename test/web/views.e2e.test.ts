/** Single views in a real browser, with states that the test sets. */
import { afterAll, it } from "vitest";
import type { ClusterState, RunView } from "../../src/serve/web/protocol.ts";
import { needProgram } from "../support/programs.ts";
import { expectText, expectUsable, newPage } from "./browser.ts";
import { launch, signIn } from "./chromium.ts";
import { startSite } from "./site.ts";
import { threeMembers } from "./three-members.ts";

const browser = await launch(needProgram("chromium"));
afterAll(() => browser.close());

async function viewOf(path: string, changes: Partial<ClusterState>, run?: RunView, locale = "en-US") {
  const site = await startSite();
  site.states[0] = { ...threeMembers, ...changes };
  site.monitor.run = async () => run;
  const page = await newPage(browser, site.url, { locale });
  await signIn(page, site.url, site.operator);
  await page.goto(`${site.url}/#/${path}`);
  return page;
}

it("tells a location with a damaged backup from one that cannot be reached", async () => {
  const vaults = [
    { name: "/a", error: "a part is cut", isDamage: true as const },
    { name: "/b", error: "no route" },
  ];
  const page = await viewOf("clusters/prod/backups", { backups: { overdue: false, list: [], vaults } });
  await expectText(page, /damaged \/a: a part is cut\s+✕ unreachable \/b: no route/);
});

it("has no backups, and not unknown ones, where none is configured", async () => {
  await expectText(await viewOf("clusters/prod/backups", { backups: undefined }), /Backups\n[^]*\nnone$/);
});

it("marks the settings that are not applied", async () => {
  const changed = [{ name: "snapshot-count", values: "1 → 2", members: ["a"] }];
  const plan = {
    summary: "",
    refused: false,
    quorum: "",
    stages: [],
    problems: [],
    settings: { changed, unknown: [] },
  };
  const settings = ["snapshot-count", "log-level"].map((name) => ({ name: `etcd.settings.${name}`, value: "2" }));
  const page = await viewOf("clusters/prod/settings", {
    settings,
    drift: { drifted: true, steps: 3, overdue: false, plan },
  });
  await expectText(
    page,
    /Not all of it is applied[^]*snapshot-count\s+2 ▲ not applied\s+etcd.settings.log-level\s+2\s+Obs/,
  );
  await expectUsable(page, "not-applied");
});

it("does not call the values of an older file pending", async () => {
  const problems = [{ code: "E_LATER_CHANGE", severity: "refuse" as const, message: "older", next: "update it" }];
  const plan = { summary: "", refused: true, quorum: "", stages: [], problems };
  const page = await viewOf("clusters/prod/settings", {
    settings: [{ name: "etcd.version", value: "3.4.1" }],
    drift: { drifted: true, steps: 0, overdue: false, plan },
  });
  await expectText(page, /older than the applied one[^]*etcd.version\s+3.4.1\s+Obs/);
});

it("gives a step for a certificate that expires soon, and its use in Japanese", async () => {
  const notAfter = Date.now() + 86_400_000;
  const certificates = [
    { use: "client app", serial: "1", subject: "CN=app", notBefore: 0, notAfter, revoked: false, places: [] },
  ];
  const page = await viewOf("clusters/prod/certificates", { certificates }, undefined, "ja");
  await expectText(page, /対処: quorate certs[^]*クライアント app/);
});

it("has a drill's verdict in its run, with a link to the report", async () => {
  const row = { run: "r1", at: 0, operator: "me", command: "quorate drill", outcome: "done", steps: 1 } as const;
  const drills = [{ name: "kill-leader a", at: 0, run: "r1", verdict: "violated" as const }];
  const page = await viewOf("clusters/prod/runs/r1", { drills }, { ...row, stagesDone: 0, current: [], lines: [] });
  await expectText(page, /Drill\s+✕ violated/);
  await page.getByRole("link", { name: "Show the report" }).click();
  await expectText(page, "kill-leader a");
});

it("says so when the filter matches no cluster", async () => {
  const page = await viewOf("clusters", {});
  await page.getByLabel("Filter").fill("shop");
  await expectText(page, "No cluster has “shop” in its name.");
});

it("names the file of an invalid line", async () => {
  const fileProblems = [
    { code: "E_YAML", severity: "refuse" as const, message: "line 3: not valid YAML", next: "correct it" },
  ];
  await expectText(await viewOf("clusters/prod/overview", { fileProblems }), "/srv/cluster.yaml: line 3");
});
