/** Spoils one member's files, follows doctor's advice for two rounds at most, and lets etcdctl judge. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { followSteps, type User } from "../../harness/advice/follow.ts";
import type { Verdict } from "../../cases/kind.ts";
import { Operator } from "../operator.ts";
import type { Transcript } from "../../cases/transcript.ts";
import type { Cluster, Clusters } from "./cluster.ts";
import { afterStep } from "./edits.ts";
import { spoiltFiles, type MistakeCase } from "./generate.ts";

const mostAttempts = 25;
const mostRounds = 2;

/** The label of a case that has needed no second round. */
export const afterOneRound = "whole after round 1";

export async function runCase(clusters: Clusters, one: MistakeCase, transcript: Transcript): Promise<Verdict> {
  const [acts, labels]: [string[], string[]] = [[], []];
  try {
    // The operator of one host sits on that of the first member.
    const member = one.setUp.seenFrom === "host" ? "etcd-0" : one.member;
    const cluster = await harmed(clusters, { ...one, member }, acts, transcript);
    const complaint = await mend(cluster, member, labels, transcript);
    writeFileSync(join(transcript.directory, `${member}.log`), await cluster.site.logOf(member).catch(String));
    return { outcome: complaint === undefined ? "passed" : "failed", complaint, acts, labels };
  } catch (error) {
    transcript.note((error as Error).stack ?? String(error));
    return { outcome: "error", complaint: String(error).split("\n")[0] ?? "", acts };
  }
}

/** Real etcd decides which mistakes count: those after which the member does not serve its keys. */
async function harmed(clusters: Clusters, one: MistakeCase, acts: string[], transcript: Transcript): Promise<Cluster> {
  const { member } = one;
  const cluster = await clusters.soundFor(one.setUp, member);
  for (let attempt = 0; attempt < mostAttempts; attempt += 1) {
    const spoilt = spoiltFiles(one, cluster.soundFiles(member), attempt);
    if (spoilt === undefined) break;
    if (isDeepStrictEqual(spoilt.files, cluster.soundFiles(member))) continue;
    cluster.write(member, spoilt.files);
    await cluster.restart(member);
    // A member that joins on new files may exit once, and get the keys of the others at its next start.
    const mayJoin = cluster.setUp.members > 1 && /wal-dir|data-dir|WAL_DIR|DATA_DIR/.test(spoilt.what);
    if (await cluster.becomesWhole(member, mayJoin ? 20_000 : 8_000, !mayJoin)) {
      transcript.note(`no harm: ${spoilt.what}`);
      continue;
    }
    transcript.note(`${spoilt.what}\n${Object.values(spoilt.files).join("\n")}`);
    acts.push(spoilt.what);
    return cluster;
  }
  throw new Error("no mistake of this kind does harm");
}

async function mend(
  cluster: Cluster,
  member: string,
  labels: string[],
  transcript: Transcript,
): Promise<string | undefined> {
  const { site, setUp } = cluster;
  const operator = new Operator(site.shell, setUp, transcript);
  const states = [cluster.filesOf(member)];
  for (let round = 1; round <= mostRounds; round += 1) {
    const { answer, ended } = await operator.examine(site.shell.target());
    const [finding] = answer?.diagnosis.findings ?? [];
    if (finding === undefined) return `doctor advises nothing: ${answer?.diagnosis.summary ?? ended.stderr.trim()}`;
    const { done, stuckAt } = await followSteps(finding.steps, editor(cluster, member));
    for (const text of done) transcript.note(`step: ${text}`);
    if (stuckAt !== undefined) return `the step is no exact edit: ${stuckAt}`;
    if (await cluster.becomesWhole(member, 20_000)) {
      labels.push(`whole after round ${round}`);
      return undefined;
    }
    const files = cluster.filesOf(member);
    if (states.slice(0, -1).some((earlier) => isDeepStrictEqual(earlier, files))) return "the advice goes in a circle";
    states.push(files);
  }
  return `the member does not serve its keys after ${mostRounds} rounds`;
}

/** Its data is sound, so a repair of quorate's is no answer, and neither is a step that needs a guess. */
function editor(cluster: Cluster, member: string): User {
  const ended = (code: number) => ({ code, stdout: "", stderr: "" });
  return {
    holds: (condition) => condition === "that change was not meant",
    quorate: async () => ended(1),
    async shell(_host, command) {
      if (!/^systemctl (daemon-reload|start|restart)( |$)/.test(command)) return ended(1);
      // A start fails while a second mistake is left, which the next round finds.
      await cluster.hostOf(member).exec(`timeout 30 ${command}`);
      return ended(0);
    },
    byHand(text) {
      const edited = afterStep(cluster.filesOf(member), text);
      if (edited !== undefined) cluster.write(member, edited);
      return edited !== undefined || text === "run doctor again";
    },
  };
}
