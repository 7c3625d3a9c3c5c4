/** What the operator does in each kind of operation. */
import { hasRun, type Answer } from "./answer.ts";
import { application } from "./clients.ts";
import { disks, edited, toggled, withPath, type LifeFile } from "./cluster-file.ts";
import type { Blow, Commands, Scene } from "./commands.ts";
import { seats, type Operation, type Turn } from "./life.ts";
import type { Operator, Task } from "./operator.ts";
import { complain, silentUndo } from "./verdicts.ts";

type Of<Kind> = Extract<Operation, { readonly kind: Kind }>;

/** Only a healthy cluster is asked for. */
const nothingElse: Task = { words: ["up"], isDone: () => true };

export class Performance {
  readonly #before: LifeFile;
  readonly #blow: Blow | undefined;
  private readonly scene: Scene;
  private readonly commands: Commands;
  private readonly operator: Operator;
  private readonly turn: Turn;
  private readonly number: number;

  /** @param number of the turn in its life, which makes new names unique */
  constructor(scene: Scene, commands: Commands, operator: Operator, turn: Turn, number: number) {
    this.scene = scene;
    this.commands = commands;
    this.operator = operator;
    this.turn = turn;
    this.number = number;
    const { fault } = turn;
    this.#before = scene.site.file;
    this.#blow = fault && { fault, member: scene.site.memberIn(fault.kind === "kill" ? 0 : fault.seat) };
  }

  async perform(): Promise<void> {
    const { operation } = this.turn;
    const { file } = this.scene.site;
    switch (operation.kind) {
      case "edit":
        return await this.#apply(toggled(file, operation.edit));
      case "data":
      case "wal":
        return await this.#apply(withPath(file, operation.kind, operation.of, this.#newPath(operation.kind)));
      case "user":
        return await this.#apply(edited(file, { "service.user": `store${this.number}` }));
      case "successor":
        await this.scene.site.nameSuccessor(
          operation.seat,
          operation.name === "new" ? `new-${this.number}` : undefined,
        );
        return await this.#apply(this.scene.site.file);
      case "backup":
      case "restore":
        return await this.#perform({ words: [operation.kind] });
      case "recover":
        return await this.#recover(operation);
      case "rotate-ca":
        return await this.#rotateCa();
      case "issue":
        await this.operator.issue(`guest-${this.number}`, this.#blow);
        return await this.operator.finish(nothingElse);
      case "revoke":
        return await this.#revoke();
      case "undo":
        return await this.#undo(operation);
      case "stop":
        return await this.#stopAndStart(["stop"]);
      case "stop-member":
        return await this.#stopAndStart(["stop", this.scene.site.memberIn(operation.seat).name]);
      case "colleague":
        return await this.#letColleague(operation);
    }
  }

  /** In every other turn the data directory is a mount point, with `lost+found` in it. */
  #newPath(field: "data" | "wal"): string {
    const isFree = !this.scene.site.hasUsedWholeDisk;
    if (field === "wal" || this.number % 2 === 0 || !isFree) return `${disks.shared}/${field}-${this.number}`;
    this.scene.site.hasUsedWholeDisk = true;
    return disks.whole;
  }

