/** One case on real members: the edit, `up` beside a writer, and the judgement before and after a restart of all. */
import { mkdirSync } from "node:fs";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { baseFile } from "./bases.ts";
import type { EditCase } from "./cases.ts";
import { claimOf, type Claim } from "./claim.ts";
import { changed, type File } from "./edit.ts";
import { checkEffects, checkPeers, checkReads, stateOf } from "./judge.ts";
import { numberOf, type EditSite } from "./site.ts";
import { startWriter } from "./writer.ts";

export interface Verdict {
  readonly end: Claim["end"];
  readonly said: readonly string[];
  /** A case passes when there is none. */
  readonly complaints: readonly string[];
}

/** A restart or an election may cost a write with each file, and the next restart may follow at once. */
const toleratedFailures = 4;

const fileBefore = ({ base, version }: EditCase): File =>
  baseFile(base, version, { hosts: "local", release: { sources: ["given"], from: etcdFolder(version) } });

/** Leaves the cluster of the file before the edit, with its members stopped. */
export async function prepare(site: EditSite, one: EditCase): Promise<void> {
  mkdirSync(site.at("tmp"));
  site.write(fileBefore(one));
  await site.must(process.execPath, [site.main, "up", "--yes"]);
  await site.kill(site.members);
}

/** The manual asks for that before a change of addresses. The case has a network of its own. */
async function addAddresses(site: EditSite, { members }: File): Promise<void> {
  const addresses = members.flatMap(({ address, client, peer }) => [
    client.address ?? address,
    peer.address ?? address,
  ]);
  for (const address of new Set(addresses)) await site.must("ip", ["address", "replace", `${address}/8`, "dev", "lo"]);
}

function checkClaim({ end, edits }: EditCase, claim: Claim, exitCode: number | null): string[] {
  if (claim.end === "failed") return [`up is neither refused, paused nor done, and exits with ${exitCode}`];
  if (end !== "any" && end !== claim.end) return [`it must be ${end}`];
  const isIgnored = !claim.hasSteps && claim.said.length === 0 && edits.some(({ quiet }) => quiet === undefined);
  return isIgnored ? ["the edit gives no step, no refusal and no notice"] : [];
}

async function checkCluster(site: EditSite, file: File, { end }: Claim, keys: readonly string[]): Promise<string[]> {
  const complaints = await checkReads(site, file, keys);
  if (complaints.length > 0) return complaints;
  if (end === "done") complaints.push(...checkEffects(site, file));
  if (end === "done" || end === "refused") {
    site.write(file);
    const { code } = await site.quorate("plan");
    if (code !== 0) complaints.push(`a plan for the ${end === "done" ? "new" : "old"} file exits with ${code}`);
  }
  await site.kill(file.members.map(numberOf));
  site.start(file.members.map(numberOf));
  site.note("all members were restarted");
  const unread = await checkReads(site, file, keys);
  const later = unread.length > 0 ? unread : await checkPeers(site, file);
  return [...complaints, ...later.map((complaint) => `after a restart of all, ${complaint}`)];
}

export async function tryEdit(site: EditSite, one: EditCase): Promise<Verdict> {
  const before = fileBefore(one);
  const after = changed(before, ...one.edits.map(({ changes }) => changes));
  site.note(`${one.id}\nbefore: ${JSON.stringify(before)}\nafter: ${JSON.stringify(after)}`);
  site.start(site.members);
  const unready = await checkReads(site, before, []);
  if (unready.length > 0) throw new Error(`before the edit, ${unready.join(", ")}`);
  const members = [...before.members, ...after.members];
  const state = stateOf(site, members);

  await addAddresses(site, after);
  site.write(after);
  const writer = startWriter(site, [before, after]);
  const ended = await site.quorate("up", "--yes", "--json");
  await writer.stop();
  const [{ acknowledged }, mostFailuresInARow] = [writer, writer.takeFailures()];
  site.note(`acknowledged writes: ${acknowledged.length}`);

  const claim = claimOf(ended);
  const complaints = checkClaim(one, claim, ended.code);
  if (mostFailuresInARow > toleratedFailures) complaints.push(`${mostFailuresInARow} writes in a row failed`);
  const changes = [...new Set(stateOf(site, members))].filter((line) => !state.includes(line));
  if (claim.end === "refused" && changes.length > 0) complaints.push(`the refusal changed ${changes.join(", ")}`);
  const inForce = claim.end === "done" || claim.end === "paused" ? after : before;
  complaints.push(...(await checkCluster(site, inForce, claim, acknowledged)));
  site.note(`${claim.end}; complaints: ${complaints.join("; ") || "none"}`);
  return { end: claim.end, said: claim.said, complaints };
}
