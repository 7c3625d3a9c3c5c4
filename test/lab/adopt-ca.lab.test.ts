/** quorate makes the successor of the CA of the tutorial's cluster, as its first change after the adoption. */
import { once } from "node:events";
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { trust } from "./adopt-each.ts";
import { buildByTutorial, tutorialCertificates } from "./by-hand.ts";
import { nothingToDo } from "./change.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

let lab: Lab;
let operator: Operator;

const read = (name: string): Promise<string> => readFile(join(operator.folder, name), "utf8");

async function expectExit(code: number, ...args: readonly string[]): Promise<string> {
  const ended = await operator.quorate(args, { env: { COLUMNS: "80" }, timeout: 600_000 });
  expect(ended.code, said(ended)).toBe(code);
  return ended.stdout + ended.stderr;
}

/** `undo` takes this line out again, since no run has recorded it before. */
async function nameRelease(): Promise<void> {
  await writeFile(
    operator.file,
    `${await read("cluster.yaml")}release: { sources: [given], from: ${operator.etcd} }\n`,
  );
}

async function healthyFor(ca: string, name: string): Promise<number> {
  const at = (file: string): string => join(operator.folder, file);
  const login = ["--cacert", at(ca), "--cert", at(`${name}.pem`), "--key", at(`${name}-key.pem`)];
  const endpoints = `--endpoints=${lab.hosts.map(({ address }) => `https://${address}:2379`).join(",")}`;
  const { stdout, stderr } = await lab.run([join(operator.etcd, "etcdctl"), ...login, endpoints, "endpoint", "health"]);
  return `${stdout}${stderr}`.split(" is healthy").length - 1;
}

const oldFiles = (): Promise<string[]> =>
  Promise.all([
    read("ca.pem"),
    read("ca-key.pem"),
    ...lab.hosts.map((host) => host.must("sha256sum /etc/kubernetes/ssl/*")),
  ]);

beforeAll(async () => {
  lab = await createLab();
  operator = await Operator.of(lab);
  await rm(operator.file);
  const files = await tutorialCertificates(
    operator.folder,
    lab.hosts.map(({ address }) => address),
  );
  await buildByTutorial(lab, () => files, "3.5.30");
  await expectExit(0, "adopt", "10.64.3.7", "--ssh-user", "root", ...trust, "--ca-key", "ca-key.pem", "--yes");
}, 600_000);
afterAll(() => lab?.destroy());

test("a change that was killed before the first restart is undone", async () => {
  await nameRelease();
  const rotate = ["certs", "rotate-ca", "--replace-supplied", "--yes"];
  const child = operator.start(rotate);
  let printed = "";
  child.stdout?.on("data", (chunk: Buffer) => /^2 restart/m.test((printed += String(chunk))) && child.kill("SIGKILL"));
  expect(await once(child, "exit")).toEqual([null, "SIGKILL"]);
  await expectExit(0, "undo", "--yes");
  expect(await healthyFor("ca.pem", "etcd")).toBe(3);
  await nothingToDo(operator);
}, 900_000);

test("the advised command changes to a new CA, waits for a client, and leaves the old CA's files", async () => {
  await nameRelease();
  const before = await oldFiles();
  await expectExit(0, "certs", "issue", "app", "--out", "first");
  expect(await expectExit(1, "certs", "rotate-ca", "--yes")).toMatch(/certs\s+rotate-ca\s+--replace-supplied/);
  const waiting = await expectExit(3, "certs", "rotate-ca", "--replace-supplied", "--yes");
  expect(waiting).toMatch(/E_CLIENTS_REFUSED[^]*http:..127\.0\.0\.1:2379[^]*E_CA_WAITS/);
  expect(await healthyFor("ca.pem", "first/app")).toBe(3);
  await expectExit(0, "certs", "issue", "app", "--out", "second");
  await expectExit(0, "certs", "rotate-ca", "--replace-supplied", "--yes");
  expect([await healthyFor("second/ca.pem", "second/app"), await healthyFor("second/ca.pem", "etcd")]).toEqual([3, 0]);
  expect(await oldFiles()).toEqual(before);
  await nothingToDo(operator);
}, 900_000);

test("undo returns to the supplied CA", async () => {
  await expectExit(0, "undo", "--drop-old-ca", "--yes");
  expect([await healthyFor("ca.pem", "etcd"), await healthyFor("ca.pem", "second/app")]).toEqual([3, 0]);
  await nothingToDo(operator);
}, 900_000);
