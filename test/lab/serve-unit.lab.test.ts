/** `quorate serve --install` under a real systemd. One host of the lab is the operator's machine, one has a member. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { project } from "./folders.ts";
import { createLab, tutorialHosts } from "./lab.ts";
import { installQuorate } from "./operator-machine.ts";
import { said } from "../support/ended.ts";

const lab = await createLab({ hosts: tutorialHosts.slice(0, 2) });
afterAll(() => lab.destroy());
const [machine, member] = [lab.host("etcd-host0"), lab.host("etcd-host1")];
const quorate = await installQuorate(machine);

const release = (name: string): string =>
  `release: { sources: [given], from: /opt/quorate/3.5.30 }\nbackup: { every: 1h, to: [/var/tmp/vault-${name}] }\n`;
const eventually = (read: () => Promise<string>) => expect.poll(read, { timeout: 180_000, interval: 1_000 });
const output = (command: string) => eventually(async () => said(await machine.exec(command)));

/** Calls the page from outside the machine, and verifies its certificate. */
async function call(home: string, path: string, body?: object): Promise<string> {
  const state = join(machine.root, home, ".quorate/_serve");
  const token = (await readFile(join(state, "tokens/operator"), "utf8")).trim();
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  const init = JSON.stringify({ headers, ...(body && { method: "POST", body: JSON.stringify(body) }) });
  const script = `fetch("https://${machine.address}:9379/${path}", ${init}).then((got) => got.text()).then(console.log)`;
  const env = { NODE_EXTRA_CA_CERTS: join(state, "0.0.0.0-9379/ca.pem") };
  const { stdout, stderr } = await lab.run([process.execPath, "-e", script], { env });
  return `${stdout}${stderr}`;
}

async function install(home: string, cluster: string): Promise<void> {
  expect(await machine.must(`cd ${home}; ${quorate} serve --install --listen 0.0.0.0:9379`)).toMatch(/page +https:/);
  expect(await machine.must("systemd-analyze verify /etc/systemd/system/quorate-serve.service 2>&1")).toBe("");
  console.log((await machine.must("systemd-analyze security --threshold=20 quorate-serve")).trim().split("\n").at(-1));
  await output("journalctl -u quorate-serve").toMatch(new RegExp(`${cluster}: run .* ended: `));
  expect(await machine.must(`cd ${home}; ${quorate} backups --json`)).toContain("provenAt");
}

test("the unit backs up over SSH as the owner of the records, with the agent of the guide, and comes back", async () => {
  const guide = await readFile(join(project, "docs/serve.md"), "utf8");
  const agent = /```ini\n([^`]*)/.exec(guide)![1]!.replace("User=ann", "User=ops");
  await writeFile(join(machine.root, "etc/systemd/system/quorate-agent.service"), agent);
  const file = `name: lab\nallow-single: true\nmembers: { only: ${member.address} }\nssh: { user: root }\n${release("lab")}`;
  await writeFile(join(machine.root, "home/ops/cluster.yaml"), file);
  const socket = "SSH_AUTH_SOCK=/run/quorate-agent/socket";
  const asUser = (script: string) => machine.must(`cd /home/ops; runuser -u ops -- env ${socket} sh -ec '${script}'`);
  await machine.must("systemctl enable --now quorate-agent; mkdir -p /home/ops/.ssh; chown -R ops: /home/ops");
  const key = await asUser(`ssh-keygen -q -t ed25519 -N sesame -f .ssh/id_ed25519; cat .ssh/id_ed25519.pub
    ssh-keyscan -T 60 ${member.address} > .ssh/known_hosts; printf "#!/bin/sh\\necho sesame" > ask; chmod +x ask
    SSH_ASKPASS=./ask SSH_ASKPASS_REQUIRE=force ssh-add`);
  await member.must(`mkdir -p /root/.ssh; echo '${key}' >> /root/.ssh/authorized_keys`);
  await asUser(`${quorate} up --yes; mkdir .quorate/_serve; echo ${socket} > .quorate/_serve/service.env`);
  await expect(asUser(`${quorate} serve --install`)).rejects.toThrow("with sudo");
  await install("/home/ops", "lab");
  await machine.reboot();
  await eventually(() => call("/home/ops", "metrics")).toContain('cluster="lab"');
  await machine.must(`cd /home/ops; ${quorate} serve --install --remove`);
  expect(await machine.must("find /home/ops -user root; find /etc/systemd -name 'quorate-serve*'")).toBe("");
});

test("local members that the unit has restarted outlive it, also as root; below /var/tmp they are refused", async () => {
  const home = "/root/own";
  // On a real machine, the unit's own /proc has the same boot ID as that of the machine.
  await machine.must(`umount /proc/sys/kernel/random/boot_id; mkdir ${home}`);
  const file = `name: own\nhosts: local\nmembers: { a: {}, b: {}, c: {} }\n${release("own")}`;
  await writeFile(join(machine.root, home, "cluster.yaml"), file);
  const temporary = await machine.exec(`cp -r ${home} /var/tmp; cd /var/tmp/own; ${quorate} serve --install`);
  expect(said(temporary)).toContain("would lose their directories");
  await machine.must(`cd ${home}; ${quorate} up --yes`);
  await install(home, "own");
  expect(JSON.parse(await call(home, "api/clusters/own/apply/plan", {}))).toMatchObject({
    plan: { stages: [], refused: false },
  });
  await writeFile(join(machine.root, home, "cluster.yaml"), `${file}etcd: { settings: { snapshot-count: 20000 } }\n`);
  const { digest } = JSON.parse(await call(home, "api/clusters/own/apply/plan", {})) as { digest: string };
  expect(await call(home, "api/clusters/own/apply", { digest, name: "own" })).toContain('"run"');
  await eventually(() => call(home, "api/clusters/own/runs")).toMatch(/"outcome":"done"[^}]*quorate up \(serve/);
  await machine.must(`cd ${home}; ${quorate} serve --install --remove`);
  expect(await machine.must(`cd ${home}; ${quorate} plan`)).toContain("Nothing to do");
});
