/** How a member gets sound data again: from the others, or else from what is left of its own. */
import { adviceWord, withFlags } from "../../../../base/errors/advice.js";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.js";
import { ledMembers, othersOf } from "./others.js";
import { salvageStep } from "./salvage.js";

export interface Replacing {
  /** The member's, where only the line with which it ended has it. */
  readonly id?: string | undefined;
  /** The alarm CORRUPT is armed. `quorate rebuild` disarms it by itself. */
  readonly isAlarmed?: boolean;
}

export function replaceData(evidence: ClusterEvidence, member: MemberEvidence, replacing: Replacing = {}): string {
  const others = othersOf(evidence, member);
  if (evidence.access.kind === "cluster-file") {
    const rebuild = `run \`quorate rebuild ${adviceWord(member.name)}\`, which copies the data of the others`;
    if (others === "unknown") return `${rebuild}; if they have no quorum, run \`quorate recover\``;
    if (others === "none") return "run `quorate recover`, which shows what can be saved before it changes anything";
    return others === "quorum" ? rebuild : "run `quorate recover`";
  }
  if (others === "none") return salvageStep(member);
  const disarm = replacing.isAlarmed === true ? " disarm the alarm," : "";
  const byHand = `remove ${member.name} from the cluster,${disarm} move its data aside, and add it again`;
  if (others === "quorum") return rejoinStep(evidence, member, replacing) ?? byHand;
  const first = others === "unknown" ? "if the others have a quorum," : "bring a quorum of the others back, then";
  return `${first} ${byHand}. Only if they are lost: ${salvageStep(member)}`;
}

function rejoinStep(
  evidence: ClusterEvidence,
  member: MemberEvidence,
  { id, isAlarmed }: Replacing,
): string | undefined {
  const { listed = [] } = evidence;
  const entry = listed.find((one) => one.id === (id ?? member.id)) ?? listed.find(({ name }) => name === member.name);
  const flags = flagsForOthers(evidence, member);
  if (entry === undefined || flags === undefined) return undefined;
  const remove = withFlags(`\`etcdctl member remove ${adviceWord(entry.id)}\``, flags);
  const disarm = isAlarmed === true ? ` and ${withFlags("`etcdctl alarm disarm`", flags)}` : "";
  return `run ${remove}${disarm}; ${joinStep(entry.name || member.name, entry.peerUrls.join(","), flags)}`;
}

export function joinStep(name: string, peerUrls: string, flags: string): string {
  const add = `\`etcdctl member add ${adviceWord(name)} --learner --peer-urls ${adviceWord(peerUrls)}\``;
  return `stop it, and move its data aside; run ${withFlags(add, flags)}; start it with the settings that this prints, and promote it`;
}

/** etcdctl may choose any of its endpoints, so it gets only one of another member. */
export function flagsForOthers(evidence: ClusterEvidence, member: MemberEvidence): string | undefined {
  const flags = evidence.access.etcdctlFlags;
  const urls = ledMembers(evidence, member).flatMap(({ api }) => api?.url ?? []);
  const url = urls.find((one) => flags?.includes(one)) ?? urls[0];
  if (url === undefined) return undefined;
  return flags?.replace(/ --endpoints (?:'[^']*'|\S+)/, () => ` --endpoints ${adviceWord(url)}`);
}
