/** The notes that a case's start script keeps beside the data. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { makeLeader, memberList } from "../harness/etcdctl.ts";
import { hostedOf, type Traits } from "./case.ts";
import type { Complaint } from "../harness/judge.ts";
import type { Site } from "./site.ts";
import { keepsId } from "./start-scripts.ts";

const idFileOf = (site: Site, member: string): string => join(site.dataOf(member), "member_id");

const notedIdOf = (site: Site, member: string): string =>
  existsSync(idFileOf(site, member)) ? readFileSync(idFileOf(site, member), "utf8").trim() : "";

/** A script writes its note in the background, once its member is listed. @returns the members that still lack it */
export async function untilNoted(site: Site, one: Traits, members: readonly string[]): Promise<string[]> {
  const lacksNote = (member: string): boolean =>
    keepsId(one)
      ? notedIdOf(site, member) === ""
      : one.script === "marker" && !existsSync(join(site.dataOf(member), ".joined"));
  const end = Date.now() + 60_000;
  while (members.some(lacksNote) && Date.now() < end) await pause(200);
  return members.filter(lacksNote);
}

/** An owner who restores by hand corrects the notes too. */
export async function correctNotes(site: Site, one: Traits): Promise<void> {
  if (!keepsId(one)) return;
  for (const { name, id } of await memberList(site, "etcd-0")) writeFileSync(idFileOf(site, name), `${id}\n`);
}

export async function judgeNotes(site: Site, one: Traits): Promise<Complaint> {
  const hosted = hostedOf(one);
  const lacking = await untilNoted(site, one, hosted);
  if (lacking.length > 0) return `the note of ${lacking.join(", ")} is missing`;
  for (const { name, id } of await memberList(site, hosted[0] ?? "")) {
    if (keepsId(one) && notedIdOf(site, name) !== id)
      return `member_id of ${name} has ${notedIdOf(site, name)}, and not ${id}`;
    // After `member update`, older versions list a learner as a voter. Only a real voter can lead.
    const leads =
      !one.script.startsWith("updates") ||
      (await makeLeader(site, name).then(
        () => true,
        () => false,
      ));
    if (!leads) return `${name} cannot become the leader`;
  }
  return undefined;
}
