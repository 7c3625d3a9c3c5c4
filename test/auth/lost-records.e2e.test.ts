/** A cluster with authentication is regained from its members' files, whose certificates have no role. */
import { cpSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { said } from "../support/ended.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

// 3.5.30 gives its status only to the role root, and 3.6.16 to any certificate.
test.each(["3.5.30", "3.6.16"])(
  "`state rebuild` and `rotate-ca` make quorate root of etcd %s again, and keep a generated password",
  async (version) => {
    const cluster = new LocalCluster(version);
    onTestFinished(() => cluster.leave());
    const at = (...path: string[]): string => join(cluster.folder, ...path);
    await cluster.start();
    await cluster.etcdctl("put", "kept", "yes");
    await cluster.must("export", "patroni", "--scope", "orders");
    cpSync(at(".quorate/trial/passwords/patroni-orders"), at("password"));
    for (const name of readdirSync(at(".quorate/trial")))
      if (name !== "members" && name !== "bin") rmSync(at(".quorate/trial", name), { recursive: true });

    await cluster.must("state", "rebuild", "--yes");
    await expect(cluster.etcdctl("get", "kept")).rejects.toThrow("permission denied");
    expect(said(await cluster.quorate("plan"))).toMatch(/E_AUTH_REFUSED[^]*certs rotate-ca/);

    await cluster.must("certs", "rotate-ca", "--yes");
    expect(await cluster.etcdctl("get", "kept", "--print-value-only")).toContain("yes");
    expect(await cluster.json("plan")).toMatchObject({ stages: [] });
    const login = `--user=patroni-orders:${readFileSync(at("password"), "utf8").trim()}`;
    expect(await cluster.etcdctl(login, "put", "/service/orders/a", "b")).toContain("OK");

    const refused = await cluster.quorate("export", "patroni", "--scope", "orders", "--out", "again");
    expect(refused.stderr).toMatch(/E_AUTH_PASSWORD[^]*--new-password patroni-orders/);
    await cluster.must("up", "--yes", "--new-password", "patroni-orders");
    await cluster.must("export", "patroni", "--scope", "orders", "--out", "again");
    await expect(cluster.etcdctl(login, "get", "/service/orders/a")).rejects.toThrow("authentication failed");
  },
  600_000,
);
