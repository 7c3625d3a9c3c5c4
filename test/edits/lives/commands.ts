/** Runs one command of quorate, lets a fault meet it, and judges what it has done to the cluster and its clients. */
import { Complaint } from "../../cases/kind.ts";
import { withName, withYes } from "../../harness/advice/consent.ts";
import type { Transcript } from "../../cases/transcript.ts";
import { answerOf, hasRun, reasonOf, reportsIn, textOf, type Answer, type Document } from "./answer.ts";
import type { Clients } from "./clients.ts";
import { clusterName, type Member } from "./cluster-file.ts";
import type { Judge } from "./judge.ts";
import type { Ledger, Span } from "./ledger.ts";
import type { Fault } from "./life.ts";
import type { Hosts } from "./sickness.ts";
import type { Desk, Site } from "./site.ts";
import { type LastingRun } from "./verdicts.ts";
import type { Writer } from "./writer.ts";

export interface Scene {
  readonly site: Site;
  readonly hosts: Hosts;
  readonly clients: Clients;
  readonly ledger: Ledger;
  readonly judge: Judge;
  readonly transcript: Transcript;
}

/** A fault, with the member that sat in its seat when the operation began. */
export interface Blow {
  readonly fault: Fault;
  readonly member: Member;
}

export interface Circumstances {
  readonly desk?: Desk;
  readonly blow?: Blow | undefined;
}

/** No command takes so long in this lab unless it waits for something that will not come. */
export const limitSeconds = 300;

/** The time in which a cluster may still elect a leader after a command has ended. */
export const electionSeconds = 10;

const unasked = new Set(["backup", "issue", "doctor"]);

export const verbOf = ([first = "", second = ""]: readonly string[]): string => (first === "certs" ? second : first);

/** A life has each command once, so the cluster's name is typed before quorate asks for it. */
export const withConsent = (words: readonly string[]): readonly string[] =>
  ["recover", "rebuild"].includes(verbOf(words)) ? withName(words, clusterName) : words;

export const isUndoOfRestore = (words: readonly string[]): boolean =>
  words[0] === "restore" && words.includes("--undo");

export class Commands {
  /** The commands with their exit codes. */
  readonly acts: string[] = [];
  lastLastingRun: { readonly verb: LastingRun; readonly run: string } | undefined;
  /** There is none before the application has its certificate. */
  writer: Writer | undefined;
  private readonly scene: Scene;
  private readonly toleratedFailures: number;

  constructor(scene: Scene, toleratedFailures: number) {
    this.scene = scene;
    this.toleratedFailures = toleratedFailures;
  }

