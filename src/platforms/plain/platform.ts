/** etcd that is run by something unknown. Its way is that of every platform, as far as that has none of its own. */
import { command, etcdctl, namesText, quorate, withBlank } from "../../base/errors/advice.ts";
import type { Spoken } from "../../base/errors/instructions.ts";
import type { ByHand, Command, Remedy, RemedyOf } from "../../base/errors/remedy.ts";
import { size } from "../../base/files/size-text.ts";
import type { Platform } from "../platform.ts";
import { hasTwoVoters, memberAt, type Site } from "../site.ts";
import { known, line, membersText, say } from "../words.ts";
import { addAddress, renewCa, renewCertificates } from "./certificates.ts";
import { liftCpuLimit } from "./cpu-limit.ts";
import { copyData, restore, setDataAside } from "./data.ts";
import { editFiles } from "./edit-files.ts";
import { addMember, recover, promoteMember, removeForGood, replaceMember, setPeerUrls } from "./members.ts";
import { ownData } from "./owner.ts";
import { addVolumeByBackup } from "./volume.ts";

export const plain: Platform = { id: "plain", name: "plain etcd", recognizes: () => true, translate: () => undefined };

export function plainWay(remedy: Exclude<Remedy, Spoken>, site: Site): readonly Remedy[] {
  switch (remedy.kind) {
    case "start":
    case "stop":
      return [say`${remedy.kind} ${membersText(remedy.members)}`];
    case "restart":
      return [remedy.members.length === 1 ? say`restart ${namesText(remedy.members)}` : oneAtATime(remedy.members)];
    case "set-flags":
      return [{ kind: "change-settings", members: remedy.members, change: `set ${flagsText(remedy.flags)}` }];
    case "remove-flags": {
      const flags = remedy.flags.map((flag) => `--${flag}`);
      return [{ kind: "change-settings", members: remedy.members, change: `remove ${namesText(flags)}` }];
    }
    case "change-settings":
      return [say`in the settings of ${membersText(remedy.members)}, ${remedy.change}`];
    case "edit-files":
      return editFiles(remedy);
    case "remove-variables":
      return [say`remove ${namesText(remedy.variables)} from the environment of ${remedy.member}`];
    case "set-version":
      return [say`install etcd ${remedy.version ?? "in the cluster's version"} for ${remedy.member}`];
    case "raise-memory": {
      const limit = remedy.limitBytes === undefined ? "" : ` than its limit of ${size(remedy.limitBytes)}`;
      return [say`give ${remedy.member} more memory${limit}`];
    }
    case "raise-cpu":
      return [liftCpuLimit(remedy, site)];
    case "free-space":
      return [freeSpace(remedy)];
    case "replace-disk": {
      const directory = remedy.holds === "wal" ? "WAL" : "data directory";
      return [
        say`copy the ${directory} of ${remedy.member} to another disk while it is stopped, and start it on the copy`,
      ];
    }
    case "replace-host":
      return [say`remove ${remedy.member} from the cluster, and add a member on another host`];
    case "read-log":
      return [say`read the log of ${remedy.member}`];
    case "set-data-aside":
      return setDataAside(memberAt(site, remedy.member), site);
    case "copy-data":
      return copyData(memberAt(site, remedy.member), site);
    case "add-volume":
      return addVolumeByBackup(remedy.members, site);
    case "own-data":
      return ownData(remedy, site);
    case "add-member":
      return addMember(remedy, site);
    case "remove-member":
      return [removeForGood(memberAt(site, remedy.member), site)];
    case "promote-member":
      return [promoteMember(memberAt(site, remedy.member))];
    case "replace-member":
      return replaceMember(remedy, site);
    case "set-peer-urls":
      return [setPeerUrls(remedy, site)];
    case "recover":
      return recover(remedy.survivor, site);
    case "restore":
      return restore(remedy.snapshot, site);
    case "recover-space":
    case "disarm-alarms":
    case "compact":
    case "defragment": {
      const args = verbFor(remedy, site);
      return [say`run ${args === undefined ? etcdctl("alarm", "disarm") : onCluster(site, ...args)}`];
    }
    case "renew-certificates":
      return renewCertificates(remedy, site);
    case "add-certificate-address":
      return addAddress(remedy, site);
    case "by-platform":
      if (remedy.change !== undefined) return [{ kind: "change-settings", members: [], change: remedy.change }];
      return remedy.usual ?? [say`see to the ${remedy.topic} with the tool that has set the cluster up`];
    case "replace-ca":
      return renewCa(site);
  }
}

/** Without a free inode no file can be created, however many bytes `df -h` shows. */
function freeSpace({ members, bytes, path }: RemedyOf<"free-space">): ByHand {
  // A relative path is the process's.
  const df = path?.startsWith("/") === true ? line("df", "-h", known(path, "DATA_DIR")) : command("df", "-h");
  const disk = `the ${members.length === 1 ? "disk" : "disks"} of ${namesText(members)}`;
  return say`free at least ${size(bytes)} on ${disk} (see ${df}, and -i for inodes), without deleting etcd's files`;
}

/** The verb of quorate for a remedy that needs only endpoints. */
function verbFor(remedy: Remedy, site: Site): string[] | undefined {
  if (remedy.kind === "recover-space") return ["recover-space", ...(hasTwoVoters(site) ? ["--accept-downtime"] : [])];
  if (remedy.kind === "compact") return ["compact", "--keep", String(remedy.keep)];
  if (remedy.kind === "defragment") return ["defrag", ...(remedy.acceptsDowntime ? ["--accept-downtime"] : [])];
  return undefined;
}

/** Such a remedy where the operator has only files, and --preset finds the endpoint and the login on a host. */
export function byPreset(remedy: Remedy, site: Site, preset: string): Remedy[] | undefined {
  const args = site.access === "files" ? verbFor(remedy, site) : undefined;
  return args && [say`on a member's host, as root, run ${command("quorate", ...args, "--preset", preset)}`];
}

const flagsText = (flags: Readonly<Record<string, string>>): string =>
  namesText(Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`));

const oneAtATime = (members: readonly string[]): ByHand =>
  members.length === 0 ? say`restart one member at a time` : say`restart ${namesText(members)}, one at a time`;

/** A log or a directory names no endpoint at which quorate can reach the cluster. */
const onCluster = ({ access }: Site, ...args: readonly string[]): Command =>
  access === "files" ? withBlank(command("quorate", ...args, "--endpoints", "URL")) : quorate(...args);
