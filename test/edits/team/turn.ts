/** One turn of a life: its edits, its fault, its commands, and what must be true at its end. */
import { stringify } from "yaml";
import { edited, toggled } from "../lives/cluster-file.ts";
import { electionSeconds } from "../lives/commands.ts";
import { complain } from "../lives/verdicts.ts";
import { backupJob, issueJob, renewJob, restoreJob, revokeJob, rotationJob, upJob, type Job } from "./jobs.ts";
import { actsOf, type Operation, type Turn } from "./life.ts";
import type { Machine } from "./machine.ts";
import { flawsOf, reasonFor, wordsOf } from "./refusals.ts";
import type { Team } from "./team.ts";
import type { Assignment, Work } from "./work.ts";

export class Performance {
  #guests = 0;
  /** The clients that the present turn revokes. */
  #doomed: string[] = [];
  #users = 0;
  /** The users that the present turn removes. */
  #leaving: string[] = [];
  private readonly team: Team;
  private readonly work: Work;

  constructor(team: Team, work: Work) {
    this.team = team;
    this.work = work;
  }

  async perform(turn: Turn): Promise<void> {
    const { team, work } = this;
    const acts = actsOf(turn);
    this.#doomed = [];
    this.#leaving = [];
    const assignments: Assignment[] = [];
    for (const { actor, operation } of acts) {
      const machine = team.machines[actor];
      if (machine.certificate === undefined) await work.admit(machine);
      assignments.push({ machine, job: await this.#jobOf(operation, machine) });
    }
    if (turn.fault !== undefined) await team.faults.strike(turn.fault);
    work.mender = turn.fault && team.machines[turn.fault.mender];
    for (const { operation } of acts) await this.#commit(operation);
    for (const user of this.#leaving) team.logins.remove(user);

    const attempts = await work.attemptAll(assignments, turn.beside?.begins === "during");
    // Nobody can be given the new CA before its change has begun.
    attempts.sort((one, other) => Number(other.machine === team.changer) - Number(one.machine === team.changer));
    for (const attempt of attempts) await work.finish(attempt);
    await work.mend();

    complain(await team.judge.ailments(electionSeconds));
    complain(team.judge.unmet(team.site.file.members));
    for (const { job } of assignments) await job.verify?.();
    await this.#verifyAccess();
    complain([...(await team.logins.wrongLogins()), ...(await team.logins.leakingWatches())]);
    for (const { job } of assignments) if (job.revokes?.isRevoked) await this.#askRevoked(job.revokes);
  }

  /** Merges the operation's edit into the cluster file that all machines pull. */
  async #commit(operation: Operation): Promise<void> {
    const { team } = this;
    const { site } = team;
    if (operation.kind === "replace") {
      await site.nameSuccessor(operation.seat);
      team.unbuilt = site.memberIn(operation.seat).name;
    } else if (operation.kind !== "edit") return;
    else if (operation.edit !== "revocation") return site.write(toggled(site.file, operation.edit));
    else if (site.file.tls === undefined) site.write(edited(site.file, { "tls.revocation": true }));
    else return;
    team.hasUnsignedEdit = true;
  }

  async #jobOf(operation: Operation, machine: Machine): Promise<Job> {
    const { team } = this;
    switch (operation.kind) {
      case "edit":
      case "replace":
        return upJob();
      case "remove-user":
        if (team.logins.areUsed) await this.#addLeaver();
        return upJob();
      case "outdated":
        await this.#tryOutdatedFile(machine);
        return upJob();
      case "renew":
        return await renewJob(team);
      case "issue":
        return issueJob(team, this.#newGuest());
      case "revoke":
        return revokeJob(
          team,
          await (operation.whom === "client" ? this.#guest() : this.#person(team.machines[operation.whom])),
        );
      case "restore":
        return restoreJob();
      case "backup":
        return backupJob();
      case "rotate-ca":
        return rotationJob(team, operation.clients === "dropped");
    }
  }

  /** Its `up` must be refused before any step, and name the field and the machine that has changed it. */
  async #tryOutdatedFile(machine: Machine): Promise<void> {
    const { team, work } = this;
    const { site, machines } = team;
    const other = machine === machines.ci ? machines.laptop : machines.ci;
    if (team.isShutOut(machine)) await work.admit(machine);
    const outdated = stringify(site.file);
    site.write(toggled(site.file, "snapshot-count"));
    await work.perform(other, upJob());
    const answer = await machine.runWithoutPull(outdated, ["up", "--yes"]);
    await machine.endJob();
    const isNamed = ["E_LATER_CHANGE", "snapshot-count", other.hostname].every((word) =>
      wordsOf(answer).includes(word),
    );
    const hasBegun = answer.documents.some(({ type }) => type === "step-started");
    if (answer.code !== 1 || hasBegun || !isNamed)
      complain([`\`up\` from an outdated file on ${machine.actor} exits with ${answer.code}: ${wordsOf(answer)}`]);
  }

  async #addLeaver(): Promise<void> {
    const { logins, machines } = this.team;
    this.#users += 1;
    const user = `leaver-${this.#users}`;
    logins.name(user);
    await this.work.perform(machines.laptop, upJob());
    await this.work.perform(machines.laptop, backupJob());
    logins.takePassword(user);
    this.#leaving.push(user);
  }

  #newGuest(): string {
    this.#guests += 1;
    return `guest-${this.#guests}`;
  }

