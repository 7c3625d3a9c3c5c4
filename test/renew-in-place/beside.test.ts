/**
 * What a renewal in place does with flanneld's certificate, with copies, and with the other leaves of the CA.
 * @module-tag slow
 */
import { copyFileSync, readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { describe, expect, test } from "vitest";
import { hostCertificateLines, restartLines } from "../../src/render/host-certificates-text.ts";
import { plain } from "../../src/render/style.ts";
import { findMember } from "../../src/jobs/connect/discovery/find-member.ts";
import { targetOf } from "../../src/jobs/connect/discovery/target.ts";
import { clientOf, type FoundClient } from "../../src/jobs/certs/on-hosts/clients.ts";
import { decideRenewal, type RenewalChoice } from "../../src/jobs/certs/on-hosts/decide.ts";
import { listingOf } from "../../src/jobs/certs/on-hosts/listing.ts";
import type { HostSurvey } from "../../src/jobs/certs/on-hosts/survey.ts";
import { foreignWorld } from "../adopt/foreign-world.ts";
import { addresses, kubeadmPod } from "../adopt/layouts.ts";
import { openssl, opensslCa, opensslLeaf } from "../pki/openssl.ts";
import { testFolder } from "../pki/test-folder.ts";
import { dayMs, directoryWithLeaf, later, renew, surveyOf } from "./scene.ts";

const layout = { style: plain, width: 80 };
const read = (...parts: readonly string[]): string => readFileSync(join(...parts), "utf8");

/** @returns the names of the files that were renewed */
async function renewIn(directories: readonly string[], choice: RenewalChoice = {}): Promise<string[]> {
  const renewed = await renew(await Promise.all(directories.map((one) => surveyOf(one))), {}, choice);
  return renewed.map(({ path }) => basename(path));
}

function expectValid(directory: string, leaf: string): void {
  const time = String(Math.round((later + 360 * dayMs) / 1_000));
  expect(openssl(directory, "verify", "-attime", time, "-CAfile", "ca.pem", leaf)).toContain("OK");
}

/** As kubespray leaves them: each host has the certificates of all members. */
function twoHosts(): [string, string] {
  const [first, second] = [directoryWithLeaf(), testFolder()];
  opensslLeaf(first, "ca", "second");
  opensslLeaf(first, "ca", "admin");
  const copies = { "ca.pem": "ca.pem", "admin.pem": "admin.pem", "second.pem": "etcd.pem", "etcd.pem": "first.pem" };
  for (const [from, to] of Object.entries(copies)) copyFileSync(join(first, from), join(second, to));
  return [first, second];
}

describe("an identical copy", () => {
  test("gets the new certificate of its original, also on another host, and no kept file does", async () => {
    const [first, second] = twoHosts();
    const old = read(first, "etcd.pem");
    expect(await renewIn([first, second])).toEqual(["etcd.pem", "etcd.pem", "second.pem", "first.pem"]);
    expect([read(first, "second.pem"), read(second, "first.pem")]).toEqual([
      read(second, "etcd.pem"),
      read(first, "etcd.pem"),
    ]);
    expectValid(second, "first.pem");
    expect(await renewIn([first, second])).toEqual([]);
    const [kept = ""] = readdirSync(first).filter((name) => name.startsWith("etcd.pem.before-quorate-"));
    expect(await renewIn([first, second], { force: true })).toHaveLength(4);
    expect(read(first, kept)).toBe(old);
  });

  test.each([{}, { force: true }])("that an earlier run has not reached follows in the next: %j", async (choice) => {
    const [first, second] = twoHosts();
    expect(await renewIn([first, second], { members: [first] })).toEqual(["etcd.pem"]);
    await renewIn([first, second], choice);
    expect([read(first, "second.pem"), read(second, "first.pem")]).toEqual([
      read(second, "etcd.pem"),
      read(first, "etcd.pem"),
    ]);
  });

  test("of a certificate that was revoked after its renewal stays as it is", async () => {
    const [first, second] = twoHosts();
    const serial = openssl(first, "x509", "-in", "etcd.pem", "-noout", "-serial").trim().slice("serial=".length);
    await renewIn([first]);
    const hosts = [{ ...(await surveyOf(first)), crls: [{ path: "/crl", serials: [serial] }] }, await surveyOf(second)];
    expect((await renew(hosts)).map(({ path }) => basename(path))).toEqual(["etcd.pem", "second.pem"]);
  });
});

describe("another leaf of the CA", () => {
  test("is listed with the way to renew it, and leaves the renewal complete", async () => {
    const hosts = await Promise.all(twoHosts().map((one) => surveyOf(one)));
    const listing = listingOf(hosts, later);
    const rows = listing.otherLeaves.map(
      ({ path, copyOf }) => `${basename(path)}${copyOf === undefined ? "" : " copy"}`,
    );
    expect(rows).toEqual(["admin.pem", "second.pem copy", "admin.pem", "first.pem copy"]);
    const lines = hostCertificateLines(listing, layout, false, { words: ["--ssh", "a"] });
    expect(lines.join(" ")).toMatch(/copies of certificates in use.*second\.pem.*--also\s+PATH.*admin\.pem/);
    expect(lines.join(" ")).not.toContain("the tool that made them");
    expect(decideRenewal(hosts, { force: true }, later).left).toEqual([]);
  });

  test("is renewed with its copies when it is named, and only once", async () => {
    const [first, second] = twoHosts();
    await renewIn([first, second]);
    const also = [join(first, "admin.pem")];
    expect(await renewIn([first, second], { also })).toEqual(["admin.pem", "admin.pem"]);
    expectValid(second, "admin.pem");
    expect(read(second, "admin.pem")).toBe(read(first, "admin.pem"));
    expect(await renewIn([first, second], { also })).toEqual([]);
  });

  test("is not signed when it is a CA, or of another one", async () => {
    const directory = directoryWithLeaf();
    opensslCa(directory, "other");
    const also = [opensslLeaf(directory, "other", "stranger").cert, join(directory, "ca.pem")];
    const { renewals, left } = decideRenewal([await surveyOf(directory)], { also, force: true }, later);
    expect(renewals).toHaveLength(1);
    expect(left).toEqual([expect.stringContaining("it is a CA"), expect.stringContaining("no CA of the members")]);
  });

  test.each([
    ["a relative path", () => "admin.pem", "absolute path"],
    ["a pattern", (directory: string) => join(directory, "*.pem"), "no certificate"],
    ["a key", (directory: string) => join(directory, "etcd-key.pem"), "no certificate"],
    ["another host", (directory: string) => `elsewhere:${join(directory, "etcd.pem")}`, "no certificate"],
    [
      "a kept file",
      (directory: string) =>
        join(
          directory,
          readdirSync(directory).find((name) => name.includes(".before-"))!,
        ),
      "has kept",
    ],
  ])("cannot be named by %s", async (_, pathIn, message) => {
    const directory = directoryWithLeaf();
    await renewIn([directory]);
    const refusal = { code: "E_USAGE", message: expect.stringContaining(message) };
    await expect(renewIn([directory], { also: [pathIn(directory)] })).rejects.toMatchObject(refusal);
  });
});

describe("flanneld", () => {
  const onHost = (path: string): string => path;

  test.each([
    [["flanneld", "-etcd-certfile=/a.pem"], {}, ["/a.pem"]],
    [["flanneld", "--etcd-certfile", "/a.pem"], { FLANNELD_ETCD_CERTFILE: "/b.pem" }, ["/a.pem"]],
    [["flanneld"], { FLANNELD_ETCD_CERTFILE: "/b.pem" }, ["/b.pem"]],
    [["flanneld", "--kube-subnet-mgr"], {}, []],
  ])("started as %j with %j has the certificates %j", (words, environment, paths) => {
    expect(clientOf("flannel", { arguments: words, environment }, onHost).map(({ cert }) => cert)).toEqual(paths);
  });

  async function withFlannel(directory: string, ...found: readonly Partial<FoundClient>[]): Promise<HostSurvey[]> {
    const survey = await surveyOf(directory);
    const cert = join(directory, "flanneld.pem");
    const clients = found.map((one): FoundClient => ({ use: "flannel", cert, ...one }));
    return [{ ...survey, clients, leaves: [...survey.leaves, { use: "flannel", path: cert }] }];
  }

  test("is renewed, and its restart is named for a day, without the units that require it", async () => {
    const directory = directoryWithLeaf();
    opensslLeaf(directory, "ca", "flanneld");
    const survey = (): Promise<HostSurvey[]> =>
      withFlannel(directory, { unit: "flannel", isRunning: true }, { unit: "flannel" });
    const advice = async (now: number): Promise<string[]> =>
      restartLines(decideRenewal(await survey(), {}, now).restarts, layout);
    const command = "  systemctl restart --job-mode=ignore-requirements flannel";
    expect(await advice(later)).toContain(command);
    await renew(await survey());
    expectValid(directory, "flanneld.pem");
    expect((await advice(later)).join(" ")).toMatch(new RegExp(`Unless you have.*${command}`));
    expect(await advice(later + 2 * dayMs)).toEqual([]);
  });

  test.each([
    ["is stopped", { unit: "flanneld" }, []],
    ["was started in a session of sshd", { unit: "ssh", isRunning: true }, [undefined]],
  ])("gets no command when it %s", async (_, client, commands) => {
    const directory = directoryWithLeaf();
    opensslLeaf(directory, "ca", "flanneld");
    const { restarts } = decideRenewal(await withFlannel(directory, client), {}, later);
    expect(restarts.map(({ command }) => command)).toEqual(commands);
  });
});

describe("a static pod of kubeadm", () => {
  async function node(): Promise<HostSurvey> {
    const { world } = foreignWorld(kubeadmPod({ ca: "", cert: "", key: "" }));
    const found = await findMember(world.host(addresses[0]), targetOf(addresses[0]), undefined);
    return { ...(await surveyOf(directoryWithLeaf())), found };
  }

  test("is renewed on a host that has only etcd", async () => {
    expect(await renew([await node()])).toHaveLength(1);
  });

  test("is left to kubeadm beside an API server, also while that has no manifest", async () => {
    const host = await node();
    const path = "/etc/kubernetes/pki/apiserver.crt";
    const withFile = { ...host, files: [...host.files, { ...host.files[0]!, path, real: path }] };
    for (const stacked of [{ ...host, clients: [{ use: "api-server" as const }] }, withFile])
      await expect(renew([stacked])).rejects.toMatchObject({ code: "E_KUBEADM" });
  });

  test("that is down is awaited only if kubelet will start it", async () => {
    const { found, ...host } = await node();
    const { member, observed } = found!;
    const stopped = { ...observed, service: { ...observed.service, state: "stopped" as const } };
    const down = { ...host, found: { member: { ...member, process: undefined }, observed: stopped } };
    const decide = (awaitsKubelet: boolean): object => decideRenewal([{ ...down, awaitsKubelet }], {}, later);
    expect(decide(true)).toMatchObject({ awaited: [{ name: host.name }], left: [] });
    expect(decide(false)).toMatchObject({ awaited: [], left: [expect.stringContaining("stays stopped")] });
  });
});

test("a flanneld in a container is remarked on, and leaves nothing unknown", async () => {
  const clients = clientOf(
    "flannel",
    { arguments: ["flanneld", "--etcd-certfile=/in/pod.pem"], environment: {} },
    undefined,
  );
  const listing = listingOf([{ ...(await surveyOf(directoryWithLeaf())), clients }], later);
  expect([listing.unknown, listing.remarks]).toEqual([[], [expect.stringContaining("--also PATH")]]);
});
