/** The recipes that take the members from the real Terraform and the real Ansible. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { loadSpec } from "../../src/index.ts";
import { must } from "../lab/execute.ts";
import { needProgram } from "../support/programs.ts";
import { blockOf, scriptOf } from "./page.ts";
import { needTerraform } from "./terraform.ts";

needProgram("jq");
needProgram("ansible-inventory");
const env = { PATH: `${needTerraform()}:${process.env["PATH"]}`, CHECKPOINT_DISABLE: "1", LC_ALL: "C.UTF-8" };

function folderWith(name: string, text: string): string {
  const folder = mkdtempSync(join(tmpdir(), "quorate-recipe-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  writeFileSync(join(folder, name), text);
  return folder;
}

async function membersAfter(heading: string, cwd: string): Promise<string[]> {
  await must(scriptOf(heading), { cwd, env });
  return (await loadSpec(join(cwd, "cluster.yaml"))).members.map(({ name, address }) => `${name} ${address}`);
}

test("Terraform's output becomes the members", async () => {
  const cwd = folderWith("main.tf", blockOf("From Terraform", "hcl"));
  await must(["terraform", "apply", "-auto-approve"], { cwd, env });
  const members = await membersAfter("From Terraform", cwd);
  expect(members).toEqual(["etcd-host0 10.64.3.7", "etcd-host1 10.64.3.8", "etcd-host2 10.66.3.86"]);
});

test("an inventory's group etcd becomes the members, with or without ansible_host", async () => {
  const inventory = "[etcd]\na ansible_host=10.64.3.7\nb ansible_host=10.64.3.8\nc.example\n[web]\nw\n";
  const members = await membersAfter("From an Ansible inventory", folderWith("inventory.ini", inventory));
  expect(members).toEqual(["a 10.64.3.7", "b 10.64.3.8", "c.example c.example"]);
});
