/** One life on its site, from the first start to the last operation or the first complaint. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Complaint, type Verdict } from "../../cases/kind.ts";
import type { Transcript } from "../../cases/transcript.ts";
import { application, Clients } from "./clients.ts";
import { Commands, type Scene } from "./commands.ts";
import { Judge } from "./judge.ts";
import { Ledger } from "./ledger.ts";
import { describeLife, describeTurn, seats, type Life } from "./life.ts";
import { Performance } from "./operations.ts";
import { Operator } from "./operator.ts";
import { Hosts } from "./sickness.ts";
import type { Site } from "./site.ts";
import { Writer } from "./writer.ts";

/** Leaves a cluster with a writer and a backup, and a colleague who has the records. */
async function begin(scene: Scene, commands: Commands, operator: Operator): Promise<Writer> {
  const { site, clients, ledger, transcript } = scene;
  await Promise.all(seats.map(() => site.bootNext()));
  site.write(site.file);
  await commands.mustRun(["up"]);
  await operator.issue(application);
  commands.writer = new Writer(site, () => clients.application, ledger, transcript);
  await commands.mustRun(["backup"]);
  site.shareRecords();
  return commands.writer;
}

export async function keepEvidence(site: Site, { directory }: Transcript): Promise<void> {
  const script = "df -m; systemctl cat etcd; ls -l /var/lib /mnt/*; journalctl --unit=etcd --lines=150 --no-hostname";
  for (const host of site.usedHosts.filter(({ isUp }) => isUp))
    writeFileSync(join(directory, `${host.address}.txt`), await host.exec(script).then(({ stdout }) => stdout, String));
}

export async function runLife(site: Site, life: Life, transcript: Transcript): Promise<Verdict> {
  transcript.note(describeLife(life));
  const [clients, ledger] = [new Clients(site.lab.folder), new Ledger()];
  const [hosts, judge] = [new Hosts(site, transcript), new Judge(site, clients, ledger, transcript)];
  const scene = { site, hosts, clients, ledger, judge, transcript };
  const commands = new Commands(scene, life.toleratedFailures ?? 3);
  const operator = new Operator(scene, commands);
  let part = "at the start";
  try {
    const writer = await begin(scene, commands, operator);
    for (const [index, turn] of life.turns.entries()) {
      part = `operation ${index + 1}, ${describeTurn(turn)}`;
      transcript.note(`===== ${part}`);
      writer.formerMembers = site.file.members;
      await new Performance(scene, commands, operator, turn, index + 1).perform();
      await hosts.endOperation();
    }
    transcript.note("passed");
    return { outcome: "passed", acts: commands.acts };
  } catch (error) {
    const { message, stack = message } = error as Error;
    const outcome = error instanceof Complaint ? "failed" : "error";
    transcript.note(`${outcome}: ${outcome === "failed" ? message : stack}\nfile: ${JSON.stringify(site.file)}`);
    await site.thawDisks();
    await keepEvidence(site, transcript);
    return { outcome, complaint: `${part}: ${message}`, acts: commands.acts };
  } finally {
    await commands.writer?.stop();
  }
}
