/** Steps on a member's data directory. None of them deletes anything. */
import { command, withBlank } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import type { Site, SiteMember } from "../site.ts";
import { everyOf, joinedWord, known, say, type Word } from "../words.ts";
import { initialCluster } from "./members.ts";

/** Such as "20260301-120000", so that a second repair does not meet the name of the first. */
export const stampOf = ({ at }: Site): string =>
  at === undefined ? "old" : new Date(at).toISOString().slice(0, 19).replaceAll(/[-:]/g, "").replace("T", "-");

/** A relative path is the process's, and one that begins with a dash would be read as a flag. */
export const absoluteDataDir = ({ dataDir }: SiteMember): string | undefined =>
  dataDir?.startsWith("/") === true ? dataDir.replace(/(?<=.)\/+$/, "") : undefined;

/** The data directory itself may be a mount point, so its content is moved. */
export function setDataAside(member: SiteMember, site: Site): Remedy[] {
  const directory = absoluteDataDir(member);
  if (directory === undefined) return [say`move the data directory of ${member.name} aside`];
  const move = (path: string): Remedy =>
    say`on the host of ${member.name}, run ${command("mv", path, `${path}.${stampOf(site)}`)}`;
  const log = member.settings?.["wal-dir"];
  const isLogApart = log?.startsWith("/") === true && !log.startsWith(`${directory}/member/`);
  return [move(`${directory}/member`), ...(isLogApart ? [move(log)] : [])];
}

export function copyData(member: SiteMember, site: Site): Remedy[] {
  const directory = absoluteDataDir(member);
  if (directory === undefined) return [say`copy the data directory of ${member.name}`];
  const copy = command("cp", "-a", directory, `${directory}.${stampOf(site)}`);
  return [say`on the host of ${member.name}, run ${copy}`];
}

/** Each directory of a member's data as its container sees it, and the name under which it is kept. */
export function dataPathsInside({ settings }: SiteMember, site: Site): Word[][] {
  const inside = settings ?? site.members.find((member) => member.settings !== undefined)?.settings;
  const directory = absoluteDataDir({ name: "", dataDir: settings?.["data-dir"] });
  const log = inside?.["wal-dir"];
  const isLogApart = log?.startsWith("/") === true && !log.startsWith(`${directory}/member/`);
  const paths = [
    joinedWord(known(directory, "DATA_DIR"), "/member"),
    ...(isLogApart ? [known(settings?.["wal-dir"], "WAL_DIR")] : []),
  ];
  return paths.map((path) => [path, joinedWord(path, `.${stampOf(site)}`)]);
}

export const doubledMebibytes = (bytes: number): number => Math.ceil((2 * bytes) / 2 ** 20);

/** For a platform whose members keep their data directories. */
export function restoreInPlace(snapshot: string | undefined, site: Site): Remedy[] {
  return [
    makeDirectories(snapshot, site),
    { kind: "stop", members: [] },
    ...everyOf(site, []).map(({ name }): Remedy => ({ kind: "set-data-aside", member: name })),
    say`copy what ${targetOf(snapshot)} has for each member into its data directory, and give it the old data's owner`,
    { kind: "start", members: [] },
  ];
}

const targetOf = (snapshot: string | undefined): string => (snapshot === undefined ? "restored" : `${snapshot}.new`);

export const restore = (snapshot: string | undefined, site: Site): Remedy[] => [
  makeDirectories(snapshot, site),
  say`stop every member, and start each on its directory in ${targetOf(snapshot)}`,
];

/** @param snapshot a data directory, whose database has no hash; by default the operator has a backup */
function makeDirectories(snapshot: string | undefined, site: Site): Remedy {
  const listed = site.members.filter(({ isListed }) => isListed === true);
  const cluster = initialCluster(listed);
  const source = snapshot === undefined ? ["--snapshot", "FILE"] : ["--snapshot", snapshot, "--skip-hash-check"];
  const args = [...source, "--to-dir", targetOf(snapshot), "--initial-cluster", cluster ?? "NAME=PEER_URL,..."];
  const whole = command("quorate", "restore", ...args);
  return say`run ${snapshot === undefined || cluster === undefined ? withBlank(whole) : whole}`;
}
