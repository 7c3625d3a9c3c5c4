/** Asks every machine what it believes, and compares that with the members and with the life so far. */
import type { Answer } from "../lives/answer.ts";
import type { Certificate, Sight } from "./certificates.ts";
import { rowsOf, undoneRevocation, unloggedEvents, untrueRows, type AccessEntry, type Row } from "./listing.ts";
import type { Machine } from "./machine.ts";
import { wordsOf } from "./refusals.ts";
import type { Team } from "./team.ts";

interface Listing {
  readonly certificates?: readonly Row[];
  readonly access?: readonly AccessEntry[];
}

const listingIn = ({ documents }: Answer): Listing => (documents[0] ?? {}) as Listing;

/** A member that starts or ends between the two probes may have been in either state when quorate asked it. */
const isSteady = (before: Sight, after: Sight): boolean =>
  [...before.served.keys()].sort().join() === [...after.served.keys()].sort().join();

const mostAttempts = 3;

/** Judges `quorate certs` on each machine that is not shut out. */
export async function auditCertificates(team: Team, attempt = 1): Promise<void> {
  const { certificates } = team;
  const machines = team.joined.filter((machine) => !team.isShutOut(machine));
  const before = await certificates.probe();
  team.find([...before.enforcements.values()].flatMap(undoneRevocation));
  const answers = await Promise.all(machines.map((machine) => machine.look(["certs"])));
  const sight = team.faults.present === undefined ? before : await certificates.probe();
  if (!isSteady(before, sight)) {
    if (attempt === mostAttempts) throw new Error("members keep starting and ending while the judge asks them");
    return await auditCertificates(team, attempt + 1);
  }
  team.transcript.note(`judge: ${describeSight(sight)}`);
  const listings = answers.map((answer) => listingIn(answer).certificates);
  for (const one of certificates.all.filter(({ revocation }) => revocation === "tried")) {
    const isListed = listings.some((rows = []) => rowsOf(rows, one.serial).some(({ revoked }) => revoked));
    if (isListed || (one.refusedOn.size > 0 && isOfNewestCa(team, one))) one.revocation = "stored";
  }
  for (const [index, machine] of machines.entries()) {
    const [answer, rows] = [answers[index]!, listings[index]];
    const isExcused = team.hasOldCa(machine) && wordsOf(answer).includes("E_TRUST_REPLACED");
    const refusal = isExcused ? [] : [`lists nothing: ${wordsOf(answer)}`];
    const complaints = rows === undefined ? refusal : untruths(team, rows, sight);
    team.find(complaints.map((complaint) => `\`certs\` on ${machine.actor} ${complaint}`));
  }
}

const isOfNewestCa = ({ certificates }: Team, one: Certificate): boolean =>
  one.authority === certificates.newestAuthority;

/** The members refuse the certificates of a dropped CA without any revocation, so those are not compared. */
function untruths(team: Team, rows: readonly Row[], { enforcements, served }: Sight): string[] {
  const compared = [...enforcements].filter(([one]) => isOfNewestCa(team, one));
  const unlisted = [...served].filter(([, serial]) => rowsOf(rows, serial).length === 0);
  return [
    ...compared.flatMap(([{ revocation }, seen]) => untrueRows(rows, { ...seen, revocation })),
    ...unlisted.map(([address]) => `does not list the certificate that ${address} presents`),
  ];
}

function describeSight({ served, enforcements }: Sight): string {
  const refused = [...enforcements.values()].filter(({ refusing }) => refusing.length > 0);
  const lines = refused.map(({ holder, serial, refusing }) => `${refusing.length} refuse ${holder} ${serial}`);
  return [`${served.size} members answer`, ...lines].join("; ");
}

/** Judges the list `access` of `quorate log --hosts`. */
export async function auditLog(team: Team, machine: Machine): Promise<void> {
  const answer = await machine.look(["log", "--hosts"]);
  const entries = listingIn(answer).access;
  const complaints = entries === undefined ? ["has no list `access`"] : unloggedEvents(entries, team.events);
  team.find(complaints.map((complaint) => `\`log --hosts\` on ${machine.actor} ${complaint}`));
}
