/** Runs a job on a machine, judges each refusal, and does what the refusal asks for until the job is done. */
import { Complaint } from "../../cases/kind.ts";
import { withYes } from "../../harness/advice/consent.ts";
import { adviceIn } from "../lives/advice.ts";
import { hasRun, mentions, textOf, type Answer, type Document } from "../lives/answer.ts";
import { application } from "../lives/clients.ts";
import { electionSeconds, restoredSpan, withConsent } from "../lives/commands.ts";
import { auditCertificates } from "./audit.ts";
import { exportJob, issueJob, upJob, type Job } from "./jobs.ts";
import { shown, type Machine } from "./machine.ts";
import { allReports, flawsOf, reasonFor, wordsOf, type Circumstances, type Reason } from "./refusals.ts";
import type { Team } from "./team.ts";

export interface Assignment {
  readonly machine: Machine;
  readonly job: Job;
}

export interface Attempt extends Assignment {
  readonly answer: Answer;
  /** Why it has not succeeded. */
  readonly reason: Reason | undefined;
  /** It has succeeded, or all that is left is what a sick member holds up. */
  readonly isDone: boolean;
}

const mostRefusals = 6;
const mostRepairs = 4;
const mostWaits = 3;

export class Work {
  /** Who runs `up` after the present fault. */
  mender: Machine | undefined;
  private readonly team: Team;

  constructor(team: Team) {
    this.team = team;
  }

  async perform(machine: Machine, job: Job): Promise<void> {
    await this.finish(await this.#attempt({ machine, job }));
  }

  /** A machine that has not joined, or is shut out, gets an export. */
  async admit(machine: Machine): Promise<void> {
    await this.perform(this.team.keyHolder, await exportJob(this.team, machine));
  }

  /** Runs one or two jobs at the same time. @param waits the second one begins with the first one's first step */
  async attemptAll(assignments: readonly Assignment[], waits = false): Promise<Attempt[]> {
    const { team } = this;
    for (const { machine, job } of assignments) job.onStart?.(machine);
    const facts = assignments.map((one) => this.#circumstances(one, assignments));
    let begin = (): void => {};
    const begun = new Promise<void>((resolve) => (begin = resolve));
    const onEvent = ({ type }: Document): void => void (type === "step-started" && begin());
    const runs = assignments.map(async ({ machine, job }, index) => {
      if (index > 0 && waits) await begun;
      return await machine.run(job.words, onEvent).finally(begin);
    });
    await Promise.allSettled(runs);
    const answers = await Promise.all(runs);
    const attempts: Attempt[] = [];
    for (const [index, one] of assignments.entries())
      attempts.push(await this.#conclude(one, answers[index]!, facts[index]!));
    const isFirstDay = team.machines.backup.certificate === undefined;
    if (!isFirstDay && assignments.some(({ job }) => job.words[0] !== "plan")) await auditCertificates(team);
    return attempts;
  }

  async finish(first: Attempt): Promise<void> {
    const { team } = this;
    let last = first;
    for (let refusals = 0; ; refusals += 1) {
      const isChangingCa = last.job.dropsClients !== undefined && last.machine === team.changer;
      const hasBegun = last.reason === "clients" || (last.reason === "sick member" && hasRun(last.answer));
      if (isChangingCa && hasBegun) return await this.#finishCaChange(last);
      if (last.reason === "sick member") await this.mend(last);
      if (last.isDone) return;
      if (last.reason === undefined || refusals === mostRefusals) throw refusalOf(last);
      if (last.reason === "revoked" || last.reason === "old CA") await this.admit(last.machine);
      last = await this.#attempt({ machine: last.reason === "no key" ? team.keyHolder : last.machine, job: last.job });
    }
  }

  /**
   * Brings the sick host back, and follows quorate's advice until the cluster is healthy.
   * @returns the last answer, if there was anything to mend
   */
  async mend(heldUp?: Attempt): Promise<Answer | undefined> {
    const { team } = this;
    if (team.faults.present === undefined || this.mender === undefined) return undefined;
    let machine = team.changer ?? this.mender;
    this.mender = undefined;
    const wasOff = await team.faults.switchOn();
    if (machine.certificate === undefined || team.isShutOut(machine)) await this.admit(machine);
    else if (wasOff) await auditCertificates(team);
    const isRestoring = heldUp?.job.words[0] === "restore" && hasRun(heldUp.answer);
    let job = (isRestoring ? advisedJob(heldUp.answer) : undefined) ?? upJob();
    for (let repairs = 0; ;) {
      const last = await this.#attempt({ machine, job });
      if (last.reason === "no key") {
        machine = team.keyHolder;
        continue;
      }
      const isThrough = last.answer.code === 0 || last.reason === "clients";
      if (!isThrough && last.reason !== "sick member") throw refusalOf(last);
      const ailments = await team.judge.ailments(isThrough ? electionSeconds : 0);
      if (ailments.length === 0 && isThrough && job.words[0] === "up") {
        team.faults.present = undefined;
        return last.answer;
      }
      if ((repairs += 1) > mostRepairs)
        throw new Complaint(`after ${mostRepairs} rounds of advice, ${[...ailments, wordsOf(last.answer)].join("; ")}`);
      if (allReports(last.answer).some(({ code }) => code === "E_FOREIGN_ETCD")) {
        await team.faults.stopEtcd();
        continue;
      }
      const advised = isThrough ? undefined : advisedJob(last.answer);
      job = advised ?? (ailments.length === 0 ? undefined : advisedJob(await machine.look(doctor))) ?? upJob();
    }
  }

  async #attempt(assignment: Assignment): Promise<Attempt> {
    return (await this.attemptAll([assignment]))[0]!;
  }

  async #finishCaChange({ machine, job, answer }: Attempt): Promise<void> {
    const { team } = this;
    let waiting = (await this.mend()) ?? answer;
    for (let round = 0; round < mostWaits; round += 1) {
      const waits = allReports(waiting).filter(({ code }) => code === "E_CA_WAITS");
      const holders = new Set(team.certificates.all.map(({ holder }) => holder));
      // The machine that changes the CA needs no export from itself.
      holders.delete(machine.actor);
      const named = [...holders].filter((name) => waits.some((report) => mentions(textOf(report), name)));
      const hasNewApplication = named.includes(application);
      for (const name of named.filter((one) => one === application || job.dropsClients !== true)) {
        const person = team.joined.find(({ actor }) => actor === name);
        await (person === undefined ? this.perform(machine, issueJob(team, name)) : this.admit(person));
      }
      const drop = job.dropsClients === true && hasNewApplication ? ["--drop-old-ca"] : [];
      const last = await this.#attempt({ machine, job: { ...upJob(), words: ["up", "--yes", ...drop] } });
      if (last.isDone) return;
      if (last.reason !== "clients") throw refusalOf(last);
      waiting = last.answer;
    }
    throw new Complaint(`the change of the CA keeps waiting: ${wordsOf(waiting)}`);
  }

  #circumstances({ machine, job }: Assignment, all: readonly Assignment[]): Circumstances {
    const { team } = this;
    const fault = team.faults.present;
    const isPlan = job.needs.includes("members");
    const isCrlDue = team.certificates.all.some(
      ({ revocation, refusedOn }) =>
        revocation !== "none" &&
        (all.length > 1 || fault !== undefined) &&
        refusedOn.size < team.site.file.members.length,
    );
    const isSignatureDue =
      team.hasUnsignedEdit || team.changer !== undefined || fault?.lacksSignatures === true || isCrlDue;
    return {
      isRevoked: machine.isRevoked || all.some((other) => other.job.revokes === machine),
      meetsOtherRun: all.length > 1,
      hasOldCa: team.hasOldCa(machine),
      lacksNeededKey: !machine.hasCaKey && (job.needs.includes("key") || (isPlan && isSignatureDue)),
      changesCa: machine === team.changer,
      sickMember: [
        ...(isPlan && fault !== undefined ? [fault.member.name, fault.member.address] : []),
        ...(job.words[1] === "renew" && team.unbuilt !== undefined ? [team.unbuilt] : []),
      ],
    };
  }

