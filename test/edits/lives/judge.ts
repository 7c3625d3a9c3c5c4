/** Judges a cluster by etcdctl, over new connections, and by /proc. It never asks quorate. */
import { setTimeout as pause } from "node:timers/promises";
import type { Transcript } from "../../cases/transcript.ts";
import { writtenPrefix } from "../../cases/writer.ts";
import type { Client, Clients } from "./clients.ts";
import type { Member } from "./cluster-file.ts";
import type { Ledger } from "./ledger.ts";
import { etcdOn, runningOn } from "./processes.ts";
import type { Site } from "./site.ts";
import { complain, lostWrites, otherMembers, unmetSettings } from "./verdicts.ts";

const quorum = 2;
const readSeconds = 3;

/** A refused client tries until its time is over, so only the newest ones are asked. */
const mostRefusedClients = 3;

/** Asks again while there are complaints, since an election or a start may be under way. */
async function patiently(seconds: number, ask: () => Promise<string[]>): Promise<string[]> {
  const deadline = performance.now() + seconds * 1000;
  for (;;) {
    const complaints = await ask();
    if (complaints.length === 0 || performance.now() > deadline) return complaints;
    await pause(500);
  }
}

export class Judge {
  private readonly site: Site;
  private readonly clients: Clients;
  private readonly ledger: Ledger;
  private readonly transcript: Transcript;

  constructor(site: Site, clients: Clients, ledger: Ledger, transcript: Transcript) {
    this.site = site;
    this.clients = clients;
    this.ledger = ledger;
    this.transcript = transcript;
  }

  /** Every cluster of a life has three voters, or two that it both needs. */
  get runsQuorum(): boolean {
    return this.site.usedHosts.filter((host) => etcdOn(host) !== undefined).length >= quorum;
  }

  /** @returns nothing if the member does not answer a linearizable read */
  async keysOf(member: Member): Promise<Set<string> | undefined> {
    if (etcdOn(this.site.hostOf(member)) === undefined) return undefined;
    const args = ["get", writtenPrefix, "--prefix", "--keys-only"];
    const { code, stdout } = await this.site.etcdctl(this.clients.application, [member], args, readSeconds);
    return code === 0 ? new Set(stdout.split("\n")) : undefined;
  }

  /** @returns why these members do not serve @throws Complaint if one serves without an acknowledged write */
  async unserved(members: readonly Member[]): Promise<string[]> {
    const { owed } = this.ledger;
    const reads = members.map(async (member) => {
      const keys = await this.keysOf(member);
      if (keys === undefined) return [`${member.name} does not serve the application`];
      complain(lostWrites(member.name, owed, keys));
      return [];
    });
    return (await Promise.all(reads)).flat();
  }

  /** @returns why the cluster is not that of the file, with every member serving; nothing if it is */
  async ailments(patienceSeconds = 0): Promise<string[]> {
    const { file } = this.site;
    const found = await patiently(patienceSeconds, async () => {
      const unserved = await this.unserved(file.members);
      if (unserved.length > 0) return unserved;
      const list = await this.site.etcdctl(this.clients.application, file.members, ["member", "list"], readSeconds);
      return list.code === 0 ? otherMembers(file, list.stdout) : ["the member list cannot be read"];
    });
    this.transcript.note(`judge: ${found.join("; ") || `healthy, with ${this.ledger.owed.length} writes`}`);
    return found;
  }

  /** These members run as the file says. */
  unmet(members: readonly Member[]): string[] {
    return members.flatMap((member) => unmetSettings(this.site.file, member, runningOn(this.site.hostOf(member))));
  }

  stillRunning(members: readonly Member[]): string[] {
    const running = members.filter((member) => etcdOn(this.site.hostOf(member)) !== undefined);
    return running.map(({ name }) => `${name} still runs`);
  }

  async servesClients(patienceSeconds: number): Promise<boolean> {
    const { application } = this.clients;
    const ask = async () => ((await this.#reads(application, this.site.file.members)) ? [] : ["not served"]);
    return (await patiently(patienceSeconds, ask)).length === 0;
  }

  /** Whether any member lets the client in, even if the client has to ignore who the member is. */
  async letsIn(client: Client): Promise<boolean> {
    const args = ["get", "/probe", "--consistency=s", "--insecure-skip-tls-verify"];
    return (await this.site.etcdctl(client, this.site.file.members, args, 1)).code === 0;
  }

  async gainedAccess(): Promise<string[]> {
    const refused = this.clients.with("revoked", "of a dropped CA").slice(-mostRefusedClients);
    const complaints = refused.map(async (client) =>
      (await this.letsIn(client)) ? [`the client ${client.name}, which is ${client.access}, has access`] : [],
    );
    return (await Promise.all(complaints)).flat();
  }

  /** For a healthy cluster, which has served the application just now. */
  async lostAccess(): Promise<string[]> {
    const guests = this.clients.with("allowed").filter((client) => client !== this.clients.application);
    const complaints = guests.flatMap((client) =>
      this.site.file.members.map((member) =>
        patiently(5, async () =>
          (await this.#reads(client, [member])) ? [] : [`${member.name} refuses the client ${client.name}`],
        ),
      ),
    );
    return (await Promise.all(complaints)).flat();
  }

  async #reads(client: Client, members: readonly Member[]): Promise<boolean> {
    return (await this.site.etcdctl(client, members, ["get", "/probe"], readSeconds)).code === 0;
  }
}
