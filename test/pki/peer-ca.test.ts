/** With `tls.peer-ca`, peer certificates are of that CA and of no other. openssl is the judge. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { Authority, InstalledSet } from "../../src/adapters/pki/authority.ts";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import type { TlsSpec } from "../../src/cluster-file/spec.ts";
import { exampleSpec } from "./example-spec.ts";
import { opensslCa, verify } from "./openssl.ts";
import { testFolder } from "./test-folder.ts";

function twoCas() {
  const folder = testFolder();
  const make = (name: string) => opensslCa(folder, name, ["-days", "3650"]);
  const ca = make("clients");
  const peerCa = make("peers");
  const open = (changes: Partial<TlsSpec> = {}): Authority =>
    openAuthority(exampleSpec(folder, { ca: { kind: "given", ...ca }, peerCa, ...changes }));
  const signersOf = (pem: string): string[] =>
    Object.entries({ ca, peerCa })
      .filter(([, { cert }]) => verify(folder, "sslclient", readFileSync(cert, "utf8"), pem) === "leaf.pem: OK")
      .map(([name]) => name);
  return { make, open, signersOf, peerCaPem: readFileSync(peerCa.cert, "utf8") };
}

async function issued(authority: Authority): Promise<InstalledSet> {
  const { files } = await authority.issue("kube-node1");
  const text = async (name: string) => Buffer.from(await files.find((file) => file.name === name)!.bytes()).toString();
  return {
    ca: await text("ca.pem"),
    server: await text("server.pem"),
    peer: await text("peer.pem"),
    peerCa: await text("peer-ca.pem"),
  };
}

test("issued and renewed certificates are each of their own CA", async () => {
  const { open, signersOf, peerCaPem } = twoCas();
  const set = await issued(open());
  const renewed = await open().renew("kube-node1", set);
  expect(renewed.peer).not.toBe(set.peer);
  expect(set.peerCa).toBe(peerCaPem);
  for (const { server, peer } of [set, renewed]) expect([server, peer].map(signersOf)).toEqual([["ca"], ["peerCa"]]);
  expect(await issued(open())).toEqual({ ...set, ...renewed });
});

test("the probe is of the peers' CA, and trusts it", async () => {
  const { open, signersOf, peerCaPem } = twoCas();
  const { cert = "", probe } = (await open().client()) ?? {};
  expect([cert, probe?.cert ?? ""].map(signersOf)).toEqual([["ca"], ["peerCa"]]);
  expect((await open().storedClient())?.probe).toMatchObject({ cert: probe?.cert, ca: peerCaPem });
});

test("a set is foreign once the peers' CA is changed or removed in the file", async () => {
  const { open, make } = twoCas();
  const set = await issued(open());
  const judged = (changes: Partial<TlsSpec>) => open(changes).judge("kube-node1", set, Date.now());
  expect(judged({})).toMatchObject({ state: "ok", foreignCa: false });
  expect(judged({ peerCa: make("other") })).toMatchObject({ state: "wrong", foreignCa: true });
  expect(judged({ peerCa: undefined })).toMatchObject({ state: "wrong", foreignCa: true });
});

test("the peers' CA takes no part in a rotation of the other", async () => {
  const { open, make, signersOf } = twoCas();
  const set = await issued(open());
  await open().client();
  const { desired: before } = await open().trustAnchors();
  const next = open({ ca: { kind: "given", ...make("next") } });
  expect(next.judge("kube-node1", set, Date.now())).toMatchObject({ issuers: before, trustedCas: before });
  await next.adoptCa();
  const { server, peer } = await next.renew("kube-node1", set);
  expect([server, peer].map(signersOf)).toEqual([[], ["peerCa"]]);
});
