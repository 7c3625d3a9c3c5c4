/**
 * `adopt` refuses members in containers, static pods or a root directory of their own. Other commands can inspect them.
 */
import { rm, writeFile } from "node:fs/promises";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { trust } from "./adopt-each.ts";
import { tutorialCertificates, type TutorialFiles } from "./by-hand.ts";
import { buildByKubelet } from "./by-kubelet.ts";
import { buildByRow, type Row } from "./by-row.ts";
import { containers, rows, staticPods } from "./rows.ts";
import { needClients } from "../recovery/real-clients.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const byRow =
  (row: Row) =>
  (lab: Lab, certificates: TutorialFiles): Promise<void> =>
    buildByRow(lab, row, certificates, "3.5.30");
needClients();
const supervisors: Readonly<Record<string, (lab: Lab, certificates: TutorialFiles) => Promise<void>>> = {
  ...Object.fromEntries(Object.entries(containers).map(([name, row]) => [name, byRow(row)])),
  [staticPods]: (lab, certificates) => buildByKubelet(lab, certificates, "3.5.30"),
};

describe.each(Object.entries(supervisors))("%s", (name, build) => {
  let lab: Lab;
  let operator: Operator;
  beforeAll(async () => {
    // The manifests of the static pods name three members.
    lab = await createLab({ containers: true, hosts: tutorialHosts.slice(0, name === staticPods ? 3 : 1) });
    operator = await Operator.of(lab);
    await rm(operator.file);
    const addresses = lab.hosts.map(({ address }) => address);
    await build(lab, await tutorialCertificates(operator.folder, addresses));
  }, 2_400_000);
  afterAll(() => lab.destroy());

  test("are refused by `adopt`, and can still be inspected", async () => {
    const adopt = await operator.quorate(["--json", "adopt", "10.64.3.7", "--ssh-user", "root", ...trust, "--yes"]);
    expect(adopt.code, said(adopt)).toBe(1);
    const [, code = "no code"] = /`(E_\w+)`/.exec(rows[name]?.outcome ?? "") ?? [];
    expect(adopt.stdout).toContain(code);
    const { file } = JSON.parse(adopt.stdout.split("\n")[0] ?? "") as { file: string };
    await writeFile(operator.file, file);
    const codes = { health: 0, status: 0, advise: 3, plan: 1 };
    for (const [verb, code] of Object.entries(codes)) {
      const ended = await operator.quorate([verb]);
      expect(ended.code, said(ended)).toBe(code);
      if (verb === "advise") expect(ended.stdout).toContain("clients-open-peer-port");
    }
  });
});
