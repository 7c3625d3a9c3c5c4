/**
 * Prometheus' own tool checks the metrics, the rules and the scrape configuration.
 * @module-tag slow
 */
import { spawnSync } from "node:child_process";
import { X509Certificate } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { alertRules } from "../../src/jobs/export/formats/prometheus/rules.ts";
import { makeNextCa } from "../../src/adapters/pki/next-ca.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import { exportPrometheus } from "../../src/jobs/export/monitoring.ts";
import { metricsText } from "../../src/serve/monitor/metrics/text.ts";
import { openClusterApi } from "../../src/world/open.ts";
import { needProgram } from "../support/programs.ts";
import { fullState, unknownState } from "./states.ts";

const program = needProgram("promtool");
const root = mkdtempSync(join(tmpdir(), "quorate-promtool-"));
afterAll(() => rmSync(root, { recursive: true, force: true }));

/** @returns what it printed when it failed; otherwise "" */
function complaints(args: readonly string[], input = ""): string {
  const { status, stdout, stderr } = spawnSync(program, args, { input, timeout: 240_000, encoding: "utf8" });
  return status === 0 ? "" : `exit ${status}\n${stdout}${stderr}`;
}

async function site(more = "") {
  const folder = mkdtempSync(join(root, "site-"));
  const auth = more === "tls: off" ? "" : "auth: { enabled: true }\n";
  const text = `name: x\nmembers: { a: 10.0.0.1, "no": 10.0.0.2, c: 10.0.0.3 }\n${auth}${more}`;
  const spec = parseSpec(text, { file: join(folder, "cluster.yaml") });
  await (await openClusterApi(spec)).authority.client();
  const at = (name: string): string => join(folder, "out", name);
  const write = async (options = {}): Promise<string[]> =>
    exportPrometheus(spec, await openClusterApi(spec), at(""), options);
  return { spec, at, write, read: (name: string): string => readFileSync(at(name), "utf8") };
}

it("the metrics follow Prometheus' conventions, whatever members call themselves", () => {
  const hostile = { name: 'a"} 1\nup{x="\\', url: "", role: "silent", desired: false } as const;
  const text = metricsText([fullState, { ...unknownState, members: [hostile, hostile] }]);
  expect(complaints(["check", "metrics"], text)).toBe("");
  expect(text.match(/^(up|quorate_member_desired\{cluster="new")/gm)).toHaveLength(1);
});

describe("the exported unit tests", () => {
  it("pass", async () => {
    const { at, write } = await site();
    await write();
    expect(complaints(["test", "rules", at("rules.test.yml")])).toBe("");
  });

  it("fail for every rule that never fires", async () => {
    const { at, write, read } = await site();
    await write();
    const { groups } = parse(read("rules.yml")) as { groups: { rules: { expr: string }[] }[] };
    for (const rule of groups.flatMap(({ rules }) => rules)) rule.expr = "nothing";
    writeFileSync(at("rules.yml"), JSON.stringify({ groups }));
    const failed = complaints(["test", "rules", at("rules.test.yml")]).match(/(?<=alertname: ?)\w+/g);
    expect(failed).toEqual(alertRules.map(({ alert }) => alert));
  });
});

describe("the scrape configuration", () => {
  it.each([
    ["", "https", "10.0.0.1:2379"],
    ["tls: off", "http", "10.0.0.1:2379"],
    ["metrics: [http://0.0.0.0:2381]", "http", "10.0.0.1:2381"],
    ["metrics: [http://127.0.0.1:2381]", "https", "10.0.0.1:2379"],
  ])("with %j uses %s at %s", async (more, scheme, target) => {
    const { at, write, read } = await site(more);
    await write({ serve: "https://watch.example:1", serveTokenFile: at("rules.yml") });
    expect(complaints(["check", "config", at("prometheus.yml")])).toBe("");
    expect(parse(read("prometheus.yml"))).toMatchObject({
      scrape_configs: [
        { scheme, static_configs: [{ targets: [target] }, {}, {}] },
        { scheme: "https", authorization: { credentials_file: at("rules.yml") } },
      ],
    });
    expect(existsSync(at("prometheus-scraper-x"))).toBe(scheme === "https");
  });

  it("has a certificate of its own, which is kept until it is due or the CA changes", async () => {
    const { spec, at, write, read } = await site();
    const exported = async (options = {}): Promise<X509Certificate> => {
      await write(options);
      return new X509Certificate(read("prometheus-scraper-x/client.pem"));
    };
    const first = await exported();
    expect(first.subject).toBe("CN=prometheus-scraper");
    expect(statSync(at("prometheus-scraper-x/client-key.pem")).mode & 0o777).toBe(0o600);
    expect((await exported()).serialNumber).toBe(first.serialNumber);
    await makeNextCa(spec);
    await (await openClusterApi(spec)).authority.adoptCa();
    const second = await exported();
    expect(second.serialNumber).not.toBe(first.serialNumber);
    expect((await exported({ clock: { now: () => Date.parse(second.validTo) - 1 } })).serialNumber).not.toBe(
      second.serialNumber,
    );
  });

  it("does not replace a file of the operator", async () => {
    const { at, write, read } = await site();
    mkdirSync(at(""));
    writeFileSync(at("rules.yml"), "mine");
    await expect(write()).rejects.toMatchObject({ code: "E_EXPORT" });
    expect([read("rules.yml"), existsSync(at("prometheus.yml"))]).toEqual(["mine", false]);
  });
});
