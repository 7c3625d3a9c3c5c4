/** One life of a team on its site, from the first start to the last operation or the first unfounded refusal. */
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { Complaint, type Verdict } from "../../cases/kind.ts";
import type { Transcript } from "../../cases/transcript.ts";
import { application } from "../lives/clients.ts";
import { edited } from "../lives/cluster-file.ts";
import { seats } from "../lives/life.ts";
import { keepEvidence } from "../lives/run-life.ts";
import { Site } from "../lives/site.ts";
import { Writer } from "../lives/writer.ts";
import { auditLog } from "./audit.ts";
import { backupJob, issueJob, planJob, upJob } from "./jobs.ts";
import { actsOf, describeLife, describeTurn, type TeamLife } from "./life.ts";
import { reader } from "./logins.ts";
import { Team } from "./team.ts";
import { Performance } from "./turn.ts";
import { Work } from "./work.ts";

export function siteOf(life: TeamLife, build: string): Promise<Site> {
  const spares = life.turns.flatMap(actsOf).filter(({ operation }) => operation.kind === "replace").length;
  return Site.withSpares(spares, { ...life, data: "root-disk" }, build);
}

async function hasFlag(site: Site, command: string, flag: string): Promise<boolean> {
  return (await text(site.startQuorate([...command.split(" "), "--help"], "operator").stdout!)).includes(`${flag} `);
}

/** The first day: the laptop builds the cluster, takes a backup, and hands the runner and the backup host a secret. */
async function begin(team: Team, work: Work, { hasCrl }: TeamLife): Promise<void> {
  const { site, machines } = team;
  await Promise.all(seats.map(() => site.bootNext()));
  const backups = [join(site.lab.folder, "backups")];
  site.write(edited(site.file, { "backup.to": backups, "tls.revocation": hasCrl ? true : undefined }));
  if (team.logins.areUsed) team.logins.name(reader);
  for (const job of [upJob(), issueJob(team, application), backupJob()]) await work.perform(machines.laptop, job);
  if (team.logins.areUsed) team.logins.takePassword(reader);
  await work.admit(machines.ci);
  await work.admit(machines.backup);
}

/** Everybody who is still in the team finds nothing to do, and can read who has got access. */
async function end(team: Team, work: Work): Promise<void> {
  const present = team.joined.filter(({ isRevoked }) => !isRevoked);
  for (const machine of present) await work.perform(machine, planJob());
  if (team.hasPeople) await Promise.all(present.map((machine) => auditLog(team, machine)));
}

export async function runLife(site: Site, life: TeamLife, transcript: Transcript): Promise<Verdict> {
  transcript.note(describeLife(life));
  const hasPeople = await hasFlag(site, "state export", "--for");
  const team = new Team(site, transcript, life, hasPeople, await hasFlag(site, "up", "--file-time"));
  const work = new Work(team);
  const performance = new Performance(team, work);
  let writer: Writer | undefined;
  let isError = false;
  try {
    await begin(team, work, life);
    writer = new Writer(site, () => team.clients.application, team.ledger, transcript);
    for (const [index, turn] of life.turns.entries()) {
      team.part = `operation ${index + 1}, ${describeTurn(turn)}`;
      transcript.note(`===== ${team.part}`);
      for (const { fault } of life.turns.slice(index))
        if (fault?.kind === "older-disk") await team.faults.keepDisk(fault.seat);
      writer.formerMembers = site.file.members;
      await performance.perform(turn);
    }
    team.part = "at the end";
    transcript.note(`===== ${team.part}`);
    await end(team, work);
  } catch (error) {
    const { message, stack = message } = error as Error;
    isError = !(error instanceof Complaint);
    team.find([isError ? stack : message]);
  } finally {
    await Promise.all([writer?.stop(), team.logins.endWatches()]);
  }
  const outcome = isError ? "error" : team.findings.size > 0 ? "failed" : "passed";
  transcript.note(`${outcome}\nfile: ${JSON.stringify(site.file)}`);
  if (outcome === "passed") return { outcome, acts: team.acts };
  await keepEvidence(site, transcript);
  const complaint = [...team.findings].map(([finding, part]) => `${part}: ${finding}`).join("\n    ");
  return { outcome, complaint, acts: team.acts };
}
