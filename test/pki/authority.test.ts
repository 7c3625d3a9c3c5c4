/** @module-tag slow */
import { X509Certificate } from "node:crypto";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { inspect } from "node:util";
import { expect, test } from "vitest";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import { exampleMembers, exampleSpec } from "./example-spec.ts";
import { invariant } from "../../src/base/errors/errors.ts";
import type { MemberTrust } from "../../src/adapters/pki/authority.ts";
import { testFolder } from "./test-folder.ts";

async function textOf(trust: MemberTrust, name: string): Promise<string> {
  const file = trust.files.find((candidate) => candidate.name === name);
  invariant(file !== undefined, `${name} is in the set`);
  return Buffer.from(await file.bytes()).toString("utf8");
}

async function pairOf(trust: MemberTrust): Promise<{ ca: string; server: string; peer: string }> {
  const [ca, server, peer] = await Promise.all(["ca.pem", "server.pem", "peer.pem"].map((name) => textOf(trust, name)));
  invariant(ca !== undefined && server !== undefined && peer !== undefined, "three certificates");
  return { ca, server, peer };
}

test("a new authority has no certificates and writes no files", async () => {
  const folder = testFolder();
  const authority = openAuthority(exampleSpec(folder));
  expect(await authority.trusted()).toBeUndefined();
  expect(await authority.stored("kube-node1")).toBeUndefined();
  expect(await authority.storedClient()).toBeUndefined();
  expect(readdirSync(folder)).toEqual([]);
});

test("issues valid certificates with a new CA, and returns the same ones when asked again", async () => {
  const folder = testFolder();
  const spec = exampleSpec(folder);
  const authority = openAuthority(spec);
  const issued = await Promise.all(exampleMembers.map((member) => authority.issue(member.name)));
  for (const [index, member] of exampleMembers.entries()) {
    const trust = issued[index]!;
    expect(authority.judge(member.name, await pairOf(trust), Date.now())).toMatchObject({ state: "ok", reasons: [] });
    expect((await openAuthority(spec).issue(member.name)).generation).toBe(trust.generation);
    expect((await openAuthority(spec).stored(member.name))?.generation).toBe(trust.generation);
  }
  expect(await authority.trusted()).toBe(await textOf(issued[0]!, "ca.pem"));
});

test("renewed certificates cover the old and the new address of a member, also after a partial installation", async () => {
  const folder = testFolder();
  const spec = exampleSpec(folder);
  const before = await pairOf(await openAuthority(spec).issue("kube-node1"));
  const [member] = spec.members;
  const peer = { ...member!.peer, address: "10.99.0.1", listen: ["https://10.99.0.1:2380"] };
  const client = { ...member!.client, address: "10.99.0.1", listen: ["https://10.99.0.1:2379"] };
  const moved = openAuthority({ ...spec, members: [{ ...member!, peer, client }, ...spec.members.slice(1)] });
  const covers = ({ server, peer: other }: { server: string; peer: string }): boolean[] =>
    [server, other].map((pem) =>
      [member!.address, "10.99.0.1"].every((ip) => new X509Certificate(pem).checkIP(ip) !== undefined),
    );
  const first = await moved.renew("kube-node1", before);
  expect(covers(first)).toEqual([true, true]);
  expect(covers(await moved.renew("kube-node1", { server: first.server, peer: before.peer }))).toEqual([true, true]);
  // The first call returns certificates that were signed but never installed. The second one drops the old address.
  const later = await moved.renew("kube-node1", await moved.renew("kube-node1", first));
  expect(new X509Certificate(later.server).checkIP(member!.address)).toBeUndefined();
});

test("a renewal keeps the keys, and returns a signed certificate again until it is installed", async () => {
  const folder = testFolder();
  const authority = openAuthority(exampleSpec(folder));
  const { server, peer } = await pairOf(await authority.issue("kube-node1"));
  const renewed = await authority.renew("kube-node1", { server, peer });
  const keyOf = (pem: string): string => new X509Certificate(pem).publicKey.export({ type: "spki", format: "pem" });
  expect(renewed.server).not.toBe(server);
  expect([keyOf(renewed.server), keyOf(renewed.peer)]).toEqual([keyOf(server), keyOf(peer)]);
  expect(await authority.renew("kube-node1", { server, peer })).toEqual(renewed);
  expect((await authority.renew("kube-node1", renewed)).server).not.toBe(renewed.server);
  const foreign = await pairOf(await openAuthority(exampleSpec(testFolder())).issue("kube-node1"));
  await expect(authority.renew("kube-node1", foreign)).rejects.toMatchObject({ code: "E_CERT_CHAIN" });
});

test("every file is 0600 and every folder 0700", async () => {
  const folder = testFolder();
  const authority = openAuthority(exampleSpec(folder));
  await authority.issue("kube-node1");
  await authority.client();
  const entries = readdirSync(join(folder, "pki"), { recursive: true, withFileTypes: true });
  expect(entries.length).toBeGreaterThan(15);
  for (const entry of entries) {
    if (entry.isSymbolicLink()) continue;
    const mode = statSync(join(entry.parentPath, entry.name)).mode & 0o777;
    expect([entry.name, mode.toString(8)]).toEqual([entry.name, entry.isDirectory() ? "700" : "600"]);
  }
});

test("concurrent authorities create one CA", async () => {
  const folder = testFolder();
  const racers = Array.from({ length: 4 }, () => openAuthority(exampleSpec(folder)));
  const sets = await Promise.all(racers.map((authority, index) => authority.issue(exampleMembers[index % 3]!.name)));
  const cas = await Promise.all(sets.map((trust) => textOf(trust, "ca.pem")));
  expect(new Set(cas).size).toBe(1);
  expect(cas[0]).toBe(readFileSync(join(folder, "pki", "ca.pem"), "utf8"));
});

test("the client identity is created once, names its files, and prints no key", async () => {
  const folder = testFolder();
  const spec = exampleSpec(folder);
  const identity = await openAuthority(spec).client();
  invariant(identity !== undefined, "TLS is on");
  expect(readFileSync(identity.files.cert, "utf8")).toBe(identity.cert);
  expect(readFileSync(identity.files.key, "utf8")).toBe(identity.key);
  expect(readFileSync(identity.files.ca, "utf8")).toBe(identity.ca);
  expect(await openAuthority(spec).storedClient()).toMatchObject({ cert: identity.cert, key: identity.key });
  expect(inspect(identity, { depth: 5 }) + JSON.stringify(identity)).not.toContain("PRIVATE KEY");
  expect(inspect(identity)).toContain("[redacted]");
});

test("connections that open together get the same client identity, so they share one TLS context", async () => {
  const spec = exampleSpec(testFolder());
  const authority = openAuthority(spec);
  await authority.client();
  const [first, second] = await Promise.all([authority.storedClient(), authority.storedClient()]);
  expect(first?.cert).toContain("BEGIN CERTIFICATE");
  expect(second).toBe(first);
});
