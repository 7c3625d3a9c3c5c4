/** Today's build goes on with a listed client to which a release has delivered its files. The hosts have the real clock. */
import { expect, onTestFinished } from "vitest";
import { openLedger } from "../../src/adapters/records/folder-ledger.ts";
import { putFiles } from "../releases/host-files.ts";
import { isFrom } from "../releases/releases.ts";
import { today } from "../releases/run-for.ts";
import { testsOf } from "../releases/writers.ts";
import { until } from "./execute.ts";
import { createLab } from "./lab.ts";
import { hostsNamed, urlsOf } from "./listed-clients.ts";
import { said } from "../support/ended.ts";

testsOf("delivered", {})(
  "delivered",
  "its client needs no change, and is judged by its record while the host is down",
  { hasRealClock: true },
  async (stored) => {
    const lab = await createLab({ hosts: hostsNamed("a", "n1") });
    onTestFinished(() => lab.destroy());
    const quorate = (...args: readonly string[]) =>
      lab.run([process.execPath, today, ...args], {
        cwd: stored.folder,
        env: stored.env,
        timeout: 300_000,
      });
    await lab.host("a").must("useradd --system etcd");
    for (const host of lab.hosts) await putFiles(host, "/", stored);
    await lab.host("a").must("systemctl daemon-reload && systemctl enable --now etcd");
    await lab.host("n1").must("sleep 3 && systemctl daemon-reload && systemctl start flanneld && sleep 3");
    await until("the member to serve", 120_000, async () => (await quorate("health")).code === 0);

    // Only the member's unit has changed, and not since 0.5.0.
    const planned: unknown = JSON.parse((await quorate("plan", "--json")).stdout);
    const stages = isFrom("3c503d9", stored.release) ? [] : [{ steps: [{ kind: "install-unit", member: "a" }] }];
    expect(planned).toMatchObject({ stages });

    await lab.host("n1").powerLoss();
    const uses = { endpoints: urlsOf(lab, ["a"]), presumed: [], certificate: { user: "flannel" } };
    expect(await openLedger(stored.at(".quorate/lab")).clients()).toMatchObject([{ name: "flannel on n1", ...uses }]);
    stored.edit("cluster.yaml", (file) =>
      file.replace(/^ {2}a: (.*)$/m, "  a: { address: $1, client: { port: 12379 } }"),
    );
    const refused = await quorate("plan", "--accept-downtime");
    expect(refused.code, said(refused)).toBe(1);
    expect(said(refused).replaceAll(/\s+/g, " ")).toContain("it is known to reach only a");
  },
);
