/** One cluster goes through edits that could cut its members off. etcdctl judges it over new connections. */
import { execFile, spawnSync } from "node:child_process";
import { copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { project } from "../lab/folders.ts";
import { opensslCa, opensslLeaf, type CertificateFiles } from "../pki/openssl.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { needProgram } from "../support/programs.ts";
import { TrustSite } from "./site.ts";

needProgram("openssl");

const version = "3.5.30";
const names = "IP:127.0.0.1";
let site: TrustSite;
let ca: CertificateFiles;
let app: CertificateFiles;
let byHostName: CertificateFiles;
let issued: string;

const pairOf = ({ cert, key }: CertificateFiles) => `{ cert: ${cert}, key: ${key} }`;
const supplying = (pair: CertificateFiles, more = "") => `{ ca: ${pairOf(ca)}, certificates: ${pairOf(pair)}${more} }`;

function quorate(...words: string[]) {
  return new Promise<{ code: number | null; text: string }>((resolve) => {
    const main = join(project, "dist", "cli", "main.js");
    const child = execFile(process.execPath, [main, ...words], { cwd: site.folder }, (_error, stdout, stderr) =>
      resolve({ code: child.exitCode, text: `${stdout}${stderr}`.replace(/\s+/g, " ") }),
    );
  });
}

async function succeed(...words: string[]) {
  const { code, text } = await quorate(...words, "--yes");
  expect(code, text).toBe(0);
  return text;
}

async function expectHealthy() {
  const endpoints = (await site.spec()).members.map(({ client }) => client.url).join(",");
  const access = ["--endpoints", endpoints, "--cacert", ca.cert, "--cert", app.cert, "--key", app.key];
  const words = [...access, "--command-timeout=60s", "endpoint", "health"];
  const { status, stderr } = spawnSync(join(etcdFolder(version), "etcdctl"), words, { encoding: "utf8" });
  expect(status, stderr).toBe(0);
}

async function liveFiles(name: string) {
  const spec = await site.spec();
  return spec.members.map(({ paths }) => join(paths.certificates, spec.name, "live", name));
}

async function certificates() {
  return (await liveFiles("peer.pem")).map((path) => readFileSync(path, "utf8"));
}

beforeAll(async () => {
  site = await TrustSite.of(version);
  ca = opensslCa(site.folder, "ca", ["-days", "900"]);
  app = opensslLeaf(site.folder, "ca", "app");
  byHostName = opensslLeaf(site.folder, "ca", "node", { names });
  issued = `{ ca: ${pairOf(ca)} }`;
  site.write(issued);
  await succeed("up");
});

afterAll(() => site.leave());

test.each([", peers: own", ", peer-name: trust-peer"])("a check of the name is never dropped%s", async (explicit) => {
  site.write(supplying(byHostName, explicit));
  const { stages, problems } = await site.plan();
  expect([stages, problems.map(({ code }) => code)]).toEqual([[], ["E_CUT_OFF"]]);
});

test("a CRL that the hosts lack is refused", async () => {
  site.write(issued, `{ client-crl-file: ${join(site.folder, "none.crl")} }`);
  expect((await site.plan()).problems).toMatchObject([{ code: "E_CUT_OFF", severity: "refuse" }]);
});

test("a host name that only quorate's certificate has names the exported client", async () => {
  site.write(issued);
  expect((await quorate("export", "flannel", "--out", "flannel", "--accept-full-access")).code).toBe(0);
  const own = opensslLeaf(site.folder, "ca", "own", { names: "DNS:admin.test" });
  site.write(`{ ca: ${pairOf(ca)}, client: ${pairOf(own)} }`, "{ client-cert-allowed-hostname: admin.test }");
  expect((await site.plan()).problems).toMatchObject([{ code: "E_CLIENT_CUT_OFF", client: "flannel" }]);
});

test("a CRL that no key on this machine can sign is refused", async () => {
  site.write(`{ ca: { cert: ${ca.cert} }, certificates: ${pairOf(byHostName)}, revocation: true }`);
  expect((await site.plan()).problems).toMatchObject([{ code: "E_CA_KEY_ABSENT", severity: "refuse" }]);
});

test("a supplied key that is needed and missing is refused by the plan itself", async () => {
  site.write(supplying({ ...byHostName, key: join(site.folder, "elsewhere.key") }));
  expect((await site.plan()).problems).toMatchObject([{ code: "E_TLS_FILE", severity: "refuse" }]);
});

test("a direct change to a CA without its key is refused, with the three runs", async () => {
  const company = opensslCa(site.folder, "company");
  const pair = opensslLeaf(site.folder, "company", "of-company", { names });
  site.write(`{ ca: { cert: ${company.cert} }, certificates: ${pairOf(pair)} }`);
  const { problems } = await site.plan();
  expect(problems).toMatchObject([
    { code: "E_TRUST_REPLACED", next: expect.stringContaining("three times") },
    { code: "E_AUTH_UNSEEN" },
  ]);
});

test("a certificate whose fault no rule knows reaches one member, and is taken back", async () => {
  const before = { pids: site.pids(), certificates: await certificates() };
  const extensions = ["1.2.3.4 = critical, ASN1:NULL"];
  const odd = opensslLeaf(site.folder, "ca", "odd", { names, commonName: "trust-peer", extensions });
  site.write(supplying(odd, ", peers: own"));
  const { code, text } = await quorate("up", "--yes");
  expect([code, text]).toEqual([1, expect.stringContaining("E_TRUST_UNPROVEN")]);
  expect(text).toContain("undo your edit of the cluster file");
  expect({ pids: site.pids(), certificates: await certificates() }).toEqual(before);
  await expectHealthy();
});

test("a member that fails at its restart gets its certificates back, and the printed way back works", async () => {
  const before = await certificates();
  const sound = opensslLeaf(site.folder, "ca", "sound", { names, commonName: "trust-peer" });
  site.write(supplying(sound), `{ log-outputs: ${join(site.folder, "no", "such", "log")} }`);
  const { code, text } = await quorate("up", "--yes");
  expect(code, text).toBe(1);
  expect((await certificates()).filter((one) => before.includes(one))).toHaveLength(1);
  const [, command = ""] = /To go back, run `quorate (undo [^`]+)`/.exec(text) ?? [];
  await succeed(...command.split(" "));
  expect(await certificates()).toEqual(before);
  expect((await site.spec()).tls?.supplied).toBeUndefined();
  await expectHealthy();
});

test("members that serve only on old connections are diagnosed, not restarted, and mended as advised", async () => {
  site.write(supplying(byHostName));
  for (const use of ["server", "peer"]) {
    for (const path of await liveFiles(`${use}.pem`)) copyFileSync(byHostName.cert, path);
    for (const path of await liveFiles(`${use}-key.pem`)) copyFileSync(byHostName.key, path);
  }
  const pids = site.pids();
  expect((await quorate("doctor", "--json")).text).toContain("handshake-ruled-out");
  for (const words of [["restart", "m0"], ["up"]]) {
    const { code, text } = await quorate(...words, "--yes");
    expect([code, text]).toEqual([1, expect.stringContaining("run `quorate stop`, and then `quorate up`")]);
  }
  expect(site.pids()).toEqual(pids);
  await succeed("stop");
  await succeed("up");
  await expectHealthy();
});

test("another name for the peers takes the two runs that its refusal advises", async () => {
  site.write(issued);
  await succeed("up");
  site.write(`{ ca: ${pairOf(ca)}, peer-name: renamed }`);
  expect((await site.plan()).problems).toMatchObject([
    { next: expect.stringContaining("`tls.peers` to `any`, and run") },
  ]);
  site.write(`{ ca: ${pairOf(ca)}, peer-name: renamed, peers: "any" }`);
  await succeed("up");
  site.write(`{ ca: ${pairOf(ca)}, peer-name: renamed }`);
  await succeed("up");
  await expectHealthy();
});
