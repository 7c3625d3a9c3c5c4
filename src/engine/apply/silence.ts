/** Says what a run waits for, so that it is never silent for long. */
import type { Stage } from "../plan/plan.ts";
import { kindOf, type Step } from "../steps/kinds.ts";
import { longestSilenceMs, type Emit, type EventBody } from "./events.ts";

/** Events that only some views show. */
const quiet: readonly EventBody["type"][] = ["step-started", "step-progress", "step-done"];

/** The step starts a member or, having a guard and no risk, waits until members serve. */
function awaitsMembers(step: Step): boolean {
  const kind = kindOf(step);
  return kind.process === "starts" || kind.process === "restarts" || (kind.risk === "none" && "guard" in kind);
}

export interface SilenceOptions {
  readonly emit: Emit;
  /** Why started members do not serve; undefined when that is not known. */
  readonly findCause: (awaited: readonly string[]) => Promise<string | undefined>;
}

/** Its timer runs beside the world's clock: a step may wait for a host or a download without ever using that. */
export class Silence {
  readonly #options: SilenceOptions;
  /** The titles of the steps that have begun and not ended, by their IDs. */
  readonly #open = new Map<string, { readonly member: string; readonly title: string }>();
  #timer: NodeJS.Timeout | undefined;
  #subject = "";
  #awaited: readonly string[] = [];
  #cause: string | undefined;
  #isAsking = false;

  constructor(options: SilenceOptions) {
    this.#options = options;
  }

  /** To be called with every event of the run. */
  hear(event: EventBody): void {
    if (event.type === "step-started") this.#open.set(event.step, event);
    if (event.type === "step-done" || event.type === "step-failed") this.#open.delete(event.step);
    if (!quiet.includes(event.type)) this.#timer?.refresh();
  }

  /** Reports while the work lasts. @param stage its title is named while no step is open */
  async during<T>({ title, steps }: Pick<Stage, "title" | "steps">, work: () => Promise<T>): Promise<T> {
    this.#subject = title;
    this.#awaited = steps.filter(awaitsMembers).flatMap((step) => ("members" in step ? step.members : [step.member]));
    this.#cause = undefined;
    this.#timer = setInterval(() => this.#report(), longestSilenceMs).unref();
    try {
      return await work();
    } finally {
      clearInterval(this.#timer);
      this.#timer = undefined;
    }
  }

  #report(): void {
    const open = [...this.#open.values()];
    const parts = [...new Set(open.map(({ title }) => title))].map((title) => {
      const members = open.filter((step) => step.title === title).map(({ member }) => member);
      return `for ${members.join(", ")}: ${title}`;
    });
    this.#options.emit({
      type: "waiting",
      // The members come first, since a terminal cuts the end of the line.
      message: parts.length > 0 ? `still waiting ${parts.join("; ")}` : `still waiting: ${this.#subject}`,
      isInterim: true,
    });
    if (this.#awaited.length > 0 && !this.#isAsking) void this.#reportCause();
  }

  async #reportCause(): Promise<void> {
    const timer = this.#timer;
    this.#isAsking = true;
    const cause = await this.#options.findCause(this.#awaited).catch(() => undefined);
    this.#isAsking = false;
    if (timer !== this.#timer || cause === undefined || cause === this.#cause) return;
    this.#cause = cause;
    this.#options.emit({ type: "waiting", message: cause, isInterim: true });
  }
}
