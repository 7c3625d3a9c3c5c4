/** The commands that sign, on a machine whose clock is wrong. The hosts and etcd have the right time. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, expect, it, vi } from "vitest";
import { issueClient } from "../../src/adapters/pki/issue-client.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { quorate, type Said } from "../cli/memory-terminal.ts";
import { reachedWith } from "./etcdctl.ts";
import { ownFiles } from "./handshakes.ts";
import { TrustSite } from "./site.ts";

const hour = 3_600_000;
const realNow = Date.now;
let site: TrustSite;
let spec: Spec;

beforeAll(async () => {
  site = await TrustSite.of("3.5.30", "{ revocation: true }");
  await site.up();
  spec = await site.spec();
  await issueClient(spec, "app");
});
afterEach(() => vi.restoreAllMocks());
afterAll(() => site.leave());

function runAhead(aheadMs: number, line: string): Promise<Said> {
  vi.spyOn(Date, "now").mockImplementation(() => realNow() + aheadMs);
  return quorate(line.split(" "), { cwd: site.folder, env: { PATH: process.env["PATH"] ?? "" } });
}

/** What is signed: quorate's own certificate, the CRL, and the members' certificates. */
const signed = (): Buffer[] =>
  [
    ownFiles(spec).cert,
    join(spec.stateDir, "pki", "revoked.crl"),
    join(spec.stateDir, "pki", "revoked.json"),
    ...spec.members.map(({ paths }) => join(paths.certificates, spec.name, "live", "server.pem")),
  ].map((path) => readFileSync(path));

it.each([
  "certs renew --force --yes",
  "certs rotate-ca --yes",
  "certs revoke app --yes",
  "certs issue other --out made",
  "export kube-apiserver --out made",
])("an hour ahead, `%s` is refused, and etcdctl reaches every member", async (line) => {
  const before = signed();
  const { code, out, err } = await runAhead(hour, line);
  expect([code, out + err]).toEqual([1, expect.stringContaining("E_CLOCK_SKEW")]);
  expect(signed()).toEqual(before);
  expect([join(site.folder, "made"), join(spec.stateDir, "pki", "ca-2.pem")].filter(existsSync)).toEqual([]);
  expect(await reachedWith(spec, ownFiles(spec))).toEqual(["m0", "m1", "m2"]);
});

it.each([
  [300, "certs renew --yes"],
  [300, "up --yes"],
  [-300, "certs renew --yes"],
])("%i days ahead, `%s` finds nothing due", async (days, line) => {
  const before = signed();
  const { code, out, err } = await runAhead(days * 24 * hour, line);
  expect([code, out + err]).toEqual([0, expect.stringContaining("E_CLOCK_SKEW")]);
  expect(signed()).toEqual(before);
  expect(await reachedWith(spec, ownFiles(spec))).toEqual(["m0", "m1", "m2"]);
});