  /** @returns the newest client that has access; one is issued if there is none */
  async #guest(): Promise<string> {
    const { certificates, keyHolder, logins } = this.team;
    const found = certificates.all.findLast(
      ({ holder, authority, revocation }) =>
        holder.startsWith("guest-") &&
        !this.#doomed.includes(holder) &&
        authority === certificates.newestAuthority &&
        revocation === "none",
    );
    const name = found?.holder ?? this.#newGuest();
    if (found === undefined) await this.work.perform(keyHolder, issueJob(this.team, name));
    this.#doomed.push(name);
    if (logins.areUsed) await logins.openWatch(certificates.of(name).at(-1)!.files);
    return name;
  }

  /** @returns the machine, once it has access to lose */
  async #person(machine: Machine): Promise<Machine> {
    if (machine.certificate === undefined || this.team.isShutOut(machine)) await this.work.admit(machine);
    return machine;
  }

  /** In a healthy cluster, every member enforces every revocation, and lets everybody else in. */
  async #verifyAccess(): Promise<void> {
    const { certificates } = this.team;
    const { enforcements } = await certificates.probe();
    const complaints = [...enforcements].flatMap(([{ authority }, { holder, revocation, accepting, refusing }]) => {
      if (revocation === "stored") return accepting.map((address) => `${address} accepts the revoked ${holder}`);
      return authority === certificates.newestAuthority
        ? refusing.map((address) => `${address} refuses ${holder}`)
        : [];
    });
    complain(complaints);
  }

  /** The person's backup and doctor must name the revocation. With the CA's key, they may also let themselves in. */
  async #askRevoked(machine: Machine): Promise<void> {
    const facts = { meetsOtherRun: false, lacksNeededKey: false, changesCa: false, sickMember: [] };
    for (const words of [["backup"], ["doctor", "--sample", "0.5"]]) {
      const answer = await machine.look(words);
      if (answer.code === 0 && machine.hasCaKey) continue;
      const reason = reasonFor(answer, { ...facts, isRevoked: true, hasOldCa: this.team.hasOldCa(machine) });
      const unnamed = [`exits with ${answer.code}, and does not name the revocation: ${wordsOf(answer)}`];
      const flaws = reason === undefined ? unnamed : reason === "revoked" ? flawsOf(answer, reason, []) : [];
      this.team.find(flaws.map((flaw) => `\`${words[0]}\` on the revoked ${machine.actor} ${flaw}`));
    }
  }
}
