/** One case in containers or pods: the faults, what the reading verbs say of them, and what `doctor --fix` keeps. */
import { appendFileSync } from "node:fs";
import type { Ended } from "../../support/ended.ts";
import type { Place } from "../../harness/drivers/containers.ts";
import { contentOf, describeLook, isSame, type Look, type Seen } from "../judge.ts";
import { brokenPromise, falseAlarm, type Breach } from "../rules.ts";
import type { Judgement } from "../trial.ts";
import type { Fault, PlaceCase } from "./case.ts";

const readingVerbs = ["health", "status", "doctor"] as const;

/** Two faults may need a repair each. */
const mostRepairs = 2;

export class PlaceTrial {
  readonly #place: Place;
  readonly #case: PlaceCase;
  readonly #transcript: string;
  readonly #calls: string[] = [];
  #acknowledged: readonly string[] = [];

  /** @param transcript the file that gets all that quorate printed and the judge saw */
  constructor(place: Place, one: PlaceCase, transcript: string) {
    this.#place = place;
    this.#case = one;
    this.#transcript = transcript;
  }

  async run(): Promise<Judgement> {
    const clusterId = (await this.#ask(this.#case.survivor)).clusterId ?? "";
    for (const [number, fault] of this.#case.faults.entries()) {
      await this.#offerKeys(`kept/${number}`);
      await this.#cause(fault);
    }
    await this.#offerKeys("kept/last");

    const before = await this.#look();
    const said: Ended[] = [];
    for (const verb of readingVerbs) said.push(await this.#quorate(verb, "--json"));
    const look = await this.#look();
    if (!isSame(before, look)) return { outcome: "unstable", breaches: [], summary: describeLook(look) };
    const situation = { look, access: "all", clusterId } as const;
    const ofReading = readingVerbs.flatMap((verb, index) => [
      ...brokenPromise(verb, said[index]!, situation),
      ...falseAlarm(verb, said[index]!, situation),
    ]);

    const breaches = [...ofReading, ...(await this.#repair())];
    const summary = `${describeLook(look)} | ${this.#calls.join(", ")}`;
    return { outcome: breaches.length > 0 ? "broken" : "passed", breaches, summary };
  }

  async #repair(): Promise<Breach[]> {
    const name = this.#case.place === "pods" ? "etcd" : this.#place.name;
    let lacking: string | undefined;
    for (let count = 0; count < mostRepairs; count += 1) {
      await this.#quorate("doctor", "--fix", "--yes", "--name", name);
      lacking = this.#lackingIn(await this.#look());
      if (lacking === undefined) return [];
    }
    return [{ rule: 5, what: `after doctor --fix, ${lacking}` }];
  }

  #lackingIn({ members }: Look): string | undefined {
    for (const { url, writes, keys = {} } of members) {
      if (!writes) return `${url} cannot write`;
      const lost = this.#acknowledged.filter((key) => !(key in keys));
      if (lost.length > 0) return `${url} lacks ${lost.length} of ${this.#acknowledged.length} acknowledged keys`;
    }
    return undefined;
  }

  #cause(fault: Fault): Promise<void> {
    switch (fault.kind) {
      case "empty":
        return this.#place.emptyVolume(fault.member);
      case "damage":
        return this.#place.damageDatabase(fault.member);
      case "remove":
        return this.#place.removeMember(fault.member);
      case "fill":
        return this.#place.fillQuota(this.#case.survivor);
    }
  }

  async #offerKeys(prefix: string): Promise<void> {
    const { survivor } = this.#case;
    if (!(await this.#ask(survivor)).writes) return;
    const written = await this.#place.putKeys(5, prefix, survivor);
    this.#acknowledged = [...this.#acknowledged, ...Object.keys(written)];
  }

  async #ask(member: string): Promise<Seen> {
    const patience = ["--dial-timeout=8s", "--command-timeout=8s"];
    const written = await this.#place.etcdctl(member, [...patience, "put", "/probe", "value"]);
    const range = ["get", "/kept/", "--prefix", `--consistency=${written.code === 0 ? "l" : "s"}`, "-w=json"];
    const read = await this.#place.etcdctl(member, [...patience, ...range]);
    const error = /^Error: *(.*)/m.exec(written.stderr)?.[1] ?? "it does not run";
    return {
      url: member,
      writes: written.code === 0,
      ...(written.code !== 0 && { error }),
      ...(read.code === 0 && contentOf(read.stdout)),
    };
  }

  async #look(): Promise<Look> {
    const endpoints = await Promise.all(this.#place.members.map((member) => this.#ask(member)));
    const look = { endpoints, members: endpoints.map((seen) => ({ ...seen, pid: undefined })) };
    appendFileSync(this.#transcript, `judge: ${describeLook(look)}\n`);
    return look;
  }

  async #quorate(verb: string, ...args: readonly string[]): Promise<Ended> {
    const words = [verb, ...this.#place.words, ...(verb === "doctor" ? ["--sample", "1"] : []), ...args];
    const ended = await this.#place.quorate(words);
    this.#calls.push(`${args.includes("--fix") ? "fix" : verb} ${ended.code}`);
    const output = `exit ${ended.code}\n${ended.stdout}${ended.stderr}`;
    appendFileSync(this.#transcript, `$ quorate ${words.join(" ")}\n${output}\n`);
    return ended;
  }
}