  async #conclude({ machine, job }: Assignment, answer: Answer, facts: Circumstances): Promise<Attempt> {
    const { team } = this;
    const { code } = answer;
    team.acts.push(`${machine.actor}: ${shown(job.words)} (${code})`);
    const reason = code === 0 ? undefined : reasonFor(answer, facts);
    if (reason !== undefined) {
      const changer = team.caChange === undefined ? [] : [team.caChange.by.actor, team.caChange.by.hostname];
      team.find(flawsOf(answer, reason, changer).map((flaw) => `\`${shown(job.words)}\` on ${machine.actor} ${flaw}`));
    }
    const span = hasRun(answer) ? restoredSpan(answer) : undefined;
    if (span !== undefined) team.ledger.giveUp(span);
    const isPartly = code === 3 && (reason === "sick member" || (reason === undefined && job.mayLeaveAdvice === true));
    if (code === 0 || isPartly) await job.onAnswer?.(machine, answer);
    if (code === 0 && job.words[0] === "up" && machine.hasCaKey) team.hasUnsignedEdit = false;
    if (code === 0 && job.words[0] === "up") team.unbuilt = undefined;
    // No change of the CA can end before the application has its new certificate.
    const hasNewCa = team.caChange?.from !== team.certificates.of(application).at(-1)?.authority;
    if (code === 0 && job.words[0] === "up" && machine === team.changer && hasNewCa) team.caChange!.isOver = true;
    // A machine with the CA's key may have issued a new certificate for itself.
    if (machine.actor !== "ci") machine.certificate = await team.certificates.add(machine.actor, machine.ownFiles);
    await machine.endJob();
    return { machine, job, answer, reason, isDone: code === 0 || (isPartly && job.dropsClients === undefined) };
  }
}

const doctor = ["doctor", "--sample", "0.5"];

function refusalOf({ machine, job, answer }: Attempt): Complaint {
  return new Complaint(`\`${shown(job.words)}\` on ${machine.actor} exits with ${answer.code}: ${wordsOf(answer)}`);
}

/** The first command that the answer advises, with the consent that it needs. */
function advisedJob(answer: Answer): Job | undefined {
  // What has ended a run comes before what its plan has warned of.
  const failures = answer.documents.flatMap(({ failure }) => (failure === undefined ? [] : [{ failure }]));
  const [words] = adviceIn(failures.length > 0 ? { ...answer, documents: failures } : answer, [], []).commands;
  if (words === undefined) return undefined;
  return { ...upJob(), words: withYes(withConsent(words)) };
}
