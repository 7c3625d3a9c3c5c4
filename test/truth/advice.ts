/** Does what doctor prints, and rule 5 about it. */
import { existsSync } from "node:fs";
import { userWith } from "../doctor/trials/operator.ts";
import { followSteps, type User } from "../harness/advice/follow.ts";
import type { Step } from "../harness/advice/steps.ts";
import { keysOf } from "./acts.ts";
import { nameOf } from "./case.ts";
import { describeLook, keysInDatabase, look, patientMs, type Look } from "./judge.ts";
import type { Breach } from "./rules.ts";
import type { Site } from "./site.ts";

interface Diagnosis {
  readonly findings: readonly { readonly steps: readonly Step[] }[];
}

/** A repair may uncover the next fault. */
const mostRounds = 2;

/**
 * By hand, one continues from the copy that has the most keys. The operator stops at a step that needs a decision, and
 * before that nothing may be lost either.
 * @param urls the endpoints; undefined with the cluster file
 */
export async function judgeAdvice(site: Site, urls: readonly string[] | undefined, before: Look): Promise<Breach[]> {
  const best = await mostKeysOfOneCopy(site, before);
  const done: string[] = [];
  let isFinished = false;
  for (let round = 0; round < mostRounds; round += 1) {
    const [finding] = (await askDoctor(site, urls)).findings;
    if (finding === undefined) break;
    const followed = await followSteps(finding.steps, userOf(site));
    site.note(`operator: ${JSON.stringify(followed)}`);
    done.push(...followed.done);
    isFinished = followed.stuckAt === undefined;
    if (followed.done.length === 0 || !(isFinished || followed.stuckAt?.startsWith("run doctor again"))) break;
  }
  if (done.length === 0) return [];
  site.calls.push(`${done.length} steps${isFinished ? "" : ", then a person"}`);
  let after = await look(site, []);
  if ((await mostKeysOfOneCopy(site, after)) < best) after = await look(site, [], patientMs);
  site.note(`judge, after the advice: ${describeLook(after)}`);
  const kept = await mostKeysOfOneCopy(site, after);
  if (kept >= best) return [];
  return [{ rule: 5, what: `after "${done.join("; ")}", the best copy in use has ${kept} keys, and had ${best}` }];
}

/** Data that was set aside does not count: nobody was told to look there. */
async function mostKeysOfOneCopy(site: Site, now: Look): Promise<number> {
  let most = 0;
  for (const [member, seen] of now.members.entries()) {
    const database = `${site.flag(member, "data-dir")}/member/snap/db`;
    const isAsked = seen.keys !== undefined || !existsSync(database);
    most = Math.max(most, (isAsked ? keysOf(seen) : await keysInDatabase(site, database)).length);
  }
  return most;
}

async function askDoctor(site: Site, urls: readonly string[] | undefined): Promise<Diagnosis> {
  const logs = site.members.map((member) => site.of(member, "state", "etcd.log"));
  const stopped = site.members.filter((member) => site.pidOf(member) === undefined);
  const folders = stopped.flatMap((member) => ["--data-dir", site.flag(member, "data-dir") ?? ""]);
  const sources = urls === undefined ? [] : ["--endpoints", urls.join(), ...folders, "--logs", ...logs];
  const { stdout } = await site.quorate("doctor", ...sources, "--sample", "1", "--json");
  return (JSON.parse(stdout) as { diagnosis: Diagnosis }).diagnosis;
}

function userOf(site: Site): User {
  const members = site.members.map(nameOf);
  const user = userWith({
    members,
    run: ([program = "", ...args]) =>
      program === "quorate"
        ? site.quorate(...args)
        : site.run(program === "etcdctl" ? site.program(program) : program, args),
    stop: (name) => site.kill([members.indexOf(name)]),
    start: (name) => site.start([members.indexOf(name)]),
    setFlag: (name, flag, value) => site.changeFlag(members.indexOf(name), flag, value),
  });
  return {
    ...user,
    givesName: ([verb]) => verb === "recover",
    async holds(condition) {
      if (/^(it is still wanted|no backup is newer|it does not run)$/.test(condition)) return true;
      if (!/^(the others have a quorum|that is impossible|they have no quorum)$/.test(condition)) return false;
      const serves = (await look(site, [], patientMs)).members.some(({ writes }) => writes);
      return serves === (condition === "the others have a quorum");
    },
  };
}
