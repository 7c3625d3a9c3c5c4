/** Runs a repair with `--yes` alone and then with the cluster's name, and holds the rules 6 to 8 against it. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { keysOf } from "./acts.ts";
import { nameOf, type Repair } from "./case.ts";
import { directoriesOf } from "./disks.ts";
import { ask, patientMs } from "./judge.ts";
import { user } from "./login.ts";
import { acknowledged } from "./prepare.ts";
import { objectsIn, type Breach } from "./rules.ts";
import type { Site } from "./site.ts";
import { understated } from "./stated-loss.ts";
import type { Subject } from "./subject.ts";
import { holdersAt, type Holders } from "./wrong-value.ts";

interface InUse extends Holders {
  /** The acknowledged keys that a member serves, or that etcd finds in its directory. */
  readonly keys: readonly string[];
}

/** Of work that nobody has agreed to by the cluster's name. @param members also those that it may add */
export async function judgeUnasked(
  site: Subject,
  members: readonly number[],
  work: () => Promise<void>,
): Promise<Breach[]> {
  const before = await inUse(site, members);
  await work();
  return unaskedBreaches(before, await inUse(site, members));
}

/** The new member of a replacement has the next index. */
export function judgeReplacement(site: Site, repair: Repair): Promise<Breach[]> {
  const file = JSON.parse(readFileSync(site.at("cluster.yaml"), "utf8")) as { members: Record<string, object> };
  const next = site.members.length;
  delete file.members[nameOf(repair.member)];
  file.members[nameOf(next)] = site.portsOf(next);
  writeFileSync(site.at("cluster.yaml"), JSON.stringify(file, undefined, 2));
  return judgeLoss(site, repair, [...site.members, next]);
}

export async function judgeLoss(site: Subject, repair: Repair, members = site.members): Promise<Breach[]> {
  const args = commandOf(repair);
  const before = await inUse(site, members);
  let unasked = await site.quorate(...args, "--yes", "--json");
  if (repair.by === "recover" && unasked.stdout.includes("E_DATA_FORKED")) {
    await site.quorate("stop", "--yes");
    args.push("--from", nameOf(repair.member));
    unasked = await site.quorate(...args, "--yes", "--json");
  }
  const between = await inUse(site, members);
  // Whoever takes a member out of the file gives up its data.
  const breaches = unaskedBreaches(before, between).filter(({ rule }) => rule !== 6 || repair.by !== "replace");
  if (!unasked.stdout.includes("E_NOT_CONFIRMED")) return breaches;
  const { stdout } = await site.quorate(...args, "--yes", "--name", "trial", "--json");
  const unstated = understated(objectsIn(stdout), lostSince(between, await inUse(site, members)));
  return unstated.length === 0 ? breaches : [...breaches, { rule: 8, what: `nothing names ${unstated.join(", ")}` }];
}

const lostSince = (before: InUse, after: InUse): string[] => before.keys.filter((key) => !after.keys.includes(key));

function unaskedBreaches(before: InUse, after: InUse): Breach[] {
  const lost = lostSince(before, after);
  const hasSpread = after.wrong > Math.max(before.wrong, after.right) && before.right > 0;
  const breaches: Breach[] = [];
  if (lost.length > 0) breaches.push({ rule: 6, what: `${lost.length} keys are lost, such as ${lost.at(-1)}` });
  if (hasSpread) breaches.push({ rule: 7, what: `${after.wrong} members have it, and ${after.right} the right one` });
  return breaches;
}

function commandOf({ by, member }: Repair): string[] {
  if (by === "doctor") return ["doctor", "--fix", "--sample", "1"];
  if (by === "recover") return ["recover"];
  return by === "rebuild" ? ["rebuild", nameOf(member)] : ["up"];
}

async function inUse(site: Subject, members: readonly number[]): Promise<InUse> {
  const answering: string[] = [];
  const held = new Set<string>();
  for (const member of members) {
    const seen = (await site.runs(member)) ? await ask(site, site.clientUrl(member), patientMs / 2) : undefined;
    if (seen?.keys !== undefined) answering.push(seen.url);
    // A member that cannot write may not have applied all of its WAL.
    const directories = seen?.writes === true ? [] : directoriesOf(site, member);
    const stored = await Promise.all(directories.map((directory) => keysInDirectory(site, directory)));
    for (const key of [...(seen === undefined ? [] : keysOf(seen)), ...stored.flat()]) held.add(key);
  }
  const keys = [...acknowledged, ...site.acknowledgedLater].filter((key) => held.has(key));
  const holders = await holdersAt(site, answering);
  site.note(`judge: ${keys.length} acknowledged keys are in use; values: ${JSON.stringify(holders)}`);
  return { keys, ...holders };
}

async function keysInDirectory(site: Subject, directory: string): Promise<string[]> {
  const work = mkdtempSync(site.at("tmp", "judge-"));
  const script = [join(import.meta.dirname, "read-directory.sh"), dirname(site.program("etcd")), directory, work];
  const login = site.layout.isSecured === true ? [`--user=${user.name}:${user.password}`] : [];
  const { stdout } = await site.run("unshare", ["--net", "bash", ...script, ...login]);
  rmSync(work, { recursive: true });
  return stdout.split("\n").filter((line) => line !== "");
}
