/** Reads the logs of started members until they show their connections, and reports a wait for the timer instead. */
import { everyone, type Spec } from "../../cluster-file/spec.ts";
import type { Observation } from "../observe/observation.ts";
import { perMember } from "../observe/observe.ts";
import { questionFor } from "../observe/question.ts";
import type { World } from "../../world/world.ts";
import type { Emit } from "./events.ts";

/** Milliseconds after which a log that does not show an active connection is unlikely to. */
const reportAfter = 2_000;

interface StreamLogsContext {
  readonly spec: Spec;
  readonly world: World;
  /** As returned by `dialTimeoutOf`. */
  readonly dialTimeout: number;
  readonly emit?: Emit;
}

/** By member name: the milliseconds for which a connection has been active without counting. */
type Unproven = ReadonlyMap<string, number>;

export class StreamLogs {
  readonly #context: StreamLogsContext;
  /** By member: the monotonic milliseconds before which its log is not read again. */
  readonly #due = new Map<string, number>();
  readonly #reported = new Set<string>();

  constructor(context: StreamLogsContext) {
    this.#context = context;
  }

  /** To be called after a member was started. */
  forget(name: string): void {
    this.#due.delete(name);
    this.#reported.delete(name);
  }

  /** Observes the hosts of these members, less often the longer they have waited. */
  async read(unproven: Unproven): Promise<Observation["hosts"]> {
    const { spec, world } = this.#context;
    this.reportTimer(unproven);
    const now = world.clock.elapsed();
    const due = everyone(spec).filter(({ name }) => unproven.has(name) && now >= (this.#due.get(name) ?? now));
    for (const { name } of due) this.#due.set(name, now + (unproven.get(name) ?? 0) / 2);
    return perMember(due, (member) =>
      world.host(member.name).observe({ ...questionFor(spec, member, []), only: ["process"], streams: true }),
    );
  }

  /** Reports once per start of a member that only the timer is left. */
  reportTimer(unproven: Unproven): void {
    const { dialTimeout, emit } = this.#context;
    for (const [name, waited] of unproven) {
      if (waited < reportAfter || this.#reported.has(name)) continue;
      this.#reported.add(name);
      const seconds = Math.ceil((dialTimeout - waited) / 1_000);
      const message = `the log of ${name} does not show all its connections; watching them for ${seconds} s`;
      emit?.({ type: "waiting", message });
    }
  }
}
