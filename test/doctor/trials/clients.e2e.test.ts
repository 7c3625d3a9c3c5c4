/** etcd is healthy, and a client fails all the same. */
import { connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "vitest";
import { openClient } from "../../etcd-client/client.ts";
import type { RealEtcd } from "../../support/real-etcd.ts";
import { runTrials } from "./run-trials.ts";
import { localShell } from "./shell.ts";
import { compactAll } from "./staging/filling.ts";
import { httpText } from "./staging/http-client.ts";
import { endpointsOf, logsOf, memberOf, mustCtl, plainEtcd, untilLogged } from "./staging/plain-etcd.ts";
import type { Scene, Setting } from "./trial.ts";

const sceneOf = (etcd: RealEtcd, looks: Scene["looks"] = { endpoints: endpointsOf(etcd) }): Scene => ({
  looks,
  shell: localShell(etcd.folder, etcd.version),
});

const urlOf = (etcd: RealEtcd, path: string): string => `${memberOf(etcd, "m1").clientUrl}${path}`;

const gatewayAnswer = (etcd: RealEtcd): Promise<string> =>
  httpText(urlOf(etcd, "/v3/kv/range"), etcd.tls, '{"key":"YQ=="}');

function repeat({ atEnd }: Setting, everyMs: number, act: () => unknown): void {
  const timer = setInterval(act, everyMs);
  atEnd(() => clearInterval(timer));
}

runTrials([
  {
    name: "a client of the v2 API",
    causes: [],
    notes: ["v2-off"],
    async stage(setting) {
      const etcd = await plainEtcd(setting);
      expect(await httpText(urlOf(etcd, "/v2/machines"), etcd.tls)).toContain("404");
      return sceneOf(etcd);
    },
  },
  {
    name: "a gateway that is off",
    causes: [],
    notes: ["gateway-off"],
    async stage(setting) {
      const etcd = await plainEtcd(setting, { args: ["--enable-grpc-gateway=false"] });
      expect(await gatewayAnswer(etcd)).toContain("404");
      return sceneOf(etcd);
    },
  },
  {
    name: "a certificate with a CN at the gateway",
    causes: [],
    notes: ["gateway-refuses-cn"],
    async stage(setting) {
      const etcd = await plainEtcd(setting, { tls: true });
      for (const user of ["root", "client"]) await mustCtl(etcd, "user", "add", user, "--no-password");
      await mustCtl(etcd, "role", "add", "root");
      for (const user of ["root", "client"]) await mustCtl(etcd, "user", "grant-role", user, "root");
      await mustCtl(etcd, "auth", "enable");
      expect(await gatewayAnswer(etcd)).toContain("CommonName of client");
      return sceneOf(etcd);
    },
  },
  {
    name: "members that all advertise one URL",
    causes: [],
    notes: ["advertised-url"],
    async stage(setting) {
      const etcd = await plainEtcd(setting, { size: 3, start: false });
      for (const member of etcd.members) {
        member.start([`--advertise-client-urls=${memberOf(etcd, "m1").clientUrl}`]);
        await sleep(250);
      }
      await etcd.ready();
      return sceneOf(etcd);
    },
  },
  {
    name: "a client that keeps asking for a compacted revision",
    causes: [],
    notes: ["revision-compacted"],
    async stage(setting) {
      const etcd = await plainEtcd(setting);
      const client = openClient(memberOf(etcd, "m1").clientUrl, { tls: async () => undefined });
      setting.atEnd(() => client.close());
      for (const value of ["a", "b", "c"]) await client.kv.put("/config", value);
      await compactAll(etcd);
      const read = (): Promise<string> => client.kv.range("/config", { revision: 2n }).then(() => "read", String);
      expect(await read()).toContain("has been compacted");
      repeat(setting, 200, read);
      return sceneOf(etcd);
    },
  },
  {
    name: "a client with an expired certificate",
    causes: [],
    notes: ["client-rejected"],
    lines: ["3.4", "3.5", "3.6"],
    async stage(setting) {
      const etcd = await plainEtcd(setting, { tls: true });
      const old = etcd.authority?.issue("old", [], -1);
      await httpText(urlOf(etcd, "/health"), etcd.tls && { ...etcd.tls, ...old });
      await untilLogged(memberOf(etcd, "m1"), /certificate has expired/);
      return sceneOf(etcd, { log: logsOf(...etcd.members), both: [...endpointsOf(etcd), ...logsOf(...etcd.members)] });
    },
  },
  {
    name: "a TCP probe of the client port",
    causes: [],
    notes: ["tcp-probe"],
    lines: ["3.4"],
    async stage(setting) {
      const etcd = await plainEtcd(setting, { tls: true });
      const member = memberOf(etcd, "m1");
      const port = Number(new URL(member.clientUrl).port);
      repeat(setting, 600, () => connect(port, "127.0.0.1").on("error", String).end());
      await untilLogged(member, /rejected connection.*EOF/, 6);
      return sceneOf(etcd, { log: logsOf(member) });
    },
  },
]);
