/** A real Prometheus scrapes real members and `quorate serve` with the exported files. */
import { execFileSync, spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { said } from "../support/ended.ts";
import { openClient } from "../etcd-client/client.ts";
import { freePorts } from "../support/free-ports.ts";
import { needProgram } from "../support/programs.ts";
import { onVersion } from "../support/matrix.ts";
import { ask, startServe } from "../web/served.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

const patiently = { timeout: 120_000, interval: 500 };

describe.each(onVersion("3.6.16"))("Prometheus with etcd %s", (version) => {
  const cluster = new LocalCluster(version);
  const at = (name: string): string => join(cluster.folder, "monitoring", name);
  const read = (name: string): string => readFileSync(at(name), "utf8");
  let serve: ReturnType<typeof startServe> | undefined;
  let prometheus: ChildProcess | undefined;
  let [serveAt, prometheusAt] = ["", ""];

  beforeAll(async () => {
    await cluster.start({ metrics: "extensive" });
    [serveAt = "", prometheusAt = ""] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
    await cluster.must("export", "prometheus", "--serve", `http://${serveAt}`, "--json");
    await cluster.must("export", "grafana", "--json");
    writeFileSync(at("prometheus.yml"), read("prometheus.yml").replaceAll("15s", "3s"));
    writeFileSync(at("rules.yml"), read("rules.yml").replaceAll(/for: \d+m/g, "for: 2s"));
    serve = startServe(cluster, ["--listen", serveAt]);
    await serve.printed(serveAt.split(":")[1] ?? "");
    const flags = [`--config.file=${at("prometheus.yml")}`, `--web.listen-address=${prometheusAt}`];
    prometheus = spawn(needProgram("prometheus"), [...flags, `--storage.tsdb.path=${at("data")}`], { stdio: "ignore" });
  });
  afterAll(async () => {
    await Promise.all([prometheus?.kill("SIGKILL") === true && once(prometheus, "exit"), serve?.end()]);
    await cluster.leave();
  });

  /** @returns the labels of each series @throws Error when Prometheus refuses the query */
  async function query(expr: string): Promise<Record<string, string>[]> {
    const { status, text } = await ask(`http://${prometheusAt}/api/v1/query?query=${encodeURIComponent(expr)}`);
    if (status !== 200) throw new Error(`${expr}: ${text}`);
    const { data } = JSON.parse(text) as { data: { result: { metric: Record<string, string> }[] } };
    return data.result.map(({ metric }) => metric);
  }
  async function withoutData(queries: readonly (readonly [name: string, expr: string])[]): Promise<string[]> {
    const results = await Promise.all(queries.map(([, expr]) => query(expr)));
    return queries.flatMap(([name], index) => (results[index]?.length === 0 ? [name] : []));
  }
  /** Without the alerts that depend on this machine's speed and disk, or on the version. */
  async function firing(): Promise<string[]> {
    const alerts = await query(
      'ALERTS{alertstate="firing",alertname!~".*(Slow|Unstable|Failing|Skew|DiskLow|KnownBad)"}',
    );
    return alerts.map(({ alertname, member }) => `${alertname} ${member ?? ""}`.trim()).sort();
  }
  const kill = (member: string): boolean =>
    process.kill(
      Number.parseInt(readFileSync(join(cluster.dataOf(member), "../state/etcd.pid"), "utf8"), 10),
      "SIGKILL",
    );

  test("scrapes every target, and fires nothing for a healthy cluster", async () => {
    await expect.poll(() => query("up == 1"), patiently).toHaveLength(4);
    await expect.poll(() => query("count_over_time(quorate_drifted[1m]) > 3"), patiently).toHaveLength(1);
    await expect.poll(firing, patiently).toEqual([]);
    const { text: input } = await ask(`http://${serveAt}/metrics`);
    expect(execFileSync(needProgram("promtool"), ["check", "metrics"], { input, encoding: "utf8" })).toBe("");
  });

  test("cannot read keys with its certificate", async () => {
    const pem = (name: string): string => read(`prometheus-scraper-trial/${name}.pem`);
    const [target] = await query('up{job="etcd"}');
    const tls = async () => ({ ca: pem("ca"), cert: pem("client"), key: pem("client-key") });
    const client = openClient(`https://${target?.["instance"]}`, { tls });
    await expect(client.kv.range("key").finally(() => client.close())).rejects.toThrow("permission denied");
  });

  test("has every metric of etcd that the rules use, and data for the board", async () => {
    const names = [...new Set(read("rules.yml").match(/\b(etcd|grpc_server)_\w+/g))];
    await expect.poll(() => withoutData(names.map((name) => [name, name])), patiently).toEqual([]);
    const board = read("grafana.json").replaceAll("$cluster", "trial");
    const { panels } = JSON.parse(board) as { panels: { title: string; targets: [{ expr: string }] }[] };
    const empty = () => withoutData(panels.map(({ title, targets: [{ expr }] }) => [title, expr]));
    await expect
      .poll(async () => (await empty()).filter((title) => title !== "Firing alerts"), patiently)
      .toEqual(["Backup age", "Since the last test restore", "Time to restore", "Archive lag", "Last drill"]);
  });

  test("fires for a killed member", async () => {
    kill("etcd-1");
    const expected = ["EtcdMemberDown etcd-1", "QuorateMemberUnhealthy etcd-1", "QuorateNoSpareMember"];
    await expect.poll(firing, patiently).toEqual(expected);
  });

  test("fires for a lost quorum, and stops after the command of the runbook", async () => {
    kill("etcd-2");
    const expected = ["EtcdNoLeader etcd-0", "EtcdTooFewMembers", "QuorateQuorumLost"];
    await expect.poll(firing, patiently).toEqual(expect.arrayContaining(expected));
    const up = await cluster.quorate("up", "--yes");
    await expect.poll(firing, { ...patiently, message: said(up) }).toEqual([]);
    expect((await ask(`http://${prometheusAt}/metrics`)).text).toMatch(
      /^prometheus_rule_evaluation_failures_total.* 0$/m,
    );
  });
});
