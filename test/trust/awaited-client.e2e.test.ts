/** A client that has only the old CA, while a change of the CA waits for it and the members get new certificates. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { afterEach, expect, it } from "vitest";
import { issueClient } from "../../src/adapters/pki/issue-client.ts";
import { quorate, type Said } from "../cli/memory-terminal.ts";
import { reachedWith } from "./etcdctl.ts";
import { TrustSite } from "./site.ts";

let site: TrustSite;
afterEach(() => site.leave());

const run = (line: string): Promise<Said> =>
  quorate([...line.split(" "), "--yes"], { cwd: site.folder, env: { PATH: process.env["PATH"] ?? "" } });

it("goes on connecting after a renewal, new names and a repair, and is waited for until the end", async () => {
  site = await TrustSite.of("3.5.30");
  await site.up();
  const spec = await site.spec();
  const all = ["m0", "m1", "m2"];
  const { files } = await issueClient(spec, "app", { out: join(site.folder, "before") });
  expect((await run("certs rotate-ca")).code).toBe(3);

  // Certificates have their dates in whole seconds.
  await setTimeout(1_000);
  const renewal = await run("certs renew --force");
  expect([renewal.code, renewal.out]).toEqual([0, expect.stringContaining("renew certificates in place")]);
  expect(await reachedWith(spec, files)).toEqual(all);

  site.write("{ sans: [etcd.example] }");
  rmSync(join(spec.members[1]?.paths.certificates ?? "", spec.name, "live"));
  const repair = await site.up();
  const kinds = repair.stages.flatMap(({ steps }) => steps.map(({ kind }) => kind));
  expect(kinds).toEqual(expect.arrayContaining(["renew-trust", "install-trust"]));
  expect(await reachedWith(spec, files)).toEqual(all);

  const next = await issueClient(spec, "app", { out: join(site.folder, "after") });
  expect((await run("up")).code).toBe(0);
  expect(await reachedWith(spec, next.files)).toEqual(all);
});
