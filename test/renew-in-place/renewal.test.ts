/** @module-tag slow */
import {
  appendFileSync,
  chmodSync,
  cpSync,
  mkdirSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { hostCertificateLines } from "../../src/render/host-certificates-text.ts";
import { plain } from "../../src/render/style.ts";
import { instructionsFor } from "../../src/platforms/instructions.ts";
import { decideRenewal } from "../../src/jobs/certs/on-hosts/decide.ts";
import { listingOf } from "../../src/jobs/certs/on-hosts/listing.ts";
import type { HostSurvey } from "../../src/jobs/certs/on-hosts/survey.ts";
import { openssl, opensslCa, opensslLeaf } from "../pki/openssl.ts";
import { testFolder } from "../pki/test-folder.ts";
import { dayMs, directoryWithLeaf, later, renew, surveyOf } from "./scene.ts";
import { targetOf } from "../../src/jobs/connect/discovery/target.ts";
import { findMember } from "../../src/jobs/connect/discovery/find-member.ts";
import { foreignWorld } from "../adopt/foreign-world.ts";
import { addresses, kubeadmPod } from "../adopt/layouts.ts";

const read = (...parts: readonly string[]): string => readFileSync(join(...parts), "utf8");
const show = (directory: string, ...options: readonly string[]): string =>
  openssl(directory, "x509", "-in", "etcd.pem", "-noout", ...options);
const contentIn = (directory: string): string =>
  show(directory, "-text", "-certopt", "no_serial,no_validity,no_sigdump", "-nameopt", "dump_all,dump_der");

function expectValid(directory: string, leaf = "etcd.pem", ca = "ca.pem"): void {
  const time = String(Math.round((later + 360 * dayMs) / 1_000));
  expect(openssl(directory, "verify", "-attime", time, "-CAfile", ca, "-untrusted", leaf, leaf)).toContain("OK");
}

describe("a renewal in place", () => {
  test("changes only dates and serial, and keeps the mode and the old file", async () => {
    const directory = directoryWithLeaf();
    chmodSync(join(directory, "etcd.pem"), 0o640);
    const [content, text] = [contentIn(directory), read(directory, "etcd.pem")];
    const renewed = await renew([await surveyOf(directory)]);
    expect(renewed).toMatchObject([{ uses: ["server", "peer"], lifetime: "one-year" }]);
    expectValid(directory);
    expect(contentIn(directory)).toBe(content);
    expect(statSync(join(directory, "etcd.pem")).mode & 0o777).toBe(0o640);
    expect(read(renewed[0]!.kept)).toBe(text);
    expect(await renew([await surveyOf(directory)])).toEqual([]);
  });

  test.each(["default", "pkix", "utf8only"])("keeps the bytes of a subject with the string mask %s", async (mask) => {
    const directory = directoryWithLeaf();
    writeFileSync(join(directory, "mask.cnf"), `[req]\nstring_mask=${mask}\ndistinguished_name=dn\n[dn]\n`);
    const subject = ["-utf8", "-subj", "/L=東京/O=Müller, a+OU=b/emailAddress=a@b/CN=etcd"];
    openssl(directory, "req", "-new", "-config", "mask.cnf", "-key", "etcd-key.pem", ...subject, "-out", "etcd.csr");
    openssl(directory, "x509", "-req", "-in", "etcd.csr", "-CA", "ca.pem", "-CAkey", "ca-key.pem", "-out", "etcd.pem");
    const before = show(directory, "-subject", "-nameopt", "dump_all,dump_der");
    await renew([await surveyOf(directory)]);
    expectValid(directory);
    expect(show(directory, "-subject", "-nameopt", "dump_all,dump_der")).toBe(before);
  });

  test("leaves a link, and a key and a chain in the file, and reads only the issuer's key", async () => {
    const directory = directoryWithLeaf();
    opensslLeaf(directory, "ca", "sub", { ca: true, days: "900", usages: "" });
    const { cert, key } = opensslLeaf(directory, "sub", "etcd");
    const parts = [`a comment\n${read(key)}`, read(cert), read(directory, "sub.pem").trim()];
    const [head = "", leaf, tail = ""] = parts.map((part) => part.replaceAll("\n", "\r\n"));
    const target = join(testFolder(), "all in one.pem");
    writeFileSync(target, head + leaf + tail);
    rmSync(cert);
    symlinkSync(target, cert);
    const survey = await surveyOf(directory);
    const asked: string[] = [];
    async function noting(_: string, path: string): Promise<Buffer> {
      asked.push(path);
      return readFileSync(path);
    }
    await renew([survey], { read: noting });
    expectValid(directory);
    expect(readlinkSync(cert)).toBe(target);
    expect(read(target).replace(/-----BEGIN CERTIFICATE[^]*?END CERTIFICATE-----\n/, "")).toBe(head + tail);
    expect(JSON.stringify(survey)).not.toContain(read(key).split("\n")[1]);
    expect(asked).toEqual([join(directory, "sub-key.pem")]);
  });

  test("keeps copies equal, also when a run has ended between them", async () => {
    const directories = [directoryWithLeaf(), testFolder(), testFolder()];
    for (const copy of directories.slice(1))
      cpSync(directories[0]!, copy, { recursive: true, filter: (path) => !path.endsWith("ca-key.pem") });
    for (const reached of [directories.slice(0, 2), directories])
      await renew(await Promise.all(reached.map((one) => surveyOf(one))));
    expectValid(directories[2]!);
    expect(new Set(directories.map((one) => read(one, "etcd.pem"))).size).toBe(1);
  });

  test("signs for peers with their own CA", async () => {
    const directory = directoryWithLeaf();
    opensslCa(directory, "peer-ca", ["-days", "900"]);
    opensslLeaf(directory, "peer-ca", "peer");
    renameSync(join(directory, "peer-ca-key.pem"), join(directory, "peer-ca.key"));
    await renew([await surveyOf(directory, { leaf: "peer.pem", ca: "peer-ca.pem" })]);
    expectValid(directory);
    expectValid(directory, "peer.pem", "peer-ca.pem");
  });

  test("ends with the CA, and is not repeated when that gains nothing", async () => {
    const directory = directoryWithLeaf(["-days", "100"]);
    expect(await renew([await surveyOf(directory)])).toMatchObject([{ lifetime: "until-ca" }]);
    expect(show(directory, "-enddate")).toBe(openssl(directory, "x509", "-in", "ca.pem", "-noout", "-enddate"));
    const decision = decideRenewal([await surveyOf(directory)], {}, later + 55 * dayMs);
    expect(decision).toMatchObject({ renewals: [], left: [expect.stringContaining("its CA ends")] });
  });

  test("leaves a file that has changed since the plan", async () => {
    const directory = directoryWithLeaf();
    const survey = await surveyOf(directory);
    appendFileSync(join(directory, "etcd.pem"), "an edit\n");
    const edited = read(directory, "etcd.pem");
    await expect(renew([survey])).rejects.toThrow("has changed");
    expect(read(directory, "etcd.pem")).toBe(edited);
  });

  test("names other certificates that end soon, but not those that it has kept", async () => {
    const directory = directoryWithLeaf();
    const { cert } = opensslLeaf(directory, "ca", "flanneld", { days: "50" });
    opensslLeaf(directory, "ca", "admin", { days: "900" });
    await renew([await surveyOf(directory)]);
    expect(listingOf([await surveyOf(directory)], later).others.map(({ path }) => path)).toEqual([cert]);
  });
});

describe("nothing is signed", () => {
  test("for a leaf of another CA with the same name", async () => {
    const directory = directoryWithLeaf();
    opensslCa(directory, "ca", ["-days", "900"]);
    const decision = decideRenewal([await surveyOf(directory)], { force: true }, later);
    expect(decision).toMatchObject({ renewals: [], left: [expect.stringContaining("no CA of the members")] });
  });

  test("for a revoked leaf", async () => {
    const directory = directoryWithLeaf();
    const crls = [{ path: "/crl", serials: [show(directory, "-serial").trim().slice("serial=".length)] }];
    const decision = decideRenewal([{ ...(await surveyOf(directory)), crls }], { force: true }, later);
    expect(decision).toMatchObject({ renewals: [], left: [expect.stringContaining("revoked")] });
  });

  test("while a CRL cannot be read", async () => {
    const survey = { ...(await surveyOf(directoryWithLeaf())), crls: [{ path: "/crl", serials: undefined }] };
    await expect(renew([survey])).rejects.toMatchObject({ code: "E_TLS_FILE" });
  });

  test("under an expired CA", async () => {
    const survey = await surveyOf(directoryWithLeaf(["-days", "35"]));
    await expect(renew([survey])).rejects.toMatchObject({ code: "E_CERT_EXPIRED" });
  });

  test("without the CA's key, or with another", async () => {
    const directory = directoryWithLeaf();
    rmSync(join(directory, "ca-key.pem"));
    const hosts = [await surveyOf(directory)];
    await expect(renew(hosts)).rejects.toMatchObject({ code: "E_CA_KEY_ABSENT" });
    const files = [join(directory, "etcd-key.pem")];
    await expect(renew(hosts, { files })).rejects.toMatchObject({ code: "E_KEY_MISMATCH" });
  });
});

test.each([
  ["SEC1", [], ["-traditional"]],
  ["encrypted PKCS#1", ["-newkey", "rsa:2048"], ["-traditional", "-aes256", "-passout", "pass:sesame"]],
  ["encrypted PKCS#8", [], ["-aes256", "-passout", "pass:sesame"]],
])("the CA's key may be %s", async (_, caOptions, form) => {
  const directory = directoryWithLeaf(caOptions);
  const path = join(testFolder(), "key");
  openssl(directory, "pkey", "-in", "ca-key.pem", ...form, "-out", path);
  rmSync(join(directory, "ca-key.pem"));
  await renew([await surveyOf(directory)], { files: [path], passphrase: async () => "sesame" });
  expectValid(directory);
});

test.each([
  [{}, "`quorate certs renew --ssh a --become sudo`"],
  [{ isForced: true }, "`quorate certs renew --force --ssh a --become sudo`"],
] as const)("the advised command has only flags that it takes: %o", (more, command) => {
  const quorateWords = ["--ssh", "a", "--cacert", "ca.pem", "--become", "sudo"];
  const site = { platform: "systemd", access: "connection", quorateWords, members: [] } as const;
  expect(instructionsFor([{ kind: "renew-certificates", members: ["a"], ...more }], site).next).toContain(command);
});

test("after a new CA, all members stop before their certificates are renewed", () => {
  const site = { platform: "systemd", access: "connection", quorateWords: ["--ssh", "a"], members: [] } as const;
  const { next } = instructionsFor([{ kind: "replace-ca" }], site);
  expect(next).toMatch(/systemctl stop[^]*`quorate certs renew --ssh a`[^]*systemctl start/);
});

test("the list names the renewing command only while a certificate needs it", async () => {
  const directory = directoryWithLeaf();
  async function listed(): Promise<string> {
    const found = listingOf([await surveyOf(directory)], later);
    return hostCertificateLines(found, { style: plain, width: 80 }, false, { words: ["--ssh", "a"] }).join("\n");
  }
  expect(await listed()).toMatch(/1 certificate needs renewal.*\n  quorate certs renew --ssh a$/m);
  await renew([await surveyOf(directory)]);
  expect(await listed()).not.toContain("certs renew");
});

test("the list advises kubeadm's own command on its nodes", async () => {
  const directory = directoryWithLeaf();
  const { world } = foreignWorld(kubeadmPod({ ca: "", cert: "", key: "" }));
  const [address] = addresses;
  const found = await findMember(world.host(address), targetOf(address), undefined);
  const clients = [{ use: "api-server" }] as const;
  const listing = listingOf([{ ...(await surveyOf(directory)), found, clients }], later);
  const text = hostCertificateLines(listing, { style: plain, width: 80 }, false, { words: ["--ssh", "a"] }).join("\n");
  expect(text).toContain("`kubeadm certs renew all`");
  expect(text).not.toContain("quorate certs renew");
});

test.each([
  [-1, "E_CERT_NOT_YET_VALID"],
  [400, "E_CLOCK_SKEW"],
])("nothing is signed for a host whose clock is %i days ahead", async (days, code) => {
  const { world } = foreignWorld(kubeadmPod({ ca: "", cert: "", key: "" }));
  const [address] = addresses;
  const found = await findMember(world.host(address), targetOf(address), undefined);
  const survey = await surveyOf(directoryWithLeaf());
  const withSkew = (clockSkew: number): HostSurvey[] => [
    { ...survey, found: { ...found, member: { ...found.member, clockSkew } } },
  ];
  expect(decideRenewal(withSkew(0), {}, later).renewals).toHaveLength(1);
  expect(() => decideRenewal(withSkew(days * dayMs), {}, later)).toThrow(expect.objectContaining({ code }));
});

describe("certificates that etcd has made itself", () => {
  /** A member with --auto-tls, whose certificate ends before `later`. */
  async function withAutoTls(): Promise<{ survey: HostSurvey; fixtures: string }> {
    const fixtures = join(testFolder(), "fixtures");
    mkdirSync(join(fixtures, "client"), { recursive: true });
    const { cert } = opensslCa(join(fixtures, "client"), "etcd", ["-subj", "/O=etcd", "-days", "30"]);
    const surveyed = await surveyOf(join(fixtures, "client"));
    const trusted = { client: undefined, peer: undefined };
    return { survey: { ...surveyed, leaves: [], trusted, selfMade: [{ use: "server", path: cert }] }, fixtures };
  }

  test("are listed, and left with the steps once they have expired", async () => {
    const { survey, fixtures } = await withAutoTls();
    expect(listingOf([survey], later).certificates).toMatchObject([{ uses: ["server"], state: "expired" }]);
    const { renewals, left } = decideRenewal([survey], {}, later);
    expect([renewals, left]).toEqual([[], [expect.stringContaining(`mv ${fixtures} ${fixtures}.`)]]);
  });

  test("leave nothing to do while they are valid", async () => {
    expect(decideRenewal([(await withAutoTls()).survey], {}, Date.now()).left).toEqual([]);
  });
});
