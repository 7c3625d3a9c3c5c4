/** Follows docs/certificates.md from plaintext to TLS while clients send requests. */
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { verdictLine } from "../workload/verdict-line.ts";
import { startLabClients } from "../workload/lab-clients.ts";
import { nothingToDo } from "./change.ts";
import { Guide, type GuideAction } from "./guide.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

describe("a cluster without TLS", () => {
  let lab: Lab;
  let operator: Operator;
  beforeAll(async () => {
    lab = await createLab();
    operator = await Operator.of(lab, { more: "tls: off" });
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
  });
  afterAll(() => lab.destroy());

  test("serves TLS and plaintext until all clients have switched, and then TLS only", async () => {
    const guide = new Guide("certificates", "From plaintext to TLS");
    const live = join(operator.folder, ".quorate", "lab", "pki", "client", "live");
    const files = { ca: join(live, "ca.pem"), cert: join(live, "root.pem"), key: join(live, "root-key.pem") };
    const clients = await startLabClients(operator, { files, sync: "never" });
    const urls = (scheme: string): string[] => lab.hosts.map(({ address }) => `${scheme}://${address}:2379`);
    try {
      await clients.control(1_000);
      let wall = 0;
      const context: GuideAction = async (act) => {
        const begin = performance.now();
        try {
          return await clients.during("change", act);
        } finally {
          wall += performance.now() - begin;
        }
      };
      await guide.follow(operator, "Turn TLS on", context);
      clients.endpoints(urls("https"));
      await clients.control(2_000);
      await guide.follow(operator, "Close the plaintext port", context);
      await clients.control(Math.min(wall, 5_000));
      const verdict = await clients.stop();
      console.log(`plaintext to TLS: ${verdictLine(verdict)}, ${(wall / 1_000).toFixed(1)} s`);
      expect(verdict, JSON.stringify(verdict.findings)).toMatchObject({ outcome: "held", failed: 0, lost: 0 });
    } finally {
      await clients.kill();
    }
    expect(guide.left).toEqual([]);
    await nothingToDo(operator);
    for (const url of urls("http"))
      expect((await lab.run(["curl", "-s", "-m", "3", `${url}/version`])).code, url).not.toBe(0);
  });
});
