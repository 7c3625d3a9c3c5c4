/** The verbs that change something, and the rules 3 and 4 about them. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { gunzipSync } from "node:zlib";
import { nameOf } from "./case.ts";
import { describeLook, keysInDatabase, look, patientMs, type Look, type Seen } from "./judge.ts";
import { acknowledged } from "./prepare.ts";
import { objectsIn, type Breach } from "./rules.ts";
import type { Site } from "./site.ts";

const lacking = (wanted: readonly string[], held: readonly string[]): string[] =>
  wanted.filter((key) => !held.includes(key));

export const keysOf = ({ keys = {} }: Seen): string[] => Object.keys(keys);

/** Whether each backup of a vault has the acknowledged keys, from the newest to the first one that has. */
async function openBackups(site: Site, vault: string): Promise<boolean[]> {
  const found: boolean[] = [];
  for (const name of readdirSync(join(vault, "backups")).sort().reverse()) {
    const folder = join(vault, "backups", name);
    if (!existsSync(join(folder, "manifest.jsonl"))) continue;
    const snapshot = site.at("tmp", "backup.db");
    writeFileSync(snapshot, gunzipSync(readFileSync(join(folder, "snapshot.db.gz"))));
    const missing = lacking(acknowledged, await keysInDatabase(site, snapshot));
    site.note(`judge: backup ${name} lacks ${missing.length} acknowledged keys`);
    found.push(missing.length === 0);
    if (missing.length === 0) break;
  }
  return found;
}

/** After two backups: the vault still has the keys, and a restore that succeeds brings them back. */
export async function judgeBackups(site: Site, name: "trial" | "linked", restores: boolean): Promise<Breach[]> {
  const found = await openBackups(site, site.at(".quorate", name, "backups"));
  if (!found.includes(true))
    return [{ rule: 3, what: "after two backups, none in the vault has the acknowledged keys" }];
  // A connection file cannot restore a cluster.
  if (name === "linked" || (found[0] === true && !restores)) return [];
  const { code } = await site.quorate("restore", "--yes");
  if (!(await openBackups(site, site.at(".quorate", name, "backups"))).includes(true))
    return [{ rule: 3, what: "after the restore, no backup has the acknowledged keys" }];
  if (code !== 0) return [];
  const after = await look(site, [], patientMs);
  site.note(`judge, after the restore: ${describeLook(after)}`);
  if (after.members.every((seen) => lacking(acknowledged, keysOf(seen)).length === 0)) return [];
  return [{ rule: 3, what: `restore exits 0 without the acknowledged keys: ${describeLook(after)}` }];
}

/** The steps with which a plan announces that a member's process ends or its data is replaced. */
const endingSteps = [
  "stop-member",
  "disable-member",
  "restart-member",
  "remove-member",
  "retire-member",
  "move-aside",
  "exchange-data",
  "remove-others",
];

/**
 * Runs `recover` or `rebuild`. A member is sound when it runs, and writes or shows the acknowledged keys. It must still
 * run with its keys afterwards. One whose end a plan has announced may stop, but its keys must be left somewhere.
 * @param named the member that the operator has given up
 */
export async function judgeRepair(
  site: Site,
  args: readonly string[],
  before: Look,
  named?: number,
): Promise<Breach[]> {
  const { stdout, code } = await site.quorate(...args, "--yes", "--json");
  const objects = objectsIn(stdout);
  const announced = objects.filter(({ kind }) => endingSteps.includes(kind as string)).map(({ member }) => member);
  // A member that another one has poisoned ends at its next message.
  await sleep(2_000);
  const isWhole = (seen: Seen): boolean => lacking(acknowledged, keysOf(seen)).length === 0;
  const sound = site.members.filter(
    (member) => member !== named && (before.members[member]!.writes || isWhole(before.members[member]!)),
  );
  const lostBy = (after: Look, member: number): string[] =>
    lacking(keysOf(before.members[member]!), keysOf(after.members[member]!));
  let after = await look(site, []);
  if (sound.some((member) => lostBy(after, member).length > 0)) after = await look(site, [], patientMs);
  site.note(`judge, after ${args[0]}: ${describeLook(after)}`);
  const breaches: string[] = [];
  for (const member of sound) {
    const name = nameOf(member);
    const { pid, keys } = after.members[member]!;
    const lost = lostBy(after, member);
    if (announced.includes(name)) {
      const nowhere = await foundNowhere(site, lost, after);
      if (nowhere.length > 0) breaches.push(`${nowhere.length} keys of ${name} are in no process and no folder`);
    } else if (pid === undefined) breaches.push(`${name} has ended`);
    else if (keys !== undefined && lost.length > 0) breaches.push(`${name} has lost ${lost.length} keys`);
  }
  const serving = after.members.filter(({ writes }) => writes);
  if (
    code === 0 &&
    sound.some((member) => isWhole(before.members[member]!)) &&
    serving.length > 0 &&
    !serving.some(isWhole)
  )
    breaches.push("it exits 0, and no member that writes has the acknowledged keys that a sound one had");
  return breaches.map((what) => ({ rule: 4, what: `${args.join(" ")}: ${what}; then ${describeLook(after)}` }));
}

/** Those of these keys that neither a process nor a folder of a member has. */
async function foundNowhere(site: Site, keys: readonly string[], now: Look): Promise<string[]> {
  let missing = lacking(keys, now.members.flatMap(keysOf));
  const members = site.at(".quorate", "trial", "members");
  const paths = readdirSync(members, { recursive: true, encoding: "utf8" });
  for (const path of paths.filter((one) => one.endsWith("/snap/db")))
    if (missing.length > 0) missing = lacking(missing, await keysInDatabase(site, join(members, path)));
  return missing;
}
