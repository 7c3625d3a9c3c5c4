/** An operator who runs a command, and then follows quorate's advice until the cluster is healthy and the work done. */
import { Complaint } from "../../cases/kind.ts";
import { adviceIn, type Patient } from "./advice.ts";
import { reasonOf, type Answer } from "./answer.ts";
import { application } from "./clients.ts";
import {
  electionSeconds,
  isUndoOfRestore,
  verbOf,
  withConsent,
  type Blow,
  type Commands,
  type Scene,
} from "./commands.ts";
import { seats } from "./life.ts";
import type { Sickness } from "./sickness.ts";
import { complain } from "./verdicts.ts";

export interface Task {
  readonly words: readonly string[];
  readonly blow?: Blow | undefined;
  /** Called once, if the command was killed. */
  readonly afterKill?: () => void;
  /** By default, a command with the same verb must have exited with 0. */
  readonly isDone?: () => boolean | Promise<boolean>;
}

type Words = readonly string[];

type Treatment = "cure" | "successor" | "none";

/** The promise: so many rounds of advice lead to a healthy cluster. */
const mostRounds = 3;

/** A healthy cluster may need further rounds to finish the work, such as new certificates for its clients. */
const mostRoundsToFinish = 7;

export class Operator {
  /** The cluster file has edits that no `up` has applied yet. */
  hasEdits = false;
  #succeeded = new Set<string>();
  private readonly scene: Scene;
  private readonly commands: Commands;

  constructor(scene: Scene, commands: Commands) {
    this.scene = scene;
    this.commands = commands;
  }

  async issue(name: string, blow?: Blow): Promise<void> {
    const directory = this.scene.clients.newDirectory();
    // The judge also asks for the members' status with the application's certificate.
    const rights = name === application ? ["--role", "root"] : ["--grant", "readwrite *"];
    const flags = ["--out", directory, ...(this.scene.site.file.auth === undefined ? [] : rights)];
    const answer = await this.commands.run(["certs", "issue", name, ...flags], { blow });
    if (answer.code !== 0) throw new Complaint(`no certificate is issued for ${name}: ${reasonOf(answer)}`);
    this.scene.clients.add({ name, directory });
  }

  /** Whether a command with one of these verbs has exited with 0 during the present task. */
  hasSucceeded(...verbs: readonly string[]): boolean {
    return verbs.some((verb) => this.#succeeded.has(verb));
  }

  async perform(task: Task): Promise<void> {
    this.#succeeded = new Set();
    const answer = await this.#run(task.words, task.blow);
    if (answer.code === undefined) task.afterKill?.();
    await this.finish(task, answer);
  }

  /** @param first the answer whose advice comes first; without one, that is doctor's */
  async finish(task: Task, first?: Answer): Promise<void> {
    const { judge } = this.scene;
    const isDone = task.isDone ?? (() => this.#succeeded.has(verbOf(task.words)));
    let last = first;
    let sickRounds = 0;
    for (let round = 1; ; round += 1) {
      const ailments = await this.#ailments();
      const work = (await isDone()) ? (this.hasEdits ? ["up"] : undefined) : task.words;
      if (ailments.length === 0 && work === undefined) break;
      const state = [...ailments, ...(last === undefined ? [] : [reasonOf(last)])].filter(Boolean).join("; ");
      sickRounds = ailments.length === 0 ? 0 : sickRounds + 1;
      if (sickRounds > mostRounds) throw new Complaint(`after ${mostRounds} rounds of advice, ${state}`);
      if (round > mostRoundsToFinish) throw new Complaint(`the advice does not finish the work: ${state}`);
      last = await this.#round(last, work, ailments.length === 0);
    }
    complain(await judge.lostAccess());
  }

  /** A disk of the data that cannot be written is an ailment even while its member still serves. */
  async #ailments(): Promise<string[]> {
    const { site, hosts, judge } = this.scene;
    const ofDisks = site.file.members.flatMap((member) =>
      hosts.unfitDisksOf(member).map(({ kind }) => `the disk of ${member.name} is ${kind}`),
    );
    const mayBeStarting = ofDisks.length === 0 && judge.stillRunning(site.file.members).length === seats.length;
    return [...ofDisks, ...(await judge.ailments(mayBeStarting && !this.hasEdits ? electionSeconds / 2 : 0))];
  }

  /**
   * Follows the advice of a command that has not succeeded. If there is none, or it only says to look, the operator
   * asks doctor about a cluster that is not healthy. Unless it is advised, no command runs but that of the work.
   * @param work the command that the operator still has to get through
   * @returns the answer of the last command
   */
  async #round(last: Answer | undefined, work: Words | undefined, isHealthy: boolean): Promise<Answer | undefined> {
    const failed = last?.code === undefined || last.code === 0 || last.words[0] === "doctor" ? undefined : last;
    const followed = failed === undefined ? undefined : await this.#follow(failed, [failed.words]);
    if (followed !== undefined) return followed;
    const examined = isHealthy ? undefined : await this.commands.run(["doctor", "--sample", "0.5"]);
    const advised = examined === undefined ? undefined : await this.#follow(examined, []);
    if (advised !== undefined) return advised;
    const words = failed?.words ?? work;
    if (words !== undefined) return await this.#run(words);
    // systemd may start a member again whose host has been cured.
    await this.scene.judge.ailments(electionSeconds);
    return examined;
  }

