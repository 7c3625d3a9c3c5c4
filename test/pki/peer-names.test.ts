/** etcd refuses a peer that connects from an address which its certificate does not name. */
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Authority } from "../../src/adapters/pki/authority.ts";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import { exampleSpec } from "./example-spec.ts";
import { describe, opensslCa, opensslLeaf } from "./openssl.ts";
import { testFolder } from "./test-folder.ts";

async function issued(authority: Authority) {
  const { files } = await authority.issue("kube-node1");
  const text = async (name: string) => Buffer.from(await files.find((file) => file.name === name)!.bytes()).toString();
  return { ca: await text("ca.pem"), server: await text("server.pem"), peer: await text("peer.pem") };
}

test("`tls.sans` reaches peer certificates", async () => {
  const { peer } = await issued(openAuthority(exampleSpec(testFolder(), { sans: ["10.64.9.7"] })));
  expect(describe(peer)).toContain("IP Address:10.64.3.7, IP Address:10.64.9.7");
});

test("a peer certificate without these names is renewed in place, and stays where nothing can be signed", async () => {
  const folder = testFolder();
  const { peer } = await issued(openAuthority(exampleSpec(folder)));
  const authority = openAuthority(exampleSpec(folder, { sans: ["10.64.9.7"] }));
  const released = { ...(await issued(authority)), peer };
  expect(authority.judge("kube-node1", released, Date.now()).state).toBe("outdated");
  rmSync(join(folder, "pki", "ca-key.pem"));
  expect(authority.judge("kube-node1", released, Date.now()).state).toBe("ok");
});

test("names of an adopted peer certificate are in every later one, if the cluster's CA had certified them", async () => {
  const folder = testFolder();
  const spec = exampleSpec(folder, { ca: { kind: "given", ...opensslCa(folder, "ca", ["-days", "3650"]) } });
  opensslCa(folder, "other");
  const record = (ca: string, names: string) =>
    openAuthority(spec).memory!.recordPeer(
      "kube-node1",
      readFileSync(opensslLeaf(folder, ca, "old", { names }).cert, "utf8"),
    );
  await record("ca", "IP:10.64.3.7,IP:10.64.9.7,DNS:one.example.com");
  await record("other", "IP:10.64.9.99");
  const authority = openAuthority(spec);
  const first = await issued(authority);
  const renewed = await authority.renew("kube-node1", first);
  for (const { peer } of [first, renewed])
    expect(describe(peer)).toMatch(/ IP Address:10.64.3.7, IP Address:10.64.9.7, DNS:one.example.com\n/);
});
