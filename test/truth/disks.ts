/** A member's data on a disk of its own, whose mount may be missing later. */
import { existsSync } from "node:fs";
import type { Subject } from "./subject.ts";

export async function moveToDisk(site: Subject, member: number): Promise<void> {
  const data = site.dataDirOf(member);
  const disk = site.diskOf(member);
  await site.kill([member]);
  await site.onHost(
    member,
    `mv ${data} ${disk} && mkdir -m 700 ${data} && chown --reference ${disk} ${data} && mount --bind ${disk} ${data}`,
  );
  site.disks.set(member, "mounted");
  await site.start([member]);
}

export async function unmount(site: Subject, member: number): Promise<void> {
  await site.onHost(member, `umount ${site.dataDirOf(member)}`);
  site.disks.set(member, "missing");
}

/** Where a member's writes can be read. A disk that is not mounted counts until other data has taken its place. */
export function directoriesOf(site: Subject, member: number): string[] {
  if (!site.hasPower(member)) return [];
  const isAwaited = site.disks.get(member) === "missing" && !existsSync(site.dataOf(member, "member", "wal"));
  return [isAwaited ? site.fromHere(member, site.diskOf(member)) : site.dataOf(member)];
}
