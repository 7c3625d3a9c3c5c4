/** The vault contract over a real sshd, as a user without root's rights whose rc file prints something. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test, vi } from "vitest";
import { vaultAt, vaultContract } from "../vault/contract.ts";
import { createLab, tutorialHosts } from "./lab.ts";
import { inside } from "./network.ts";

const lab = await createLab({ hosts: tutorialHosts.slice(0, 1) });
afterAll(() => lab.destroy());
const host = lab.host("etcd-host0");
await host.must("usermod -s /bin/bash ops; echo 'echo Welcome' >/home/ops/.bashrc");
writeFileSync(join(lab.folder, "ssh"), `#!/bin/sh\nexec ${inside(lab.name, ["/usr/bin/ssh"]).join(" ")} "$@"\n`, {
  mode: 0o700,
});
for (const [name, value] of Object.entries({ ...lab.env, PATH: `${lab.folder}:${process.env["PATH"]}` }))
  vi.stubEnv(name, value);

vaultContract(
  (name) => `ssh://ops@etcd-host0/home/ops/${name}`,
  async (name) => Number(await host.must(`find /home/ops/${name} -name '.*' | wc -l`)),
);

test("a folder that the user may not enter does not count as empty", async () => {
  const vault = await vaultAt("ssh://ops@etcd-host0/root/vault");
  await expect(vault.list("a/").finally(() => vault.close())).rejects.toMatchObject({ code: "E_VAULT" });
});

test("objects are private, and a vault connects again after its host was restarted", async () => {
  const vault = await vaultAt("ssh://ops@etcd-host0:22/home/ops/again");
  await vault.create("a/x", []);
  expect(await host.must("stat -c %a /home/ops/again /home/ops/again/a/x")).toBe("700\n600\n");
  await host.reboot();
  await expect.poll(() => vault.list("a/"), { timeout: 60_000 }).toHaveLength(1);
  await vault.close();
});
