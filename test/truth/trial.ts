/** One case, in a folder that has a prepared cluster: disturbs it, lets quorate speak and act, and judges that. */
import { writeFileSync } from "node:fs";
import type { Ended } from "../support/ended.ts";
import { judgeBackups, judgeRepair } from "./acts.ts";
import { judgeAdvice } from "./advice.ts";
import { describeCase, nameOf, type TruthCase } from "./case.ts";
import { disturbAll } from "./disturb.ts";
import { disturbLocal } from "./disturb-local.ts";
import { ask, describeLook, isSame, look, patientMs, type Look } from "./judge.ts";
import { judgeLoss, judgeReplacement } from "./loss.ts";
import { keep, releaseOf, untilServing } from "./prepare.ts";
import { brokenPromise, falseAlarm, promises, type Breach, type ReadingVerb, type Situation } from "./rules.ts";
import type { Site } from "./site.ts";

export interface Judgement {
  /** unstable: the cluster kept changing while quorate looked, so there is no verdict. */
  readonly outcome: "passed" | "broken" | "unstable";
  readonly breaches: readonly Breach[];
  /** The exit codes of the reading verbs, what the judge saw meanwhile, and the exit codes of the acts. */
  readonly summary: string;
}

const readingVerbs = Object.keys(promises) as ReadingVerb[];

/** The verbs are run again when the cluster has changed meanwhile, at most so often. */
const mostRounds = 3;

export class Trial {
  readonly #site: Site;
  readonly #case: TruthCase;
  #clusterId = "";

  constructor(site: Site, one: TruthCase) {
    this.#site = site;
    this.#case = one;
  }

  async run(): Promise<Judgement> {
    const site = this.#site;
    const { act, access, disturbances } = this.#case;
    site.note(describeCase(this.#case));
    site.start(site.members);
    await untilServing(site);
    this.#clusterId = (await ask(site, site.clientUrl(0), patientMs)).clusterId ?? "";
    if (act.verb === "backup" && access !== "file")
      await site.must(process.execPath, [site.place.main, "backup", ...this.#connectionFile([site.clientUrl(0)])]);
    await disturbAll(site, disturbances, (one, number) => disturbLocal(site, one, number));

    let before = await this.#look();
    // The other cases judge the verdicts.
    if (act.verb === "repair") return this.#conclude([], before, "no verdicts");
    for (let round = 0; round < mostRounds; round += 1) {
      const said = await Promise.all(readingVerbs.map((verb) => this.#read(verb)));
      const more = await this.#askAtFront();
      const { after, breaches } = await this.#judge(before, (situation) => [
        ...readingVerbs.flatMap((verb, index) => [
          ...brokenPromise(verb, said[index]!, situation),
          ...falseAlarm(verb, said[index]!, situation),
        ]),
        ...more.flatMap(({ verb, ended }) => falseAlarm(verb, ended, situation)),
      ]);
      before = after;
      if (breaches === undefined) continue;
      const codes = readingVerbs.map((verb, index) => `${verb} ${said[index]!.code}`).join(", ");
      return this.#conclude(breaches, after, codes);
    }
    return { outcome: "unstable", breaches: [], summary: describeLook(before) };
  }

  async #conclude(breaches: readonly Breach[], seen: Look, verdicts: string): Promise<Judgement> {
    const { calls } = this.#site;
    const earlier = calls.length;
    const all = [...breaches, ...(await this.#act(seen))];
    const acted = calls.slice(earlier).join(", ") || "nothing";
    return {
      outcome: all.length > 0 ? "broken" : "passed",
      breaches: all,
      summary: `${verdicts} | ${describeLook(seen)} | then ${acted}`,
    };
  }

  #urls(): string[] {
    const site = this.#site;
    switch (this.#case.access) {
      case "file":
        // quorate reads on the hosts where the members listen.
        return site.members.map((member) => site.listensAt(member));
      case "all":
        return site.members.map((member) => site.clientUrl(member));
      case "first":
        return [site.clientUrl(0)];
      case "front":
        return [site.front ?? ""];
    }
  }

  async #look(timeoutMs?: number): Promise<Look> {
    const seen = await look(this.#site, this.#urls(), timeoutMs);
    this.#site.note(`judge: ${describeLook(seen)}`);
    return seen;
  }

  /** Looks again after quorate has. @returns no breaches when the cluster has changed since `before` */
  async #judge(before: Look, find: (situation: Situation) => Breach[]): Promise<{ after: Look; breaches?: Breach[] }> {
    const after = await this.#look();
    if (!isSame(before, after)) return { after };
    const breaches = find({ look: after, access: this.#case.access, clusterId: this.#clusterId });
    if (!breaches.some(({ rule }) => rule === 1)) return { after, breaches };
    // On a busy machine, a slow answer looks like none.
    const patient = await this.#look(patientMs);
    return isSame(after, patient) ? { after, breaches } : { after: patient };
  }

  /**
   * Each connection to a balancer leads to another member, so one try shows little. `compact` stands for the verbs that
   * need a quorum; without --yes it changes nothing.
   */
  async #askAtFront(): Promise<{ verb: string; ended: Ended }[]> {
    if (this.#case.access !== "front") return [];
    const hasBalancer = this.#case.disturbances.some(({ kind }) => kind === "balancer");
    const again = hasBalancer ? this.#site.members.slice(1).map(() => "health" as const) : [];
    const said = [];
    for (const verb of [...again, "compact" as const]) said.push({ verb, ended: await this.#read(verb) });
    return said;
  }

  #read(verb: ReadingVerb | "compact"): Promise<Ended> {
    const endpoints = this.#case.access === "file" ? [] : ["--endpoints", this.#urls().join()];
    const sample = verb === "doctor" ? ["--sample", "1"] : [];
    return this.#site.quorate(verb, ...endpoints, ...sample, "--json");
  }

  /** Without a file, backups have no retention. @returns the flags that name the file */
  #connectionFile(endpoints: readonly string[]): string[] {
    const file = { name: "linked", endpoints, backup: { keep }, release: releaseOf(this.#site) };
    writeFileSync(this.#site.at("connection.yaml"), JSON.stringify(file));
    return ["--file", "connection.yaml"];
  }

  async #act(before: Look): Promise<Breach[]> {
    const { act } = this.#case;
    switch (act.verb) {
      case "none":
        return judgeAdvice(this.#site, this.#case.access === "file" ? undefined : this.#urls(), before);
      case "recover":
        return judgeRepair(this.#site, ["recover", "--name", "trial"], before);
      case "rebuild": {
        const args = ["rebuild", nameOf(act.member), ...(act.force ? ["--force"] : [])];
        return judgeRepair(this.#site, args, before, act.member);
      }
      case "repair":
        return act.by === "replace" ? judgeReplacement(this.#site, act) : judgeLoss(this.#site, act);
      case "backup":
        return this.#backUpTwice(before, act.restores);
    }
  }

  async #backUpTwice(before: Look, restores: boolean): Promise<Breach[]> {
    const hasFile = this.#case.access === "file";
    const backup = ["backup", ...(hasFile ? [] : this.#connectionFile(this.#urls())), "--json"];
    const said = [await this.#site.quorate(...backup), await this.#site.quorate(...backup)];
    const { breaches = [] } = await this.#judge(before, (situation) =>
      said.flatMap((ended) => falseAlarm("backup", ended, situation)).slice(0, 1),
    );
    return [...breaches, ...(await judgeBackups(this.#site, hasFile ? "trial" : "linked", restores))];
  }
}
