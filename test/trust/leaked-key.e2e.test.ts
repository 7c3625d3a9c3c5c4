/** A member's key has leaked, together with a certificate that has been renewed since. */
import { cpSync, readdirSync, readFileSync, realpathSync, rmSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { afterEach, expect, it } from "vitest";
import { pkiFolder } from "../../src/adapters/pki/files.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { quorate, type Said } from "../cli/memory-terminal.ts";
import { serialOf } from "../pki/inspect-pem.ts";
import { httpStatus } from "../support/http-status.ts";
import { ownFiles, type Files } from "./handshakes.ts";
import { textsOf } from "./load.ts";
import { TrustSite } from "./site.ts";

let site: TrustSite;
let spec: Spec;
afterEach(() => site.leave());

const run = (line: string): Promise<Said> =>
  quorate([...line.split(" "), "--yes"], { cwd: site.folder, env: { PATH: process.env["PATH"] ?? "" } });

/** @returns a copy of the server certificate and key that m1 has at first */
async function startAndLeak(keysOn: string): Promise<Files> {
  site = await TrustSite.of("3.5.30", `{ revocation: true, keys: ${keysOn} }`);
  await site.up();
  spec = await site.spec();
  const copy = join(site.folder, "leaked");
  cpSync(realpathSync(join(spec.members[1]?.paths.certificates ?? "", spec.name, "live")), copy, { recursive: true });
  // Certificates have their dates in whole seconds.
  await setTimeout(1_000);
  return { ca: join(copy, "ca.pem"), cert: join(copy, "server.pem"), key: join(copy, "server-key.pem") };
}

async function acceptedBy(files: Files): Promise<number> {
  const texts = textsOf({ ...files, ca: ownFiles(spec).ca });
  const answers = await Promise.all(spec.members.map(({ client }) => httpStatus(`${client.url}/health`, texts)));
  return answers.filter((status) => status === 200).length;
}

/** Release 0.4.0 stores the same, without these files. */
function forgetIssued(): void {
  for (const name of readdirSync(pkiFolder(spec))) if (name.startsWith("issued-")) rmSync(join(pkiFolder(spec), name));
}

function ageStoredSets(): void {
  const sets = join(pkiFolder(spec), "members", "m1");
  for (const name of readdirSync(sets)) utimesSync(join(sets, name), 0, 0);
}

it.each(["operator", "host"])("the earlier certificate is revoked too, with keys on the %s", async (keysOn) => {
  const leaked = await startAndLeak(keysOn);
  forgetIssued();
  if (keysOn === "operator") ageStoredSets();
  expect((await run("certs renew --force")).code).toBe(0);
  expect(await acceptedBy(leaked)).toBe(3);
  expect(await run("certs revoke m1 --reason key-compromise")).toMatchObject({ code: 0 });
  expect([await acceptedBy(leaked), await acceptedBy(ownFiles(spec))]).toEqual([0, 3]);
  expect((await site.plan()).stages).toEqual([]);
});

it("the serial of a certificate that 0.4.0 has renewed gives the member a new key", async () => {
  const leaked = await startAndLeak("operator");
  expect((await run("certs renew --force")).code).toBe(0);
  forgetIssued();
  expect(await run(`certs revoke ${serialOf(readFileSync(leaked.cert, "utf8"))}`)).toMatchObject({ code: 0 });
  expect(await acceptedBy(leaked)).toBe(0);
  const key = join(spec.members[1]?.paths.certificates ?? "", spec.name, "live", "server-key.pem");
  expect(readFileSync(key, "utf8")).not.toBe(readFileSync(leaked.key, "utf8"));
});

it("a serial that 0.4.0 has lost ends in exit code 3, and the advised change of the CA shuts the key out", async () => {
  const leaked = await startAndLeak("operator");
  ageStoredSets();
  expect((await run("certs renew --force")).code).toBe(0);
  forgetIssued();
  const revoked = await run("certs revoke m1");
  expect(revoked).toMatchObject({ code: 3, err: expect.stringMatching(/quorate\s+certs\s+rotate-ca/) });
  expect((await run("certs rotate-ca")).code).toBe(0);
  expect(await acceptedBy(leaked)).toBe(0);
  expect((await run("certs revoke m1")).code).toBe(0);
});