  #afterKill(): void {
    const { site, transcript } = this.scene;
    if (this.turn.fault?.kind !== "kill") return;
    const { edit } = this.turn.fault;
    transcript.note(`fault: quorate was killed, and the file changes again: ${edit}`);
    // The successors of lost hosts stay.
    const back = this.turn.operation.kind === "recover" ? site.file : this.#before;
    const file = edit === "back" ? back : toggled(site.file, edit);
    this.operator.hasEdits ||= JSON.stringify(file) !== JSON.stringify(site.file);
    this.commands.writer!.formerMembers = [...this.commands.writer!.formerMembers, ...site.file.members];
    site.write(file);
  }

  #perform(task: Pick<Task, "words" | "isDone">): Promise<void> {
    return this.operator.perform({ ...task, blow: this.#blow, afterKill: () => this.#afterKill() });
  }

  async #apply(file: LifeFile): Promise<void> {
    this.scene.site.write(file);
    this.operator.hasEdits = true;
    await this.#perform({ words: ["up"] });
  }

  /** The writes that the survivor has not been seen to have are those that the plan calls possibly lost. */
  async #recover({ survivor, loss }: Of<"recover">): Promise<void> {
    const { site, hosts, judge, ledger, transcript } = this.scene;
    const lostSeats = seats.filter((seat) => seat !== survivor);
    const lost = lostSeats.map((seat) => site.memberIn(seat));
    const seen = ledger.lastRevision;
    complain(await judge.unserved([site.memberIn(survivor)]));
    transcript.note(`fault: ${lost.map(({ name }) => name).join(" and ")} are lost: ${loss}`);
    for (const member of lost) {
      if (loss === "emptied") await hosts.empty(member);
      else if (loss === "off") await hosts.switchOff(member);
      else await hosts.loseDisks(member);
    }
    await this.commands.writer!.attempt;
    ledger.giveUp({ after: seen, before: Infinity });
    const gone = loss === "emptied" ? [] : lost.flatMap(({ name }) => ["--gone", name]);
    if (loss !== "emptied") for (const seat of lostSeats) await site.nameSuccessor(seat);
    await this.#perform({ words: ["recover", ...gone], isDone: () => judge.servesClients(0) });
  }

  async #rotateCa(): Promise<void> {
    const { clients, judge } = this.scene;
    const old = clients.with("allowed");
    for (const client of old) client.access = "changing";
    const isDone = (): boolean => !old.includes(clients.application) && this.operator.hasSucceeded("up", "rotate-ca");
    await this.#perform({ words: ["certs", "rotate-ca"], isDone });
    for (const client of old) client.access = "of a dropped CA";
    complain(await judge.gainedAccess());
  }

  async #revoke(): Promise<void> {
    const { clients, judge } = this.scene;
    const guests = () => clients.with("allowed").filter(({ name }) => name !== application);
    if (guests().length === 0) await this.operator.issue(`guest-${this.number}`);
    const guest = guests()[0]!;
    guest.access = "changing";
    const isDone = async (): Promise<boolean> => this.operator.hasSucceeded("revoke") || !(await judge.letsIn(guest));
    await this.#perform({ words: ["certs", "revoke", guest.name], isDone });
    guest.access = "revoked";
    // The newest clients are asked first.
    clients.all.push(...clients.all.splice(clients.all.indexOf(guest), 1));
    complain(await judge.gainedAccess());
  }

  /** A refusal is a right end. Once the file has gone back, the cluster must follow it. */
  async #undo({ run }: Of<"undo">): Promise<void> {
    const lasting = run === "lasting" ? this.commands.lastLastingRun : undefined;
    const answer = await this.#tryOnce(["undo", ...(lasting === undefined ? [] : [lasting.run])]);
    if (lasting !== undefined) complain(silentUndo(lasting.verb, answer));
    const { auth } = this.scene.site.file;
    for (const client of this.scene.clients.with("allowed"))
      if (auth !== undefined && auth.users?.[client.name] === undefined) client.access = "changing";
    const isChanged = JSON.stringify(this.scene.site.file) !== JSON.stringify(this.#before);
    this.operator.hasEdits ||= answer.code !== 0 && (isChanged || hasRun(answer));
    await this.operator.finish(nothingElse, hasRun(answer) ? { ...answer, words: ["up"] } : undefined);
  }

  async #stopAndStart(words: readonly string[]): Promise<void> {
    await this.commands.mustRun(words);
    await this.#perform({ words: ["up"] });
  }

  /** The colleague gives up after one command, and then gets the newest records. */
  async #letColleague({ command }: Of<"colleague">): Promise<void> {
    const { site } = this.scene;
    site.write(site.file, "colleague");
    await this.#tryOnce(command.split(" "), "colleague");
    await this.operator.finish(nothingElse);
    site.shareRecords();
  }

  async #tryOnce(words: readonly string[], desk: "operator" | "colleague" = "operator"): Promise<Answer> {
    const answer = await this.commands.run(words, { desk, blow: this.#blow });
    if (answer.code === undefined) this.#afterKill();
    return answer;
  }
}
