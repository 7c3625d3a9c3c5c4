/** The operator of a case runs the first command that doctor prints, and answers at most one question. */
import { copyFileSync, existsSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { withoutSudo } from "../harness/advice/commands.ts";
import { consenting, withName, withYes } from "../harness/advice/consent.ts";
import type { Timed } from "../lab/execute.ts";
import { hasLostHosts, stepsToFirstCommand, type DoctorAnswer } from "./advice.ts";
import { placeOf, quorumOf, survivorsOf, victimsOf, type RepairCase } from "./case.ts";
import type { Complaint } from "../harness/judge.ts";
import { rootPassword } from "./settings.ts";
import type { Shell } from "./site.ts";
import type { Transcript } from "../cases/transcript.ts";

/** A case's directory has the evidence of the last examination under this name. */
export const bundleName = "bundle.json";

const limitsMs = { units: 200_000, docker: 300_000, pods: 480_000 };
const limitPerMegabyteMs = 2_000;

const outputOf = ({ stdout, stderr }: Timed): string => `${stdout}\n${stderr}`;

/** Exit code 3 says that something is left to do, and etcdctl decides whether that matters. */
function complaintAbout(verb: string | undefined, ended: Timed): Complaint {
  if (ended.code === 0 || ended.code === 3) return undefined;
  const error =
    /^(?!!).*\bE_[A-Z_]+\b.*$/m.exec(outputOf(ended))?.[0] ?? outputOf(ended).trim().split("\n").at(-1) ?? "";
  return `${verb} exits with ${ended.code}: ${error.trim().replaceAll(/ +/g, " ").slice(0, 200)}`;
}

export class Operator {
  /** The repairs that were run and the answer that was given, in their order. */
  readonly acts: string[] = [];
  hasRunRepair = false;
  /** A command that was killed at its time limit may have left processes in the lab. */
  hasKilledCommand = false;
  /** The verdicts, by the command that was rehearsed. */
  readonly #rehearsals = new Map<string, "would work" | "not fully tried" | "would not work">();
  #hasAnswered = false;
  #hasUnreadBundle = false;
  private readonly shell: Shell;
  private readonly one: RepairCase;
  private readonly transcript: Transcript;

  constructor(shell: Shell, one: RepairCase, transcript: Transcript) {
    this.shell = shell;
    this.one = one;
    this.transcript = transcript;
  }

  async backUp(): Promise<Complaint> {
    return complaintAbout("backup", await this.#run(["backup", ...this.shell.target()]));
  }

  /** Rehearses the repair that the case's fault will need, with the hosts that it will need. */
  async rehearse(): Promise<void> {
    const { one, shell } = this;
    const survivors = survivorsOf(one);
    const isOfOne = survivors.length >= quorumOf(one);
    const ofAll = survivors[0] === undefined ? ["restore"] : ["recover", "--from", survivors[0]];
    const repair = isOfOne ? ["rebuild", ...victimsOf(one)] : ofAll;
    const isOnItsHost = one.members === 1 || (isOfOne && one.fault !== "gone");
    const target = (isOnItsHost ? undefined : shell.everyHost?.()) ?? shell.target();
    // What is left of damaged data may be enough for a recovery, which then comes before a restore.
    const maySalvage = survivors.length === 0 && (one.fault === "wal" || one.fault === "database");
    for (const words of maySalvage ? [repair, ["recover"]] : [repair]) {
      const { code, stdout } = await this.#run([...words, "--rehearse", ...target]);
      const otherwise = stdout.includes("It is not fully tried") ? "not fully tried" : "would not work";
      this.#rehearsals.set(words[0]!, code === 0 ? "would work" : otherwise);
    }
  }

  /** The verdict on the repair that has run, or else the first one. */
  get rehearsal() {
    return this.#rehearsals.get(this.acts.at(-1)?.split(" ")[0] ?? "") ?? [...this.#rehearsals.values()][0];
  }

  /** @param isWhole tells whether a command that reports success has left nothing to ask about */
  async repair(isWhole: () => Promise<boolean>, target: readonly string[] = this.shell.target()): Promise<Complaint> {
    const { answer, ended: examined } = await this.examine(target);
    const steps = answer === undefined ? [] : stepsToFirstCommand(answer, this.one);
    const offer = (answer?.repair.kind ?? "none") === "none" ? [] : ["quorate", "doctor", "--fix", ...target];
    const command = this.one.command === "fix" ? offer : (steps.at(-1)?.commands[0] ?? offer);
    const [program, ...printed] = withoutSudo(command);
    const isRunnable = program === "quorate";
    const asked = isRunnable
      ? steps.map((step) => step.text).join("\n")
      : ((await this.readText()) ?? outputOf(examined));
    if (this.#asksForHosts(asked)) return await this.repair(isWhole, this.#answerHosts());
    if (!isRunnable && !this.#asksWhoIsGone(asked)) {
      if (program !== undefined) return `the first command is a step by hand: ${command.join(" ")}`;
      return `doctor advises no command: ${answer?.diagnosis.summary ?? complaintAbout("doctor", examined)}`;
    }
    const args = isRunnable ? printed : this.#answerGone(["recover", ...target]);
    const ended = await this.#consenting(args, answer?.repair.mayLoseData === true ? answer.cluster : undefined);
    const output = outputOf(ended);
    const [wantsHosts, wantsGone] = [this.#asksForHosts(output), this.#asksWhoIsGone(output)];
    if (!(wantsHosts || wantsGone) || (await isWhole())) return complaintAbout(args[0], ended);
    // With every host that is left in sight, their names would add nothing.
    const seesAll = this.one.fault === "gone" && this.one.members - victimsOf(this.one).length === 1;
    if (wantsHosts && !(wantsGone && seesAll)) return await this.repair(isWhole, this.#answerHosts());
    const recovery = this.#answerGone(args[0] === "recover" ? args : ["recover", ...target]);
    return complaintAbout("recover", await this.#consenting(recovery));
  }

  /** The JSON has the steps with their conditions. */
  async examine(target: readonly string[]): Promise<{ answer?: DoctorAnswer; ended: Timed }> {
    const [made, kept] = [join(this.shell.directory, bundleName), join(this.transcript.directory, bundleName)];
    rmSync(made, { force: true });
    if (existsSync(kept)) renameSync(kept, join(this.transcript.directory, `first-${bundleName}`));
    const ended = await this.#run(["doctor", ...target, "--sample", "0.5", "--json", "--bundle", bundleName]);
    this.#hasUnreadBundle = existsSync(made);
    if (this.#hasUnreadBundle) copyFileSync(made, kept);
    const answer = JSON.parse(ended.stdout || "{}") as DoctorAnswer | { readonly diagnosis?: undefined };
    return answer.diagnosis === undefined ? { ended } : { answer, ended };
  }

  /** Prints the last examination for people, once. That starts quorate again, so a case that goes well does without. */
  async readText(): Promise<string | undefined> {
    if (!this.#hasUnreadBundle) return undefined;
    this.#hasUnreadBundle = false;
    return (await this.#runExactly(["doctor", bundleName, "--verbose"], {})).stdout;
  }

  #asksForHosts(text: string): boolean {
    return !this.#hasAnswered && this.shell.everyHost !== undefined && text.includes("--ssh");
  }

  #asksWhoIsGone(text: string): boolean {
    return !this.#hasAnswered && hasLostHosts(this.one) && text.includes("--gone");
  }

  #answerHosts(): readonly string[] {
    this.#hasAnswered = true;
    this.acts.push("answers --ssh");
    return this.shell.everyHost?.() ?? [];
  }

  #answerGone(args: readonly string[]): string[] {
    this.#hasAnswered = true;
    this.acts.push("answers --gone");
    const others = args.filter((word, index) => word !== "--gone" && args[index - 1] !== "--gone");
    return [...others, ...victimsOf(this.one).flatMap((member) => ["--gone", member])];
  }

  /** @param cluster its name, if doctor has said that writes may be lost */
  async #consenting(args: readonly string[], cluster?: string): Promise<Timed> {
    this.hasRunRepair = true;
    this.acts.push(args.join(" ").replaceAll(/ --(ssh|kube|container|user|here) \S+/g, ""));
    const agreed = cluster === undefined ? withYes(args) : withName(args, cluster);
    return await consenting((given) => this.#run(given), agreed);
  }

  #run(args: readonly string[]): Promise<Timed> {
    if (this.one.security !== "password") return this.#runExactly(args, {});
    writeFileSync(join(this.shell.directory, "password"), rootPassword, { mode: 0o600 });
    const user = args.includes("--user") ? [] : ["--user", "root"];
    return this.#runExactly([...args, ...user], { QUORATE_PASSWORD_FILE: "password" });
  }

  async #runExactly(args: readonly string[], env: Readonly<Record<string, string>>): Promise<Timed> {
    const limitMs = limitsMs[placeOf(this.one)] + (this.one.megabytes ?? 0) * limitPerMegabyteMs;
    this.transcript.note(`$ quorate ${args.join(" ")}`);
    const ended = await this.shell.quorate(args, env, limitMs);
    this.hasKilledCommand ||= ended.took >= limitMs;
    const stdout = args.includes("--json") ? `${ended.stdout.replaceAll(/\n\s*/g, "")}\n` : ended.stdout;
    this.transcript.note(`exit ${ended.code}\n${stdout}${ended.stderr}`);
    return ended;
  }
}
