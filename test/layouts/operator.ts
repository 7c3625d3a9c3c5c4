/** An operator who makes exactly the printed edits, and runs exactly the advised commands. */
import { lstatSync, rmSync } from "node:fs";
import { join } from "node:path";
import { Complaint } from "../cases/kind.ts";
import { argumentsIn, commandOf } from "../harness/advice/commands.ts";
import { withYes } from "../harness/advice/consent.ts";
import type { Transcript } from "../cases/transcript.ts";
import { clientProblems, problemsOf, runQuorate, standstillSeconds } from "./answer.ts";
import type { Answer, Problem } from "./answer.ts";
import { editOf, fromFirstForms, WrongEdit } from "./edits.ts";
import { changedIn, type Judge } from "./judge.ts";
import type { Client, Site } from "./site.ts";

/** A new CA takes most: each of its phases may need an edit. */
const mostRounds = 6;

const hasFlag = (flag: string, problems: readonly Problem[]): boolean =>
  problems.some(({ next }) => next?.includes(flag) === true);

const advisedCommands = (program: string, problems: readonly Problem[]): string[][] =>
  problems.flatMap(({ next = "" }) => argumentsIn(next, program));

const summaryOf = (problems: readonly Problem[]): string =>
  problems.map(({ code, message }) => `${code}: ${message}`).join("; ");

const stagesOf = ({ documents }: Answer): string[] =>
  documents.flatMap(({ type, title = "" }) => (type === "stage-started" ? [title] : []));

export class Operator {
  /** The commands with their exit codes, and the numbers of edits. */
  readonly acts: string[] = [];
  private readonly site: Site;
  private readonly judge: Judge;
  private readonly transcript: Transcript;
  /** The edits are printed as in the release f9c5b456. */
  private readonly hasFirstForms: boolean;

  constructor(site: Site, judge: Judge, transcript: Transcript, hasFirstForms: boolean) {
    this.site = site;
    this.judge = judge;
    this.transcript = transcript;
    this.hasFirstForms = hasFirstForms;
  }

  /** Runs one command, which must end as done or as waiting, with every client served and nothing else restarted. */
  async run(words: readonly string[]): Promise<Answer> {
    const [began, starts] = [Date.now(), await this.judge.clientStarts()];
    const agreed = words[0] === "backup" ? words : withYes(words);
    const answer = await runQuorate(this.site, [...agreed, "--json"], this.transcript);
    this.acts.push(`${words.join(" ")} (${answer.code ?? "killed"})`);
    const isRestore = words[0] === "restore";
    if (answer.code === undefined) {
      const step = answer.documents.findLast(({ type }) => type === "step-started")?.title;
      const restarted = changedIn(starts, await this.judge.clientStarts()).join(", ") || "no client";
      const state = await this.judge.served().then(
        () => "every client is served",
        (error: Error) => error.message,
      );
      throw new Complaint(
        `no progress for ${standstillSeconds} s in "${step}"; it has restarted ${restarted}; ${state}`,
      );
    }
    if (answer.code !== 0 && answer.code !== 3) {
      const reasons = answer.documents.flatMap(problemsOf).slice(-1);
      if (hasFlag("--accept-downtime", reasons) && !words.includes("--accept-downtime"))
        return await this.run([...words, "--accept-downtime"]);
      await this.judge.bystanders(isRestore);
      throw new Complaint(`exit code ${answer.code}, ${summaryOf(reasons)}`);
    }
    await this.judge.served();
    await this.judge.bystanders(isRestore);
    if (!isRestore) this.judge.availableSince(began);
    return answer;
  }

  /** Follows the advice until there is none. Then another `up` must have nothing to do. */
  async finish(first: Answer): Promise<void> {
    let answer = first;
    for (let round = 1; answer.code === 3 || clientProblems(answer).length > 0; round += 1) {
      if (round > mostRounds)
        throw new Complaint(`the advice does not end in ${mostRounds} rounds: ${summaryOf(clientProblems(answer))}`);
      if (round === 1 && answer.words[0] === "up") await this.#repeatUp();
      answer = await this.run(await this.#follow(answer));
    }
    const again = await this.#repeatUp();
    const left = [...stagesOf(again), ...clientProblems(again).map((problem) => summaryOf([problem]))];
    if (again.code !== 0 || left.length > 0)
      throw new Complaint(`a second up ends with ${again.code}, and has more to do: ${left.join("; ")}`);
  }

  async #repeatUp(): Promise<Answer> {
    const before = await this.judge.clientStarts();
    const answer = await this.run(["up"]);
    const restarted = changedIn(before, await this.judge.clientStarts());
    if (restarted.length > 0) throw new Complaint(`a repeated up restarts ${restarted.join(", ")}`);
    return answer;
  }

  /** Does what is to be done by hand. @returns the command of quorate that comes next */
  async #follow(answer: Answer): Promise<string[]> {
    const problems = clientProblems(answer);
    let edits = 0;
    for (const client of this.site.clients) {
      const own = problems.filter((problem) => problem.client === client.name);
      const printed = [...new Set(own.flatMap(({ expected }) => expected?.split("\n") ?? []))];
      const lines = this.hasFirstForms ? fromFirstForms(printed, client.definition.startFile) : printed;
      for (const line of lines) this.#edit(client, line);
      edits += lines.length;
      for (const command of new Set(advisedCommands("systemctl", own).map(commandOf))) {
        this.transcript.note(`${client.host.name}# systemctl ${command}`);
        const { code, stderr } = await client.host.exec(`systemctl ${command}`);
        if (code !== 0) throw new Complaint(`the advised systemctl ${command} fails: ${stderr.trim()}`);
      }
    }
    if (edits > 0) this.acts.push(`${edits} edits`);
    if (hasFlag("--balancer-updated", problems)) this.site.updateBalancers();
    const all = problems.length > 0 ? problems : answer.documents.flatMap(problemsOf);
    // Of `up` and `up --balancer-updated`, the longer one does both.
    const [next] = advisedCommands("quorate", all).toSorted((one, other) => other.length - one.length);
    if (next === undefined)
      throw new Complaint(`exit code ${answer.code}, and no command is advised: ${summaryOf(all)}`);
    return next;
  }

  #edit({ host }: Client, line: string): void {
    this.transcript.note(`on ${host.name}: ${line}`);
    try {
      const edit = editOf(line);
      // On Debian, /lib is a link.
      const path = edit.path.replace(/^\/lib\//, "/usr/lib/");
      const here = join(host.root, path);
      if (edit.kind === "delete-link") {
        if (lstatSync(here, { throwIfNoEntry: false })?.isSymbolicLink() !== true) throw new WrongEdit("it is no link");
        rmSync(here);
        return;
      }
      const text = this.site.ownersFiles.get(here);
      if (text === undefined) throw new WrongEdit("the owner has no such file");
      this.site.install(host, { [path]: edit.change(text) });
    } catch (error) {
      throw error instanceof WrongEdit ? new Complaint(`cannot follow "${line}": ${error.message}`) : error;
    }
  }
}
