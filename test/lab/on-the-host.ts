/** An operator who has logged in on a member's host, and runs quorate there without a file. */
import { expect } from "vitest";
import { until } from "./execute.ts";
import type { LabHost } from "./host.ts";
import { installQuorate } from "./operator-machine.ts";
import { type Ended, said } from "../support/ended.ts";

export const programs = "/opt/quorate/3.5.30";

export class OnTheHost {
  readonly host: LabHost;
  private readonly command: string;
  private readonly programs: string;

  private constructor(host: LabHost, command: string, programs: string) {
    this.host = host;
    this.command = command;
    this.programs = programs;
  }

  /** @param version of the etcd on the operator's PATH */
  static async of(host: LabHost, version = "3.5.30"): Promise<OnTheHost> {
    const command = await installQuorate(host, { version });
    await host.must("mkdir -m 777 /empty");
    return new OnTheHost(host, command, `/opt/quorate/${version}`);
  }

  #line(words: string, user: string): string {
    const home = user === "root" ? "/root" : `/home/${user}`;
    const become = `setpriv --reuid ${user} --regid ${user} --init-groups`;
    return `${become} env HOME=${home} COLUMNS=10000 PATH=$PATH:${this.programs} ${this.command} ${words} </dev/null`;
  }

  quorate(words: string, user = "root"): Promise<Ended> {
    return this.host.exec(`cd /empty; ${this.#line(words, user)}`, { timeout: 500_000 });
  }

  /** @returns all that it has printed */
  async must(words: string, code = 0, user = "root"): Promise<string> {
    const ended = await this.quorate(words, user);
    expect(ended.code, said(ended)).toBe(code);
    return `${ended.stderr}${ended.stdout}`;
  }

  /** Ends it with SIGKILL once it has printed a line that matches this basic regular expression. */
  async killAt(pattern: string, words: string): Promise<void> {
    // The job empties the log only once it runs, and until then the line of an earlier call would match.
    const script = `cd /empty; : >/root/killed.log
${this.#line(`${words} --verbose`, "root")} >/root/killed.log 2>&1 & pid=$!
until grep -q '${pattern}' /root/killed.log; do kill -0 $pid || { cat /root/killed.log; exit 1; }; sleep 0.02; done
kill -9 $pid`;
    await this.host.must(script, { timeout: 300_000 });
  }

  etcdctl(words: string): Promise<Ended> {
    return this.host.exec(`${this.programs}/etcdctl ${words}`);
  }

  async untilServing(flags: string): Promise<void> {
    await until("etcd to serve", 120_000, async () => (await this.etcdctl(`${flags} endpoint health`)).code === 0);
  }
}

/** Overwrites the whole database, as a disk that has lost its pages does. */
export const shred = (data: string): string =>
  `db=${data}/member/snap/db; head -c $(stat -c %s $db) /dev/zero | tr '\\0' Z | dd of=$db conv=notrunc status=none`;
