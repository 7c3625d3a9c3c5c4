/** Remedies in the words of a platform, with the names and flags of a site. Pure. */
import { inWords, type Way } from "../base/errors/instructions.ts";
import type { Command, Instructions, Remedy } from "../base/errors/remedy.ts";
import { platformAt } from "./every-platform.ts";
import { byVerbs } from "./own/platform.ts";
import { inConfigFile } from "./plain/config-file.ts";
import { plainWay } from "./plain/platform.ts";
import { keeps, type Platform } from "./platform.ts";
import { certificateFlags } from "./signs.ts";
import { memberAt, type Site, type SiteMember } from "./site.ts";
import { line, say } from "./words.ts";
import { advisedCommand } from "../base/errors/advised-command.ts";
import { volumeBefore } from "./plain/volume.ts";

export const instructionsFor = (
  remedies: readonly Remedy[],
  site: Site,
  platform: Platform = platformAt(site),
): Instructions => inWords(remedies, wayAt(site, platform));

export const wayAt = (site: Site, platform: Platform = platformAt(site)): Way => ({
  translate: (remedy) => {
    if (remedy.kind === "by-platform" && remedy.usual !== undefined && !keeps(platform, remedy.topic))
      return remedy.usual;
    const byRepair = site.canRepair === true ? byRepairVerb(remedy, site) : undefined;
    if (byRepair !== undefined) return byRepair;
    const first = volumeBefore(remedy, site);
    // Once the data is on volumes, quorate's own repairs work.
    if (first.length > 0) return [...first, ...(byRepairVerb(remedy, site) ?? platform.translate(remedy, site) ?? [])];
    const own = platform.translate(remedy, site);
    // Such a platform writes etcd's configuration file anew at each start.
    const inFile = platform.repairsItself === true ? undefined : inConfigFile(remedy, site);
    if (own === undefined) return inFile ?? plainWay(remedy, site);
    return remedy.kind === "start" && remedy.isAwaited === true ? [...own, say`wait until it serves`] : own;
  },
  complete: (command) => completed(command, site, platform),
  applies: ({ access }) => access === undefined || (access === "with-file") === (site.access === "cluster-file"),
});

/** Without a cluster file there is no `up`, and `recover` adds a member that was removed. */
function byRepairVerb(remedy: Remedy, site: Site): readonly Remedy[] | undefined {
  if (remedy.kind === "add-member") return byVerbs({ kind: "recover" }, site);
  const hasVerb = ["replace-member", "promote-member", "recover", "restore"].includes(remedy.kind);
  return hasVerb ? byVerbs(remedy, site) : undefined;
}

/** Root may have no login for kubectl and helm, unless the run has reached pods with it. */
function withSudo(command: Command, { sudo, members }: Site): Command {
  const { argv, flags } = command;
  const isOwnLogin =
    ["kubectl", "helm"].includes(argv[0] ?? "") && !members.some(({ origin }) => origin?.isFromRuntime);
  const isWanted = sudo === "had" || (sudo === "needs" && flags === undefined);
  return isWanted && !isOwnLogin ? { ...command, argv: ["sudo", ...argv] } : command;
}

function completed(command: Command, site: Site, platform: Platform): Command {
  const { argv, flags } = command;
  if (flags === "none") return command;
  if (flags === undefined) return withSudo(command, site);
  if (flags === "etcdctl") return withSudo(etcdctlAt(command, site, platform), site);
  const present = { words: site.quorateWords, keyWords: site.vaultWords, sudo: site.sudo };
  const reading = flags === "vaults" ? { readsBackups: true } : {};
  return { ...command, argv: advisedCommand(present, argv.slice(1), reading) };
}

/** Without an endpoint, etcdctl would ask whatever listens on this machine. */
function etcdctlAt(command: Command, site: Site, platform: Platform): Command {
  const { etcdctlWords: words = [] } = site;
  if (words.includes("--endpoints"))
    return { ...command, argv: [...command.argv, ...atOneMember(command, words, site)] };
  const whose = command.via === undefined ? "OTHER_MEMBER_URL" : "SURVIVOR_URL";
  const blank = { blank: command.avoids === undefined ? "URL" : whose };
  const endpoint = command.endpoint ?? advertisedUrl(command, site) ?? blank;
  const login = words.length > 0 ? words : certificateFlags(site);
  return {
    ...command,
    ...(platform.etcdctl?.(command, site) ?? line(...command.argv, "--endpoints", endpoint, ...login)),
  };
}

/** One on loopback would lead to whatever runs where the command is typed. */
function advertisedUrl({ avoids, via }: Command, { members }: Site): string | undefined {
  const mayServe = ({ name, isListed, isSilent, hasEnded }: SiteMember): boolean =>
    name !== avoids && isListed !== false && isSilent !== true && hasEnded !== true;
  const asked = members.filter((member) => (via === undefined ? mayServe(member) : member.name === via));
  const urls = asked.flatMap(({ settings }) => settings?.["advertise-client-urls"]?.split(",") ?? []);
  return urls.find((url) => /^https?:\/\/(?!127\.|localhost:|0\.0\.0\.0:)[\w.-]+:\d+$/.test(url));
}

function atOneMember({ avoids, via, endpoint }: Command, words: readonly string[], site: Site): readonly string[] {
  const at = words.indexOf("--endpoints") + 1;
  if (endpoint !== undefined) return words.with(at, endpoint);
  const ofOthers = site.members.flatMap(({ name, servingUrl }) => (name === avoids ? [] : (servingUrl ?? [])));
  const urls = via === undefined ? ofOthers : [memberAt(site, via).clientUrl ?? []].flat();
  // An advertised URL may not be reachable from here.
  const url = urls.find((one) => words[at]?.split(",").includes(one)) ?? urls[0];
  return url === undefined || (avoids ?? via) === undefined ? words : words.with(at, url);
}
