/** The life of a cluster with three members: rarer backups, a drill, healing, a stop, a bundle, and a recovery. */
import { setTimeout as pause } from "node:timers/promises";
import type * as library from "../../../src/index.ts";
import type { takeBackup } from "../../../src/jobs/backup/take-backup.ts";
import type { judge } from "../../../src/jobs/drill/oracle/judge.ts";
import { MemoryNode, specOf } from "../../control-plane/node.ts";
import { quickPaces } from "../../heal/serving.ts";
import { recover } from "../../recovery/local-recovery.ts";
import { until } from "../../support/until.ts";
import { servedState, type ServedState } from "../served-state.ts";
import { users, writeIdentity } from "./one-member.ts";
import { validity, type Writer } from "./writer.ts";

export async function threeMembers(writer: Writer): Promise<void> {
  await writer.init(3, await sectionsOf(writer));
  await writer.must("up", "--yes");
  await writer.etcdctl("put", "/app/kept", "1");
  if (writer.isFrom("3ee41af")) await backUp(writer);
  if (writer.isFrom("1b0bec2")) for (const work of [drill, heal, replace]) await work(writer);
  if (writer.isFrom("f310340")) {
    await writer.must("stop", "etcd-1", "--yes");
    writer.keep("member-stopped");
    await writer.must("up", "--yes");
  }

  const content = await writer.content();
  await writer.kill("etcd-1", "etcd-2");
  if (writer.isFrom("3ee41af")) {
    await writer.print("doctor --bundle case.json --sample 0.5");
    await writer.quorate("backup", "--allow-stale", "--no-verify");
    writer.keep("without-quorum");
  }

  await writer.kill();
  for (const member of ["etcd-1", "etcd-2"]) writer.remove(`.quorate/trial/members/${member}/data`);
  await writer.killAfter("remove-others", ...recover);
  writer.keep("recovery-killed", { content });
  if (writer.release.name !== "dc419e5") return;
  await writer.killAfter("check-survivor", ...recover);
  writer.keep("recovery-fenced", { content });
}

async function sectionsOf(writer: Writer): Promise<string> {
  const tls = `tls: { ${validity} }\n`;
  if (!writer.isFrom("3ee41af")) return tls;
  writer.write("password", "correct horse battery\n");
  const encrypt = { recipients: [await writeIdentity(writer, "age.key")], identity: "age.key" };
  const backup = `backup: ${JSON.stringify({ to: ["vault"], encrypt })}\n`;
  const healing = writer.isFrom("1b0bec2") ? "heal: { mode: on, grace: 3s, pause: 0s, probation: 0s }\n" : "";
  // Without a version in the file, the chosen one is recorded.
  return `${tls}${users}${backup}${healing}etcd: { settings: { enable-v2: true } }\n`;
}

async function backUp(writer: Writer): Promise<void> {
  await writer.v2("PUT", "/network/config?value=vxlan");
  await writer.must("backup", "--no-verify");
  await writer.v2("DELETE", "/network?recursive=true");
  writer.keep("v2-deleted");

  const released = await writer.import<typeof library>("index.js");
  const job = await writer.import<{ takeBackup: typeof takeBackup }>("jobs/backup/take-backup.js", "index.js");
  const spec = await released.loadSpec(writer.at("cluster.yaml"));
  const withFiles = { ...spec, backup: { ...spec.backup!, controlPlane: true } };
  const world = await released.openWorld(withFiles);
  // The etcd is real, and the node's files are in memory.
  const node = new MemoryNode();
  const kubeadm = specOf();
  const members = spec.members.map((member) => ({ ...member, paths: kubeadm.members[0]!.paths }));
  const asKubeadm: library.Spec = { ...withFiles, service: kubeadm.service, members };
  await job
    .takeBackup(asKubeadm, { ...world, openNode: async () => node.host }, { verify: false })
    .finally(() => world.close());
  writer.write("node.json", JSON.stringify(Object.fromEntries(node.files)));
  writer.keep("control-plane-saved");
}

async function drill(writer: Writer): Promise<void> {
  const history = writer.isFrom("5bd26f2") ? ["--history", "history.json"] : [];
  // On a busy machine it may be inconclusive, which gives a report and a history too.
  await writer.quorate("drill", "transfer-leadership", "--yes", "--name", "trial", ...history);
  const { run } = (JSON.parse(await writer.must("drills", "--json")) as { drills: { run: string }[] }).drills[0]!;
  await writer.print("drills", `drills ${run}`);
  if (history.length > 0) {
    const paths = ["use-cases/drill/oracle/judge.js", "jobs/drill/oracle/judge.js"];
    const oracle = await writer.import<{ judge: typeof judge }>(...paths);
    writer.write("verdict.json", JSON.stringify(oracle.judge(JSON.parse(writer.read("history.json")))));
  }
  writer.keep("drilled", { run });
}

async function heal(writer: Writer): Promise<void> {
  writer.write("serve.yaml", quickPaces);
  const { incidents, healing } = await writer.whileServing(async (url) => {
    const untilState = (holds: (state: ServedState | undefined) => boolean) =>
      until(async () => holds(await servedState(url, writer.folder)) || (await pause(500, false)), 300_000);
    await untilState((state) => state?.members.length === 3);
    await writer.kill("etcd-1");
    writer.remove(".quorate/trial/members/etcd-1/data");
    await untilState((state) => state?.incidents?.[0]?.ended !== undefined);
    return (await servedState(url, writer.folder))!;
  });
  await writer.must("serve", "--pause", "--for", "2h");
  writer.write("incidents.json", JSON.stringify(incidents));
  writer.keep("healed", { actionsToday: healing?.actionsToday });
  await writer.must("serve", "--resume");
}

/** Spares need hosts, so the release's module writes what its healing would. */
async function replace(writer: Writer): Promise<void> {
  const { loadSpec } = await writer.import<typeof library>("index.js");
  const records = await writer.import<{ writeReplacements(records: string, list: object[]): Promise<void> }>(
    "adapters/records/healing.js",
  );
  const { stateDir, members } = await loadSpec(writer.at("cluster.yaml"));
  await records.writeReplacements(stateDir, [{ member: "dead", spare: members[2], at: new Date().toISOString() }]);
  writer.keep("replaced");
  writer.remove(".quorate/trial/replacements.json");
}
