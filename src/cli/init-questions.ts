/** What `init` asks when no flag, file or variable names the members. The rules of the file judge each answer at once. */
import { QuorateError, QuorateErrors } from "../base/errors/errors.ts";
import { fitted } from "../render/wrap.ts";
import { init, type InitRequest } from "../jobs/init/init.ts";
import { withQuestions, type Ask } from "./ask.ts";
import type { Session } from "./session.ts";

interface Dialogue {
  readonly session: Session;
  readonly ask: Ask;
}

/** @returns what is wrong with the answer; undefined when it fits */
type Check = (answer: string) => Promise<string | undefined> | string | undefined;

/** @throws like `init` for a mistake in the flags, before the first question */
export async function askForCluster(session: Session, flags: InitRequest): Promise<InitRequest> {
  await tryUnfinished(session, flags);
  return withQuestions(session, async (ask) => {
    const dialogue = { session, ask };
    const checkName: Check = (name) => faultOf(session, { ...flags, name });
    const name = flags.name ?? (await choose(dialogue, "Name of the cluster", "etcd", checkName));
    const checkHosts: Check = (hosts) =>
      hosts === "local" || hosts === "ssh" ? faultOf(session, { ...flags, hosts }) : "expected: local or ssh";
    const where = "Members on this machine (local) or on Linux hosts (ssh)";
    const hosts = flags.hosts ?? (await choose(dialogue, where, "local", checkHosts));
    if (hosts === "local") return askCount(dialogue, { ...flags, name, hosts });
    return askLogin(dialogue, await askMembers(dialogue, { ...flags, name, hosts: "ssh" }));
  });
}

async function askCount(dialogue: Dialogue, known: InitRequest): Promise<InitRequest> {
  const check: Check = (answer) => (/^[1-7]$/.test(answer) ? undefined : "expected: 1 to 7");
  for (;;) {
    const count = Number(await choose(dialogue, "Number of members", String(known.count ?? 3), check));
    const accepted = await acceptCount(dialogue, { ...known, count }, count);
    if (accepted !== undefined) return accepted;
  }
}

async function askMembers(dialogue: Dialogue, known: InitRequest): Promise<InitRequest> {
  const { session } = dialogue;
  session.warn("One address per line, or NAME=ADDRESS; an empty line ends the list.");
  const members: string[] = [];
  const check: Check = (entry) => {
    if (entry !== "") return faultOf(session, { ...known, members: [...members, entry] });
    return members.length === 0 ? "a cluster needs a member" : undefined;
  };
  for (;;) {
    const entry = await choose(dialogue, `Member ${members.length + 1}`, "", check);
    if (entry !== "") {
      members.push(entry);
      continue;
    }
    const accepted = await acceptCount(dialogue, { ...known, members }, members.length);
    if (accepted !== undefined) return accepted;
  }
}

async function askLogin(dialogue: Dialogue, known: InitRequest): Promise<InitRequest> {
  if (known.ssh?.user !== undefined) return known;
  const withUser = (user: string): InitRequest => (user === "" ? known : { ...known, ssh: { ...known.ssh, user } });
  const question = "Login name on the hosts (empty: as ssh decides)";
  return withUser(await choose(dialogue, question, "", (user) => faultOf(dialogue.session, withUser(user))));
}

/** Asks in place of --allow-single and --allow-even. @returns undefined when the operator wants another number */
async function acceptCount(dialogue: Dialogue, request: InitRequest, count: number): Promise<InitRequest | undefined> {
  const [problem] = await problemsOf(tryRequest(dialogue.session, request));
  if (problem === undefined) return request;
  warn(dialogue.session, `! ${problem.message}`);
  if (!/^\s*y(es)?\s*$/i.test(await dialogue.ask(`Go on with ${count}? [y/N] `))) return undefined;
  return count === 1 ? { ...request, allowSingle: true } : { ...request, allowEven: true };
}

/** Asks again until the answer fits. @param usual stands for an empty answer */
async function choose({ session, ask }: Dialogue, question: string, usual: string, check: Check): Promise<string> {
  for (;;) {
    const answer = (await ask(usual === "" ? `${question}: ` : `${question} [${usual}]: `)).trim() || usual;
    const fault = await check(answer);
    if (fault === undefined) return answer;
    warn(session, `"${answer}" is not possible here; ${fault}`);
  }
}

const warn = (session: Session, text: string): void => session.warn(...fitted([text], session.layout.width));

async function faultOf(session: Session, request: InitRequest): Promise<string | undefined> {
  const [problem] = await problemsOf(tryUnfinished(session, request));
  if (problem === undefined) return undefined;
  const { expected } = problem.details;
  return expected === undefined ? problem.message : `${problem.message}; expected: ${expected}`;
}

/** This address is reserved for documentation, and stands for the hosts that are not named yet. */
const anyHost = "192.0.2.1";

function tryUnfinished(session: Session, request: InitRequest): Promise<unknown> {
  const members = request.members ?? (request.hosts === "local" ? undefined : [anyHost]);
  return tryRequest(session, { ...request, members, allowSingle: true, allowEven: true });
}

const tryRequest = ({ file, terminal: { cwd, env } }: Session, request: InitRequest): Promise<unknown> =>
  init(request, { file, cwd, env });

async function problemsOf(attempt: Promise<unknown>): Promise<readonly QuorateError[]> {
  try {
    await attempt;
    return [];
  } catch (error) {
    if (error instanceof QuorateErrors) return error.problems;
    if (error instanceof QuorateError) return [error];
    throw error;
  }
}
