/** A cluster under test, in any place: the commands of its operator, and what the judge must find after them. */
import { expect } from "vitest";
import { putKeys, type Keys } from "./etcdctl.ts";
import { judgeWhole } from "./judge.ts";
import type { Driver, Terminal } from "./place.ts";
import { said, type Ended } from "../support/ended.ts";

/** `doctor --fix` with a short sample. */
export const fixWords = ["doctor", "--sample", "0.5", "--fix"] as const;

export class Cluster<Place extends Driver = Driver> {
  readonly place: Place;
  /** The place's own, unless a test takes another. Each test begins with the place's. */
  terminal: Terminal;
  /** Those that etcd has acknowledged. */
  keys: Keys = {};
  /** The place's objects, as its owner has left them. */
  objects: readonly string[] = [];
  /** Each command of the present test, with all that it printed. */
  readonly transcript: string[] = [];
  #writes = 0;

  constructor(place: Place) {
    this.place = place;
    this.terminal = place;
  }

  /** Takes the place's present objects as the owner's, after a change by the owner. */
  async acceptObjects(): Promise<void> {
    this.objects = await this.place.objects();
  }

  /** Writes five keys through the first member, which every member must have from now on. */
  async write(prefix = `kept-${(this.#writes += 1)}`): Promise<void> {
    this.keys = { ...this.keys, ...(await putKeys(this.place, this.member(0), prefix, 5)) };
  }

  member(index: number): string {
    const member = this.place.members[index];
    if (member === undefined) throw new Error(`the cluster has no member ${index}`);
    return member;
  }

  /** Runs quorate with the flags that name the cluster. */
  async run(...words: readonly string[]): Promise<Ended> {
    const args = [...words, ...this.terminal.words];
    const ended = await this.terminal.quorate(args);
    this.transcript.push(`$ quorate ${args.join(" ")}\n${said(ended)}`);
    if (this.place.password !== undefined) expect(said(ended)).not.toContain(this.place.password);
    return ended;
  }

  /** As `run`, and it must exit with 0. */
  async must(...words: readonly string[]): Promise<Ended> {
    const ended = await this.run(...words);
    expect(ended.code, said(ended)).toBe(0);
    return ended;
  }

  /** As `run`, and it must fail with this text, such as an error's code. */
  async fails(text: string, ...words: readonly string[]): Promise<Ended> {
    const ended = await this.run(...words);
    expect(said(ended)).toContain(text);
    expect(ended.code, said(ended)).not.toBe(0);
    return ended;
  }

  /** Runs `doctor --fix --yes` with a short sample. */
  fix(...flags: readonly string[]): Promise<Ended> {
    return this.run(...fixWords, "--yes", ...flags);
  }

  /** The IDs of doctor's findings. */
  async findings(...flags: readonly string[]): Promise<string[]> {
    const { stdout } = await this.run("doctor", "--json", ...flags);
    const { diagnosis } = JSON.parse(stdout) as { diagnosis: { findings: { id: string }[] } };
    return diagnosis.findings.map(({ id }) => id);
  }

  /** After this command, the judge finds the cluster whole, the owner's objects are the same, and a write is taken. */
  async expectWhole(after: Ended): Promise<void> {
    expect.soft(await this.place.objects(), "the owner's objects").toEqual(this.objects);
    expect(await judgeWhole(this.place, { keys: [this.keys] }), said(after)).toBeUndefined();
    await this.write();
  }

  /** As `expectWhole`, and the command has exited with 0. */
  async expectRepaired(after: Ended): Promise<void> {
    expect.soft(after.code, said(after)).toBe(0);
    await this.expectWhole(after);
  }
}
