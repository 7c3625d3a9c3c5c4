/**
 * A client has an open watch while its certificate is revoked.
 * @module-tag promise/revocation
 */
import { execFile, spawn, type ChildProcess } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterEach, expect, it } from "vitest";
import { issueClient } from "../../src/adapters/pki/issue-client.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { quorate, type Said } from "../cli/memory-terminal.ts";
import { until } from "../support/until.ts";
import { etcdctl, flagsFor } from "./etcdctl.ts";
import { ownFiles } from "./handshakes.ts";
import { TrustSite } from "./site.ts";

let site: TrustSite;
let spec: Spec;
const watchers: ChildProcess[] = [];

afterEach(async () => {
  for (const watcher of watchers.splice(0)) watcher.kill();
  await site.leave();
});

const run = (line: string): Promise<Said> =>
  quorate([...line.split(" "), "--yes"], { cwd: site.folder, env: { PATH: process.env["PATH"] ?? "" } });

const urls = (): string[] => spec.members.map(({ client }) => client.url);

async function start(edit = (text: string): string => text): Promise<void> {
  site = await TrustSite.of("3.5.30", "{ revocation: true }");
  writeFileSync(site.file, edit(readFileSync(site.file, "utf8")));
  await site.up();
  spec = await site.spec();
}

/** Writes the value until this watch has printed it. */
const deliver = (value: string, seen: () => string): Promise<unknown> =>
  until(async () => {
    await promisify(execFile)(etcdctl, [...flagsFor(urls(), ownFiles(spec)), "put", "secret", value]);
    return seen().includes(value);
  });

/** @returns gives what the watch of a new client has printed */
async function watchAs(name: string): Promise<() => string> {
  const { files } = await issueClient(spec, name, { out: join(site.folder, name) });
  const watcher = spawn(etcdctl, [...flagsFor(urls(), files), "watch", "secret"], {
    stdio: ["ignore", "pipe", "ignore"],
  });
  watchers.push(watcher);
  let printed = "";
  watcher.stdout.on("data", (part: Buffer) => (printed += part.toString()));
  await deliver(`for-${name}`, () => printed);
  return () => printed;
}

it("gets no later value, while that of a superseded certificate goes on without a restart", async () => {
  await start();
  const [app, old, stays] = [await watchAs("app"), await watchAs("old"), await watchAs("stays")];
  const pids = site.pids();
  const superseding = await run("certs revoke old --reason superseded");
  expect([superseding.code, superseding.out.includes("in force"), site.pids()]).toEqual([0, false, pids]);
  await deliver("meanwhile", old);

  expect(await run("certs revoke app")).toMatchObject({ code: 0, out: expect.stringContaining("is in force") });
  await deliver("later", stays);
  await deliver("last", stays);
  expect(app()).not.toContain("later");
});

it("stays on a single member until the downtime is accepted, and the command says so", async () => {
  await start((text) => `${text.replaceAll(/^ {2}m[12]:.*\n/gm, "")}allow-single: true\n`);
  const [app, stays] = [await watchAs("app"), await watchAs("stays")];
  const { code, out, err } = await run("certs revoke app");
  expect([code, out.includes("in force")]).toEqual([3, false]);
  expect(out + err).toMatch(/E_STILL_CONNECTED[^]*--accept-downtime/);
  await deliver("meanwhile", app);

  expect((await run("certs revoke app --accept-downtime")).code).toBe(0);
  await deliver("later", stays);
  await deliver("last", stays);
  expect(app()).not.toContain("later");
});
