/** Keeps the incidents of one cluster, and gives each entry to the log, the metrics and the notifications. */
import { generally } from "../../../base/errors/instructions.ts";
import type { ByHand } from "../../../base/errors/remedy.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { milliseconds } from "../../../base/time/monotonic.ts";
import { journalled } from "../runs/journalled.ts";
import { messageOf } from "../problems.ts";
import type { IncidentEntry, IncidentSign, RunRow } from "../state.ts";
import type { Watched } from "../watched.ts";
import { runDoctor, seeDoctor } from "../../../jobs/heal/decision.ts";
import {
  addEntry,
  adviceNow,
  causeNow,
  entryLine,
  findingsOf,
  isNews,
  openIn,
  withIncident,
  type Trouble,
} from "./incidents.ts";
import type { StoredIncident } from "../../../jobs/heal/stored.ts";
import { withCauses, withSigns, type Sign } from "./incident-story.ts";

export type Entry = Omit<IncidentEntry, "at">;

/** A time in which the cluster has had one kind of trouble, or none. */
interface Phase {
  readonly trouble: Trouble | undefined;
  readonly began: number;
  /** The same time, by the monotonic clock. */
  readonly since: number;
  readonly signs: readonly IncidentSign[];
}

export class IncidentLog {
  #phase: Phase | undefined;
  private readonly watched: Watched;

  constructor(watched: Watched) {
    this.watched = watched;
  }

  get all(): StoredIncident[] {
    return this.watched.memory.incidents ?? [];
  }

  get open(): StoredIncident | undefined {
    return openIn(this.all);
  }

  /**
   * An incident begins and ends when that has lasted for `afterMs`. While healing has a run, none does.
   * @param signs undefined during a run, which stops members on purpose
   */
  follow(trouble: Trouble | undefined, afterMs: number, isActing: boolean, signs?: readonly Sign[]): void {
    const now = Date.now();
    if (this.#phase === undefined || isActing || this.#phase.trouble?.topic !== trouble?.topic)
      this.#phase = { trouble, began: now, since: milliseconds(), signs: [] };
    const { began, since } = this.#phase;
    this.#phase = {
      trouble: trouble && { ...trouble, member: this.#phase.trouble?.member ?? trouble.member },
      began,
      since,
      signs: withSigns(this.#phase.signs, signs?.map((sign) => ({ ...sign, at: now })) ?? []),
    };
    if (!isActing && milliseconds() - since >= afterMs) this.#settle();
    const { open } = this;
    if (open === undefined || open.topic !== trouble?.topic) return;
    open.cause = causeNow(open, this.watched.examiner.diagnosis);
    if (signs !== undefined) this.#extend(open, this.#phase.signs);
  }

  #extend(open: StoredIncident, signs: readonly IncidentSign[]): void {
    const before = JSON.stringify([open.signs, open.causes]);
    open.signs = withSigns(open.signs ?? [], signs);
    open.causes = withCauses(open.causes ?? [], findingsOf(open, this.watched.examiner.diagnosis));
    if (JSON.stringify([open.signs, open.causes]) !== before) this.watched.wake("save");
  }

  #settle(): void {
    const { open, watched } = this;
    if (this.#phase === undefined || open?.topic === this.#phase.trouble?.topic) return;
    const { trouble, began } = this.#phase;
    if (open !== undefined) {
      open.ended = Math.max(open.began, began);
      open.left = undefined;
    }
    if (trouble !== undefined) {
      watched.memory.incidents = withIncident(this.all, trouble, began);
      watched.wake("spares");
    }
    watched.wake("save", "alerts");
  }

  /** More than waiting cannot be put off until the trouble has lasted. */
  beginNow(): void {
    if (this.#phase?.trouble !== undefined) this.#settle();
  }

  /** @param left what a person has to do now. In place of a referral to doctor, doctor's own advice is kept. */
  leave(left: string | ByHand | undefined): void {
    const { open, watched } = this;
    if (open === undefined) return;
    const advice = left === seeDoctor ? adviceNow(open, watched.examiner.diagnosis) : left;
    open.left = this.#inWords(advice === seeDoctor ? runDoctor : advice);
  }

  #inWords(advice: string | ByHand | undefined): string | undefined {
    if (typeof advice !== "object") return advice;
    const connection = this.watched.loaded?.connection;
    return (connection === undefined ? generally(advice) : adviceFor(connection, advice)).next;
  }

  /** A decision that starts no run gets a journal of its own. @param left what a person has to do */
  async decided(entry: Entry, left: string | ByHand | undefined): Promise<void> {
    const { open, watched } = this;
    if (open === undefined) return;
    this.leave(left);
    if (!isNews(open, { ...entry, at: 0 })) return;
    const run = watched.duty?.role === "standby" ? undefined : await this.#journal(entry, open.left);
    this.enter({ ...entry, run });
  }

  /** For a decision or a run of healing. */
  enter(entry: Entry): void {
    const { watched } = this;
    const { kind, reason } = entry;
    // The last steps of a run that was cut short may follow the end of its incident.
    const [newest] = this.all;
    if (newest !== undefined) addEntry(newest, { at: Date.now(), ...entry });
    const { decisions } = watched.healer.memory;
    const counter = decisions.find((one) => one.kind === kind && one.reason === reason.id);
    if (counter === undefined) decisions.push({ kind, reason: reason.id, count: 1 });
    else counter.count += 1;
    watched.log(kind === "failed" || kind === "not-acting" ? "warn" : "info", entryLine(entry));
    watched.wake("save", "alerts");
  }

  /** For a run that a person has started. One that has ended before the incident was opened is missed. */
  noteRun({ run, at, command, operator, outcome, loses, hasMovedData }: RunRow): void {
    const { open } = this;
    if (open === undefined || at < open.began) return;
    // An incident stays open for a while after its trouble has ended.
    const isLater = this.#phase !== undefined && this.#phase.trouble === undefined && at > this.#phase.began;
    if (isLater && !open.entries.some((entry) => entry.run === run)) return;
    const reason = { id: "run", text: `${operator}: ${command}` };
    const kinds: IncidentEntry["kind"][] = ["acting"];
    // A degraded run has made its change. What remains, such as an alarm, is the incident's own trouble.
    const hasWorked = outcome === "done" || outcome === "degraded";
    if (outcome !== "running") kinds.push(hasWorked ? "done" : "failed");
    // The run that finishes a failed repair names no loss, since it gives up nothing more.
    const hasLost = hasWorked || hasMovedData === true;
    if (hasLost && loses !== undefined && open.losses?.some((loss) => loss.run === run) !== true)
      open.losses = [...(open.losses ?? []), { run, text: loses }];
    for (const kind of kinds) {
      const entry = { at: kind === "acting" ? at : Date.now(), kind, reason, run };
      if (isNews(open, entry)) addEntry(open, entry);
    }
  }

  /** @returns the name of the run; undefined when it cannot be written, which must not keep the entry from a person */
  async #journal(entry: Entry, left: string | undefined): Promise<string | undefined> {
    const { watched } = this;
    const command = `quorate serve (healing: ${entry.kind}, ${entry.reason.id})`;
    const context = { command, listen: () => undefined, signal: watched.signal };
    const lines = [entryLine(entry), ...(left === undefined ? [] : [`next: ${left}`])];
    try {
      const { run } = await watched.asking((cluster) =>
        journalled(cluster, context, async (note) => lines.forEach((line) => note(line))),
      );
      return run;
    } catch (error) {
      watched.log("error", `a decision of healing is in no journal: ${messageOf(error)}`);
      return undefined;
    }
  }
}
