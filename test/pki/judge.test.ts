/**
 * How quorate checks the certificates on a host.
 * @module-tag slow
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Authority, MemberTrust } from "../../src/adapters/pki/authority.ts";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { endpoint, exampleMember, exampleMembers, exampleSpec } from "./example-spec.ts";
import { opensslCa, opensslLeaf } from "./openssl.ts";
import { testFolder } from "./test-folder.ts";

const day = 24 * 60 * 60 * 1000;

interface Pair {
  ca: string;
  server: string;
  peer: string;
}

async function pemsOf(trust: MemberTrust): Promise<Pair> {
  const text = async (name: string): Promise<string> =>
    Buffer.from(await trust.files.find((file) => file.name === name)!.bytes()).toString();
  return { ca: await text("ca.pem"), server: await text("server.pem"), peer: await text("peer.pem") };
}

async function issued(spec: Spec, name = "kube-node1"): Promise<{ authority: Authority; pair: Pair }> {
  const authority = openAuthority(spec);
  return { authority, pair: await pemsOf(await authority.issue(name)) };
}

test("a certificate set is ok at first, then due for renewal, then outdated", async () => {
  const { authority, pair } = await issued(exampleSpec(testFolder(), { leafDays: 100, renewAt: 0.3 }));
  const at = (days: number): ReturnType<Authority["judge"]> =>
    authority.judge("kube-node1", pair, Date.now() + days * day);
  expect(at(69)).toMatchObject({ state: "ok", reasons: [], foreignCa: false, renewable: true });
  expect(at(69).notAfter?.slice(0, 10)).toBe(new Date(Date.now() + 100 * day).toISOString().slice(0, 10));
  const due = at(71);
  expect([due.state, due.forced]).toEqual(["renewal-due", undefined]);
  expect(due.reasons).toEqual([
    expect.stringMatching(/^server: 2[89] days left, until 20/),
    expect.stringMatching(/^peer: 2[89] days left, until 20/),
  ]);
  const over = at(101);
  expect(over.state).toBe("outdated");
  expect(over.reasons).toEqual([
    expect.stringMatching(/^server: expired on 20/),
    expect.stringMatching(/^peer: expired on 20/),
  ]);
  expect(at(-1).reasons[0]).toMatch(/^ca: is not valid before 20/);
});

test("a requested renewal treats certificates issued in the current second as new", async () => {
  const now = Date.UTC(2030, 0, 1, 0, 0, 10, 900);
  const at = (milliseconds: number) => ({ clock: { now: () => now + milliseconds } });
  const spec = exampleSpec(testFolder());
  const pair = await pemsOf(await openAuthority(spec, at(0)).issue("kube-node1"));
  const withRenewal = (before: number) =>
    openAuthority(spec, { ...at(50), renew: { members: ["kube-node1"], before } }).judge("kube-node1", pair, now);
  expect(withRenewal(now + 50).state).toBe("ok");
  expect(withRenewal(now + 100)).toMatchObject({ state: "renewal-due", forced: true });
});

test("a requested renewal includes certificates of a CA that was supplied a moment ago", async () => {
  const folder = testFolder();
  const spec = exampleSpec(folder, { ca: { kind: "given", ...opensslCa(folder, "ca") } });
  const { pair } = await issued(spec);
  const later = Date.now() + 2_000;
  const renewing = openAuthority(spec, { renew: { members: ["kube-node1"], before: later } });
  expect(renewing.judge("kube-node1", pair, later)).toMatchObject({ state: "renewal-due", forced: true });
});

test("issues a new set only when renewal is due", async () => {
  const folder = testFolder();
  const spec = exampleSpec(folder, { leafDays: 100 });
  const first = await openAuthority(spec).issue("kube-node1");
  const at = (days: number): Promise<MemberTrust> =>
    openAuthority(spec, { clock: { now: () => Date.now() + days * day } }).issue("kube-node1");
  expect((await at(50)).generation).toBe(first.generation);
  expect((await at(80)).generation).not.toBe(first.generation);
});

test("reports an address or name that was added to the spec", async () => {
  const folder = testFolder();
  const { pair } = await issued(exampleSpec(folder));
  const moved = exampleMember("kube-node1", "10.64.3.7", { peer: endpoint("10.65.0.7", 2380) });
  const members = [moved, ...exampleMembers.slice(1)];
  const authority = openAuthority(exampleSpec(folder, { sans: ["etcd.example.org"] }, { members }));
  const verdict = authority.judge("kube-node1", pair, Date.now());
  expect(verdict.reasons).toEqual([
    expect.stringMatching(/^server: does not cover etcd\.example\.org \(/),
    expect.stringMatching(/^peer: does not cover 10\.65\.0\.7 \(/),
    expect.stringMatching(/^peer: does not cover etcd\.example\.org \(/),
  ]);
  expect(await pemsOf(await authority.issue("kube-node1"))).not.toEqual(pair);
  expect(authority.judge("kube-node1", await pemsOf(await authority.issue("kube-node1")), Date.now()).state).toBe("ok");
});

test("accepts wildcard names and names in mixed case", async () => {
  const { authority, pair } = await issued(
    exampleSpec(testFolder(), { sans: ["*.etcd.example.org", "Node.Example.ORG"] }),
  );
  expect(authority.judge("kube-node1", pair, Date.now()).state).toBe("ok");
});

test("refuses another member's certificates", async () => {
  const folder = testFolder();
  const spec = exampleSpec(folder);
  const { authority } = await issued(spec, "kube-node1");
  const other = await pemsOf(await authority.issue("kube-node2"));
  expect(authority.judge("kube-node1", other, Date.now())).toMatchObject({
    state: "wrong",
    foreignCa: false,
    reasons: [
      "server: its CN is kube-node2 instead of kube-node1",
      expect.stringMatching(/^server: does not cover 10\.64\.3\.7/),
      expect.stringMatching(/^peer: does not cover 10\.64\.3\.7/),
    ],
  });
});

test("detects exchanged server and peer certificates by their CN", async () => {
  const { authority, pair } = await issued(exampleSpec(testFolder()));
  const verdict = authority.judge("kube-node1", { ca: pair.ca, server: pair.peer, peer: pair.server }, Date.now());
  expect(verdict.reasons).toContain("peer: its CN is kube-node1 instead of demo-peer");
  expect(verdict.reasons).toContain("server: its CN is demo-peer instead of kube-node1");
});

test("reports a set of another CA as foreign, even when that CA has the same name", async () => {
  const { authority } = await issued(exampleSpec(testFolder()));
  const { pair } = await issued(exampleSpec(testFolder()));
  const verdict = authority.judge("kube-node1", pair, Date.now());
  expect(verdict).toMatchObject({ state: "wrong", foreignCa: true });
  expect(verdict.reasons).toEqual([
    "ca: demo etcd CA, which this cluster trusts, is not in the file",
    "ca: the file contains demo etcd CA, which is not a CA of this cluster",
    "server: does not chain up to the cluster's CA; its issuer is CN=demo etcd CA",
    "peer: does not chain up to the cluster's CA; its issuer is CN=demo etcd CA",
  ]);
});

test("refuses an additional CA in the CA file, because its certificates would be trusted", async () => {
  const folder = testFolder();
  const { authority, pair } = await issued(exampleSpec(folder));
  const unexpected = readFileSync(opensslCa(folder, "stranger").cert, "utf8");
  const verdict = authority.judge("kube-node1", { ...pair, ca: pair.ca + unexpected }, Date.now());
  expect(verdict).toMatchObject({ state: "wrong", foreignCa: true });
  expect(verdict.reasons).toEqual(["ca: the file contains stranger, which is not a CA of this cluster"]);
});

test("refuses a leaf certificate that another leaf signed", async () => {
  const folder = testFolder();
  const { authority, pair } = await issued(exampleSpec(folder));
  const root = opensslCa(folder, "root");
  const leaf = opensslLeaf(folder, "root", "leaf");
  const below = opensslLeaf(folder, "leaf", "below", { names: "IP:10.64.3.7" });
  const server = [below.cert, leaf.cert, root.cert].map((file) => readFileSync(file, "utf8")).join("");
  expect(authority.judge("kube-node1", { ...pair, server }, Date.now()).reasons[0]).toBe(
    "server: does not chain up to the cluster's CA; its issuer is CN=leaf",
  );
});

test("reports missing and damaged files, but not as foreign", async () => {
  const { authority, pair } = await issued(exampleSpec(testFolder()));
  const broken = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
  expect(authority.judge("kube-node1", { ca: "", server: broken, peer: pair.peer }, Date.now())).toMatchObject({
    state: "wrong",
    foreignCa: false,
    reasons: [
      "ca: holds no certificate",
      "ca: demo etcd CA, which this cluster trusts, is not in the file",
      "server: certificate number 1 in it cannot be read",
    ],
  });
});

test("reports every set as foreign when the cluster has no CA", async () => {
  const { pair } = await issued(exampleSpec(testFolder()));
  const verdict = openAuthority(exampleSpec(testFolder())).judge("kube-node1", pair, Date.now());
  expect(verdict).toMatchObject({ state: "wrong", foreignCa: true, reasons: ["ca: this cluster has no CA yet"] });
});

test("replaces a stored set in which a file is changed, missing or exchanged", async () => {
  const folder = testFolder();
  const spec = exampleSpec(folder);
  const { rmSync, writeFileSync } = await import("node:fs");
  const live = join(folder, "pki", "members", "kube-node1", "live");
  const damages: (() => void)[] = [
    () => rmSync(join(live, "peer.pem")),
    () => rmSync(join(live, "server-key.pem")),
    () => writeFileSync(join(live, "server-key.pem"), readFileSync(join(live, "peer-key.pem"))),
    () => writeFileSync(join(live, "server.pem"), readFileSync(join(live, "peer.pem"))),
    () => writeFileSync(join(live, "ca.pem"), ""),
    () => rmSync(live),
  ];
  for (const damage of damages) {
    const before = await openAuthority(spec).issue("kube-node1");
    damage();
    const authority = openAuthority(spec);
    expect(await authority.stored("kube-node1")).toBeUndefined();
    const after = await authority.issue("kube-node1");
    expect(after.generation).not.toBe(before.generation);
    expect(authority.judge("kube-node1", await pemsOf(after), Date.now()).state).toBe("ok");
  }
});
