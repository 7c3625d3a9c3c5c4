/** The own CA that follows a supplied one: the records, and the edit of the cluster file. */
import { X509Certificate } from "node:crypto";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { stringify } from "yaml";
import { issueClient } from "../../src/adapters/pki/issue-client.ts";
import { isRotating, makeSuccessor } from "../../src/adapters/pki/next-ca.ts";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { open } from "../../src/index.ts";
import { withoutSuppliedCa } from "../../src/jobs/certs/without-supplied-ca.ts";
import { exampleSpec } from "./example-spec.ts";
import { opensslCa, opensslLeaf } from "./openssl.ts";
import { testFolder } from "./test-folder.ts";

/** The same records, with the cluster file from before the edit and from after it. */
async function specs(): Promise<{ supplied: Spec; own: Spec; folder: string }> {
  const folder = testFolder();
  const ca = { kind: "given", ...opensslCa(folder, "theirs", ["-days", "3650"]) } as const;
  const supplied = exampleSpec(folder, { ca });
  await openAuthority(supplied).client();
  return { supplied, own: exampleSpec(folder), folder };
}

const issuerIn = async (spec: Spec): Promise<string> =>
  new X509Certificate((await issueClient(spec, "app")).cert).issuer.split("CN=")[1] ?? "";

async function finishRotation(spec: Spec): Promise<void> {
  await openAuthority(spec).adoptCa();
  await openAuthority(spec).forgetCas();
}

describe("the successor", () => {
  test("is made once, and is not trusted while the cluster file names the supplied CA", async () => {
    const { supplied, own } = await specs();
    const before = await openAuthority(supplied).trustAnchors();
    const first = await makeSuccessor(supplied);
    await openAuthority(own).client();
    expect([first.isNew, await makeSuccessor(supplied)]).toEqual([true, { ...first, isNew: false }]);
    expect(await openAuthority(supplied).trustAnchors()).toEqual(before);
    expect((await openAuthority(supplied).client())?.ca.match(/BEGIN/g)).toHaveLength(1);
    expect(isRotating(await openAuthority(own).trustAnchors())).toBe(true);
  });

  test("signs only after the members trust it, and the supplied CA until then", async () => {
    const { supplied, own } = await specs();
    await makeSuccessor(supplied);
    expect(await issuerIn(own)).toBe("theirs");
    await finishRotation(own);
    expect(await issuerIn(own)).toBe("demo etcd CA");
  });

  test("is never a CA that the cluster has had before", async () => {
    const { supplied, own } = await specs();
    await makeSuccessor(supplied);
    await finishRotation(own);
    await finishRotation(supplied);
    expect((await makeSuccessor(supplied)).isNew).toBe(true);
    await finishRotation(own);
    expect(await issuerIn(own)).toBe("demo CA 2");
  });

  test("can be changed to on a machine without the old key, which only issues nothing meanwhile", async () => {
    const { supplied, own, folder } = await specs();
    await makeSuccessor(supplied);
    rmSync(join(folder, "theirs-key.pem"));
    await expect(issuerIn(own)).rejects.toMatchObject({ code: "E_CA_KEY_ABSENT" });
    await finishRotation(own);
    expect(await issuerIn(own)).toBe("demo etcd CA");
  });
});

const start = "name: demo\nallow-single: true\nmembers: { a: 10.0.0.1 }\n";

describe("the edit of the cluster file", () => {
  const ca = "{ cert: ca.pem, key: ca-key.pem }";

  function edited(text: string): { text: string; spec: Spec; changes: readonly string[] } {
    const cwd = testFolder();
    for (const name of ["ca", "etcd", "p"]) opensslCa(cwd, name);
    const reading = { file: join(cwd, "cluster.yaml"), cwd, env: {} };
    const successor = opensslCa(cwd, "next");
    const edit = withoutSuppliedCa(text, parseSpec(text, reading), successor);
    return { ...edit, spec: parseSpec(edit.text, reading) };
  }

  test("removes what depends on the old CA, names each field, and keeps the rest", () => {
    const pair = "{ cert: etcd.pem, key: etcd-key.pem }";
    const tls = `tls:\n  ca: ${ca}\n  certificates: ${pair}\n  client: ${pair}\n  # for the balancer\n  sans:\n    - etcd.example\n`;
    const { text, changes } = edited(`${start}paths: { ca-copy: /etc/kubernetes/ssl/ca.pem, data: /srv/etcd }\n${tls}`);
    const rest = `tls:\n  # for the balancer\n  sans:\n    - etcd.example\n  ${stringify({ peers: "any" })}`;
    expect(text).toBe(`${start}paths: { data: /srv/etcd }\n${rest}`);
    expect(changes.map((one) => one.split("`")[1])).toEqual([
      "tls.ca",
      "tls.certificates",
      "tls.client",
      "tls.peers",
      "paths.ca-copy",
    ]);
  });

  test("leaves TLS on when the CA was all that `tls` had", () => {
    expect(edited(`${start}paths:\n  ca-copy: /etc/ca.pem\ntls:\n  ca: ${ca}\n`).spec.tls?.ca).toEqual({ kind: "own" });
  });

  test("names the new CA beside one for peers", () => {
    const { spec } = edited(`${start}tls: { ca: ${ca}, peer-ca: { cert: p.pem, key: p-key.pem } }\n`);
    expect(spec.tls).toMatchObject({
      ca: { cert: join(spec.file, "../next.pem") },
      peerCa: { cert: join(spec.file, "../p.pem") },
    });
  });
});

describe("`rotateCa` asks nothing and changes nothing", () => {
  test.each([
    [
      "without the request",
      "ca: { cert: ca.pem, key: ca-key.pem }",
      false,
      "E_CA_GIVEN",
      "rotate-ca --replace-supplied",
    ],
    [
      "without the old key",
      "ca: { cert: ca.pem }, certificates: { cert: e.pem, key: e-key.pem }",
      true,
      "E_CA_KEY_ABSENT",
      "tls.ca.key",
    ],
  ])("%s", async (_, tls, replaceSupplied, code, advice) => {
    const folder = testFolder();
    opensslCa(folder, "ca", ["-days", "3650"]);
    opensslLeaf(folder, "ca", "e", { names: "IP:127.0.0.1" });
    const text = `name: demo\nhosts: local\nallow-single: true\nmembers: { a: {} }\ntls: { ${tls} }\n`;
    writeFileSync(join(folder, "cluster.yaml"), text);
    const cluster = await open("cluster.yaml", { cwd: folder });
    const rotating = cluster.rotateCa({ replaceSupplied, confirm: () => expect.unreachable() });
    await expect(rotating).rejects.toMatchObject({ code, next: expect.stringContaining(advice) });
    expect(readFileSync(join(folder, "cluster.yaml"), "utf8")).toBe(text);
  });
});
