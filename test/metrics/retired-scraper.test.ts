/** The export after a cluster has got a metrics port. */
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { revoke } from "../../src/adapters/pki/revoke.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import { exportPrometheus } from "../../src/jobs/export/monitoring.ts";
import { openClusterApi } from "../../src/world/open.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-scraper-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const specWith = (more: string): ReturnType<typeof parseSpec> =>
  parseSpec(`name: x\nmembers: { a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3 }\n${more}`, {
    file: join(folder, "cluster.yaml"),
  });

async function warningsOf(more: string): Promise<string[]> {
  const spec = specWith(more);
  const warnings: string[] = [];
  const api = await openClusterApi(spec);
  await api.authority.client();
  await exportPrometheus(spec, api, join(folder, "out"), {
    acceptFullAccess: true,
    warn: (line) => void warnings.push(line),
  });
  return warnings;
}

it("removes the earlier key, and warns until its certificate is revoked", async () => {
  const port = 'metrics: ["http://0.0.0.0:2381"]\n';
  expect(await warningsOf(port)).toEqual([]);
  await warningsOf("");
  expect(existsSync(join(folder, "out/prometheus-scraper-x/client-key.pem"))).toBe(true);
  const advice: unknown = expect.stringMatching(/run `quorate certs revoke prometheus-scraper[^`]*`$/);
  expect(await warningsOf(port)).toEqual([expect.stringContaining("was removed with its key"), advice]);
  expect(existsSync(join(folder, "out/prometheus-scraper-x"))).toBe(false);
  expect(await warningsOf(port)).toEqual([advice]);
  await revoke(specWith(port), "prometheus-scraper", "unspecified", []);
  expect(await warningsOf(port)).toEqual([]);
});
