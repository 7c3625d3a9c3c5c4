/** What reaches the hosts with their certificates, and what of it is recorded there. */
import { appendFile, readFile, rm, writeFile } from "node:fs/promises";
import { expect, onTestFinished, test } from "vitest";
import { buildByTutorial, tutorialCertificates } from "./by-hand.js";
import { createLab } from "./lab.js";
import { Operator, said } from "./operator.js";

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

test("a plan warns where sudo records its input, and with keys made on the hosts none is recorded", async () => {
  const { lab, operator, run } = await labWith({ user: "ops" });
  const settings = ["Defaults log_input", "Defaults log_input\nDefaults:ops !log_input", "Defaults log_output,use_pty"];
  for (const [index, host] of lab.hosts.entries())
    await host.must(`echo 'Defaults !compress_io\n${settings[index]}' > /etc/sudoers.d/log`);
  expect(await run("plan")).toMatch(/E_SUDO_LOGS_INPUT.*sudo records its input on etcd-host0, so .*tls.keys: host/);

  await appendFile(operator.file, "tls: { keys: host }\n");
  expect(await run("up", "--yes")).not.toContain("E_SUDO_LOGS_INPUT");
  const logsWith = async (text: string) => (await lab.hosts[0]!.exec(`grep -rlF -e '${text}' /var/log/sudo-io`)).stdout;
  const lineOf = async (name: string) => (await lab.hosts[0]!.must(`sed -n 3p /etc/*/*/lab/live/${name}`)).trim();
  expect(await logsWith(await lineOf("peer.pem"))).toContain("stdin");
  expect(await logsWith(await lineOf("peer-key.pem"))).toBe("");
});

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
