/** The command of each operation, and what must be true once it has succeeded. */
import { writeFileSync } from "node:fs";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import type { Answer } from "../lives/answer.ts";
import { application } from "../lives/clients.ts";
import { complain } from "../lives/verdicts.ts";
import type { Certificate } from "./certificates.ts";
import type { Machine } from "./machine.ts";
import type { Team } from "./team.ts";

export interface Job {
  readonly words: readonly string[];
  /** `key`: a signature of the CA. `members`: a plan, which may have to wait for a sick member. */
  readonly needs: readonly ("key" | "members")[];
  /** It may succeed with exit code 3. */
  readonly mayLeaveAdvice?: boolean;
  /** The person whom it shuts out. */
  readonly revokes?: Machine;
  /** Only the application gets a new certificate when the change of the CA waits. */
  readonly dropsClients?: boolean;
  onStart?(machine: Machine): void;
  /** Called for each run that was not refused, also if it has done only a part. */
  onAnswer?(machine: Machine, answer: Answer): Promise<void> | void;
  /** Called once the cluster is healthy again. */
  verify?(): Promise<void> | void;
}

export const upJob = (): Job => ({ words: ["up", "--yes"], needs: ["members"] });

export const planJob = (): Job => ({ words: ["plan"], needs: [] });

export const backupJob = (): Job => ({ words: ["backup"], needs: [] });

export const restoreJob = (): Job => ({ words: ["restore", "--yes"], needs: ["members"] });

export function issueJob(team: Team, name: string): Job {
  const files = { name, directory: team.clients.newDirectory() };
  return {
    words: ["certs", "issue", name, "--out", files.directory],
    needs: ["key"],
    async onAnswer({ hostname }) {
      await team.certificates.add(name, files);
      if (name === application) team.clients.add(files);
      team.events.push({ action: "issued", name, machines: [hostname] });
    },
  };
}

/** A build without people has one certificate for all, and exports the CA's key unless it is told not to. */
export async function exportJob(team: Team, to: Machine): Promise<Job> {
  const stem = team.clients.newDirectory();
  const secret = { file: `${stem}.age`, identity: `${stem}.txt` };
  const identity = await generateX25519Identity();
  writeFileSync(secret.identity, `${identity}\n`, { mode: 0o600 });
  const ofPerson = ["--for", to.actor, ...(to.hasCaKey ? ["--with-ca-key"] : [])];
  const flags = team.hasPeople ? ofPerson : to.hasCaKey ? [] : ["--without-ca-key"];
  return {
    words: ["state", "export", secret.file, ...flags, "--recipient", await identityToRecipient(identity)],
    needs: ["key"],
    async onAnswer({ hostname }) {
      team.events.push({ action: "exported", name: to.actor, machines: [hostname] });
      team.caChange?.told.add(to);
      await to.receive(secret);
      to.certificate = await team.certificates.add(to.actor, to.ownFiles);
    },
  };
}

export function revokeJob(team: Team, whom: Machine | string): Job {
  const person = typeof whom === "string" ? undefined : whom;
  const name = typeof whom === "string" ? whom : team.hasPeople ? whom.actor : "root";
  const event = { action: "revoked", name, machines: new Array<string>() } as const;
  let named: Certificate[] = [];
  return {
    words: ["certs", "revoke", name, "--reason", "withdrawn", "--yes"],
    needs: ["key", "members"],
    // Whoever has the CA's key is only shut out by a new CA.
    mayLeaveAdvice: person?.hasCaKey === true,
    ...(person && { revokes: person }),
    onStart({ hostname }) {
      event.machines.push(hostname);
      named = name === "root" ? [person!.certificate!] : team.certificates.of(name);
      for (const one of named) if (one.revocation === "none") one.revocation = "tried";
    },
    onAnswer() {
      for (const one of named) one.revocation = "stored";
      if (person !== undefined) person.isRevoked = true;
      if (!team.events.includes(event)) team.events.push(event);
    },
  };
}

export async function renewJob(team: Team): Promise<Job> {
  const before = new Set((await team.certificates.probe()).served.values());
  let isWhole = false;
  return {
    words: ["certs", "renew", "--force", "--yes"],
    needs: ["key", "members"],
    onAnswer: (_, { code }) => void (isWhole = code === 0),
    async verify() {
      const stale = [...(await team.certificates.probe()).served].filter(([, serial]) => before.has(serial));
      if (isWhole) complain(stale.map(([address]) => `${address} presents its certificate from before the renewal`));
    },
  };
}

export function rotationJob(team: Team, dropsClients: boolean): Job {
  const old = team.clients.application;
  return {
    words: ["certs", "rotate-ca", "--yes"],
    needs: ["members"],
    dropsClients,
    onStart(machine) {
      if (team.changer === undefined && !team.isShutOut(machine))
        team.caChange = { by: machine, from: team.certificates.newestAuthority, told: new Set(), isOver: false };
    },
    async verify() {
      if (await team.judge.letsIn(old)) complain(["a client of the dropped CA has access"]);
    },
  };
}