  /** Consents to the plan, whatever it says. */
  async run(words: readonly string[], { desk = "operator", blow }: Circumstances = {}): Promise<Answer> {
    const { site, hosts, judge, ledger } = this.scene;
    if (blow?.fault.kind !== "kill" && blow?.fault.when === "before") await hosts.strike(blow.fault, blow.member);
    const [hasServed, acknowledged] = [this.writer?.isServed === true && judge.runsQuorum, ledger.lastRevision];
    const wasStopped = this.acts.at(-1) === "stop (0)";
    this.writer?.takeFailures();
    let hasLostQuorum = false;
    const watching = setInterval(() => (hasLostQuorum ||= !judge.runsQuorum), 100);
    const answer = await this.#execute(words, desk, blow).finally(() => clearInterval(watching));
    const failures = this.writer?.takeFailures() ?? 0;
    await hosts.settle();
    site.reread();
    this.#noteRun(answer, desk);
    if (this.writer === undefined || unasked.has(verbOf(words))) return this.#judgeBackup(answer, acknowledged);

    // Nobody can plan for a fault that comes in the middle of a step, nor for a host that is just going down.
    const isSurprised = blow !== undefined && (blow.fault.when !== "before" || blow.fault.kind === "reboot");
    const struck = isSurprised && blow.fault.kind !== "kill" && blow.fault.kind !== "slow" ? blow.member : undefined;
    const complaints = hasRun(answer) ? await judge.gainedAccess() : [];
    if (hasServed && struck === undefined && !this.#announcesOutage(answer)) {
      if (hasLostQuorum) complaints.push("it has stopped a quorum that served");
      else if (failures > this.toleratedFailures) complaints.push(`${failures} writes in a row have failed`);
    }
    if (wasStopped && struck === undefined && verbOf(words) === "up")
      complaints.push(...(await this.#unstarted(answer)));
    if (answer.code === 0) complaints.push(...(await this.#untrue(answer, struck)));
    if (complaints.length > 0) throw new Complaint(`after \`${this.acts.at(-1)}\`, ${complaints.join("; ")}`);
    return answer;
  }

  /** For a command that nothing stands in the way of. */
  async mustRun(words: readonly string[]): Promise<void> {
    const answer = await this.run(words);
    if (answer.code !== 0) throw new Complaint(`\`${words.join(" ")}\` exits with ${answer.code}: ${reasonOf(answer)}`);
  }

  async #execute(words: readonly string[], desk: Desk, blow: Blow | undefined): Promise<Answer> {
    const { site, hosts, transcript } = this.scene;
    const agreed = unasked.has(verbOf(words)) ? words : withYes(words);
    transcript.note(`${desk}$ quorate ${words.join(" ")}`);
    const child = site.startQuorate([...agreed, "--json"], desk);
    let [stepsLeft, isOverdue] = [Infinity, false];
    let striking: Promise<void> | undefined;
    const limit = setTimeout(() => (isOverdue = child.kill("SIGKILL")), limitSeconds * 1000);
    const onEvent = (event: Document): void => {
      if (blow === undefined || blow.fault.when === "before" || striking !== undefined) return;
      const steps = event.plan?.stages?.flatMap((stage) => stage.steps).length;
      if (steps !== undefined) stepsLeft = Math.min(stepsLeft, Math.floor(steps * blow.fault.when));
      if (event.type !== "step-started" || stepsLeft-- > 0) return;
      striking =
        blow.fault.kind === "kill"
          ? Promise.resolve(void child.kill("SIGKILL"))
          : hosts.strike(blow.fault, blow.member);
      // It is awaited when the command has ended.
      striking.catch(() => undefined);
    };
    const answer = await answerOf(child, words, transcript, onEvent).finally(() => clearTimeout(limit));
    await striking;
    const shown = words.filter((word, at) => word !== "--out" && words[at - 1] !== "--out").join(" ");
    this.acts.push(`${desk === "colleague" ? "colleague: " : ""}${shown} (${answer.code ?? "killed"})`);
    if (isOverdue) throw new Complaint(`\`${shown}\` does not end in ${limitSeconds} s`);
    const bug = answer.documents.flatMap(reportsIn).find(({ code }) => code === "E_BUG");
    if (bug !== undefined) throw new Complaint(`\`${shown}\` reports ${textOf(bug)}`);
    return answer;
  }

  /** A restore says before the consent from which revision it goes on, and so which writes it gives up. */
  #noteRun(answer: Answer, desk: Desk): void {
    const run = answer.documents.find(({ type }) => type === "run-started")?.run;
    if (run === undefined) return;
    const span = restoredSpan(answer);
    if (span !== undefined) this.scene.ledger.giveUp(span);
    if (isUndoOfRestore(answer.words)) return this.scene.ledger.undoRestore();
    const verb = verbOf(answer.words);
    const isLasting = verb === "restore" || verb === "recover" || verb === "rotate-ca" || verb === "revoke";
    if (isLasting && desk === "operator" && answer.code !== 1 && answer.code !== undefined)
      this.lastLastingRun = { verb, run };
  }

  #announcesOutage(answer: Answer): boolean {
    const { words } = answer;
    const isRestore = restoredSpan(answer) !== undefined || isUndoOfRestore(words);
    return isRestore || words.join() === "stop" || words.includes("--accept-downtime");
  }

  #judgeBackup(answer: Answer, acknowledged: number): Answer {
    if (answer.words[0] !== "backup" || answer.code !== 0) return answer;
    const revision = Number(answer.documents[0]?.backup?.revision ?? 0);
    if (revision < acknowledged) throw new Complaint(`the backup has revision ${revision}, and not ${acknowledged}`);
    return answer;
  }

  /** Stopped members of which a quorum is sound must be started, whatever is wrong with the disk of another one. */
  async #unstarted({ code }: Answer): Promise<string[]> {
    const { site, hosts, judge } = this.scene;
    const sicknesses = site.file.members.flatMap((member) => hosts.sicknessesOf(member));
    const unfit = sicknesses.filter(({ kind }) => kind !== "low");
    if (code === undefined || unfit.length > 1) return [];
    return (await judge.servesClients(electionSeconds)) ? [] : ["no quorum serves, although enough members are sound"];
  }

  /** What a command that has exited with 0 has not done. @param struck its host may have failed after the last look */
  async #untrue(answer: Answer, struck: Member | undefined): Promise<string[]> {
    const { site, hosts, judge, ledger } = this.scene;
    const [verb, name] = [verbOf(answer.words), answer.words[1]];
    const isSound = (member: Member): boolean =>
      member.address !== struck?.address && !hosts.sicknessesOf(member).some(({ kind }) => kind === "full");
    const members = site.file.members.filter(isSound);
    if (verb === "stop") return judge.stillRunning(members.filter((one) => name === undefined || one.name === name));
    if (!["up", "undo", "restore", "recover"].includes(verb) || (verb === "undo" && !hasRun(answer))) return [];
    // It returns to the old members, which the file may no longer name.
    if (isUndoOfRestore(answer.words)) return [];
    const isWhole = members.length === site.file.members.length;
    const ailments = isWhole ? await judge.ailments(electionSeconds) : [];
    if (ailments.length > 0) return ailments;
    if (verb === "up" || verb === "undo") return judge.unmet(members);
    const span = restoredSpan(answer);
    const keys = span === undefined ? undefined : await judge.keysOf(members[0]!);
    const kept = span === undefined ? [] : ledger.keysIn(span).filter((key) => keys?.has(key) === true);
    return kept.length === 0 ? [] : [`${kept.length} writes from after the backup are still there`];
  }
}

export function restoredSpan({ documents }: Answer): Span | undefined {
  const said = documents.find(({ type }) => type === "restore");
  return said === undefined ? undefined : { after: Number(said.revision), before: Number(said.bumpedTo) };
}
