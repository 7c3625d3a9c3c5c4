/** Units lose their hosts in ways that no single trait of the generator describes. The generator's judge decides. */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFailed, onTestFinished, test } from "vitest";
import type { DoctorAnswer } from "../repairs/advice.ts";
import { buildCluster } from "../repairs/build-cluster.ts";
import { labOfFile } from "../repairs/fixed-cases.ts";
import { plainTraits, withTraits } from "../repairs/generate.ts";
import { harmData } from "../repairs/harm-data.ts";
import { judgeRepair } from "../repairs/judge.ts";
import { untilNoted } from "../repairs/notes.ts";
import { lastBootstrapOf } from "../repairs/settings.ts";
import { scriptPath } from "../repairs/start-scripts.ts";
import { writeBeforeBackup } from "../repairs/writes.ts";
import { insist, memberList, untilServing } from "../harness/etcdctl.ts";
import { said } from "../support/ended.ts";

const lab = labOfFile("units");
const limitMs = 300_000;

async function sceneOf(traits: string) {
  const one = withTraits({ id: "plain", ...plainTraits }, `version=3.5.30,${traits}`);
  const site = await lab().open(one);
  onTestFinished(() => site.remove());
  await buildCluster(site, one);
  const keys = await writeBeforeBackup(site, one);
  await untilServing(site);
  let lastOutput = "";
  onTestFailed(() => console.error(lastOutput));

  async function quorate(...args: string[]) {
    const ended = await site.shell.quorate([...args, ...site.shell.target()], {}, limitMs);
    lastOutput = said(ended);
    return ended;
  }

  async function advisedCommands() {
    const { diagnosis } = JSON.parse((await quorate("doctor", "--sample", "0.5", "--json")).stdout) as DoctorAnswer;
    const commands = diagnosis.findings[0]?.steps.flatMap((step) => step.commands) ?? [];
    return commands.map((argv) => argv.join(" ").replaceAll(/ --ssh \S+/g, ""));
  }

  async function expectRepairedBy(...args: string[]) {
    const files = await site.ownersFiles();
    const ended = await quorate(...args, "--yes", "--name", "etcd");
    expect(ended.code, said(ended)).toBe(0);
    expect(await judgeRepair(site, one, { keys: [keys], files }), said(ended)).toBeUndefined();
  }

  const replaceHosts = (members: readonly string[]) => site.replaceHosts(members, (name) => lastBootstrapOf(one, name));
  return { one, site, quorate, advisedCommands, expectRepairedBy, replaceHosts };
}

test("after all addresses have changed under TLS, recover writes the member list anew", async () => {
  const scene = await sceneOf("security=mutual,bootstrap=existing");
  const { site } = scene;
  const disks = site.members.map((member) => ({ member, old: join(site.dataOf(member), "member") }));
  await site.loseHosts(site.members);
  await scene.replaceHosts(site.members);
  await site.whileDown(site.members, () => {
    for (const { member, old } of disks) {
      execFileSync("cp", ["-a", old, site.dataOf(member)]);
      // A successor runs the other Debian, on which the user etcd has another ID.
      execFileSync("chown", ["-R", `--reference=${site.dataOf(member)}`, site.dataOf(member)]);
    }
  });
  // Peers that fail to connect for some seconds are no fault yet.
  await expect.poll(scene.advisedCommands, { timeout: 60_000 }).toContain("quorate recover");
  await scene.expectRepairedBy("recover");
});

test("when one host is gone and the others are emptied, the restore leaves the gone member out", async () => {
  const scene = await sceneOf("bootstrap=existing,fault=gone,victims=last");
  expect((await scene.quorate("backup")).code).toBe(0);
  await scene.site.loseHosts(["etcd-2"]);
  await harmData(scene.site, scene.one, "emptied", ["etcd-0", "etcd-1"]);
  expect(await scene.advisedCommands()).toContain("quorate restore --gone etcd-2");
  await scene.expectRepairedBy("restore", "--gone", "etcd-2");
});

test("recover --gone joins the successor when an earlier run has got only as far as the removal", async () => {
  const scene = await sceneOf("fault=replaced,victims=last");
  const { site } = scene;
  await site.loseHosts(["etcd-2"]);
  await scene.replaceHosts(["etcd-2"]);
  const gone = (await memberList(site, "etcd-0")).find(({ name }) => name === "etcd-2");
  await insist(site, "etcd-0", ["member", "remove", gone!.id]);
  await scene.expectRepairedBy("recover", "--gone", "etcd-2");
});

test("the undo of a restore returns the notes of a start script", async () => {
  const scene = await sceneOf("script=member-id");
  const { site, one } = scene;
  await untilNoted(site, one, site.members);
  const notes = () => site.members.map((member) => readFileSync(join(site.dataOf(member), "member_id"), "utf8"));
  const before = notes();
  // The restored members cannot start, since each script accepts only the old ID.
  for (const [index, member] of site.members.entries()) {
    const script = site.dataOf(member).replace(site.layout.dataDirectory, scriptPath);
    const demand = `cksum <"$data/member_id" | grep -qx "$(echo ${before[index]!.trim()} | cksum)"`;
    writeFileSync(
      script,
      readFileSync(script, "utf8").replace("\nexec ", () => `\n${demand}\nexec `),
    );
  }
  expect((await scene.quorate("backup")).code).toBe(0);
  const failed = await scene.quorate("restore", "--yes");
  expect(failed.code, said(failed)).toBe(1);
  expect(notes(), said(failed)).not.toEqual(before);
  await scene.expectRepairedBy("restore", "--undo");
  expect(notes()).toEqual(before);
});