  /** @param afterCure are run if a host was cured and no command is advised @returns the last answer, if there is one */
  async #follow(answer: Answer, afterCure: readonly Words[]): Promise<Answer | undefined> {
    const { clients, transcript } = this.scene;
    const waiting = new Set(clients.with("allowed", "changing").map(({ name }) => name));
    const advice = adviceIn(answer, this.#patients(), [...waiting]);
    for (const text of advice.unknown) transcript.note(`operator: does not understand ${text}`);
    if (advice.unknown.length > 0) throw new Complaint(`the operator cannot follow ${advice.unknown.join(", ")}`);
    const treatments: Treatment[] = [];
    for (const { sickness } of advice.named) treatments.push(await this.#treat(sickness));
    for (const name of advice.clients) await this.issue(name);
    const otherwise = treatments.includes("successor") ? [["up"]] : treatments.includes("cure") ? afterCure : [];
    let last: Answer | undefined;
    for (const words of advice.commands.length > 0 ? advice.commands : otherwise) {
      last = await this.#run(words);
      if (last.code !== 0) break;
    }
    return last?.code !== 0 && advice.fallback !== undefined ? await this.#run(advice.fallback) : last;
  }

  /** A member of an earlier file may have had the same name, so only a present member is known by its name. */
  #patients(): (Patient & { readonly sickness: Sickness })[] {
    const { site, hosts } = this.scene;
    return [...hosts.sicknesses].flatMap((sickness) => {
      const { kind, host, cure } = sickness;
      const member = site.file.members.find(({ address }) => address === host.address);
      const former = this.commands.writer?.formerMembers.find(({ address }) => address === host.address);
      const names = [host.address, member?.name ?? former?.name ?? host.address];
      return [{ kind, names, isCurable: cure !== undefined, sickness }];
    });
  }

  /** A host without a cure gets a successor, unless it has left the file already. */
  async #treat(sickness: Sickness): Promise<Treatment> {
    const { site, hosts, transcript } = this.scene;
    if (sickness.cure !== undefined) {
      await hosts.cure(sickness);
      return "cure";
    }
    const seat = seats.find((one) => site.memberIn(one).address === sickness.host.address);
    if (seat === undefined) return "none";
    await site.nameSuccessor(seat);
    transcript.note(`operator: names ${site.memberIn(seat).address} as the successor of ${sickness.host.address}`);
    this.hasEdits = true;
    return "successor";
  }

  async #run(words: readonly string[], blow?: Blow): Promise<Answer> {
    const verb = verbOf(words);
    const answer = await this.commands.run(withConsent(words), { blow });
    // What a repair leaves for `up` is no reason to repeat the repair.
    const isRepaired = answer.documents.some(({ type }) => type === "rest-of-repair");
    if ((answer.code === 0 || isRepaired) && !isUndoOfRestore(words)) this.#succeeded.add(verb);
    if (answer.code === 0 && verb === "up") this.hasEdits = false;
    return answer;
  }
}
