/** What reaches the hosts with their certificates. */
import { readFile, rm, writeFile } from "node:fs/promises";
import { expect, onTestFinished, test } from "vitest";
import { buildByTutorial, tutorialCertificates } from "./by-hand.ts";
import { createLab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

async function labWith(options: Parameters<typeof Operator.of>[1]) {
  const lab = await createLab();
  onTestFinished(() => lab.destroy());
  const operator = await Operator.of(lab, options);
  async function run(...args: string[]) {
    const ended = await operator.quorate(args);
    expect([0, 2], said(ended)).toContain(ended.code);
    return said(ended).replace(/\s+/g, " ");
  }
  return { lab, operator, run };
}

test("a restore keeps the names of adopted peer certificates, also of members that no longer run", async () => {
  const { lab, operator, run } = await labWith({});
  await rm(operator.file);
  const files = await tutorialCertificates(operator.folder, [...lab.hosts.map(({ address }) => address), "192.0.2.7"]);
  await buildByTutorial(lab, files, "3.5.30");
  const login = ["--cacert", files.ca, "--ca-key", files.caKey];
  await run("adopt", "10.64.3.7", "--ssh-user", "root", "--name", "lab", ...login, "--yes");
  const adopted = await readFile(operator.file, "utf8");
  expect(adopted).toContain("192.0.2.7");
  const release = `release: { sources: [given], from: ${operator.etcd} }\n`;
  await writeFile(operator.file, adopted.replaceAll("192.0.2.7", "192.0.2.8") + release);
  await run("backup", "--no-verify");
  // An earlier release has kept no names.
  await rm(`${operator.folder}/.quorate/lab/pki/peer-names.json`);
  await lab.hosts[0]!.must("systemctl stop etcd");

  await run("restore", "latest", "--yes");
  for (const host of lab.hosts) {
    const names = await host.must("openssl x509 -noout -ext subjectAltName -in /etc/*/*/lab/live/peer.pem");
    expect(names).toMatch(/192\.0\.2\.8.*192\.0\.2\.7/);
  }
});
