/**
 * Does a drill's actions for a member in a container. They need its process and its network, so they run in a second,
 * privileged helper among the processes of its machine. The undo waits there, and needs neither quorate nor an API.
 */
import { posix } from "node:path";
import { byHand, quorate } from "../../../../base/errors/advice.ts";
import { QuorateError } from "../../../../base/errors/errors.ts";
import type { ContainerPlace } from "../../../../cluster-file/workload.ts";
import type { FaultAction } from "../../faults/actions.ts";
import type { HostAction } from "../../host.ts";
import { quotePath } from "../../quote.ts";
import { ShellHost, type ShellHostOptions } from "../../shell-host.ts";
import { shellScript } from "../../shell-script.ts";
import type { Shell } from "../../shell.ts";
import { guardedHelper } from "./guarded-volume.ts";
import type { HelperContainer, HelperRequest, OpenedContainer } from "./runtime.ts";

const state = "/dev/shm/quorate";
const pending = quotePath(posix.join(state, "drill"));
const marker = quotePath(`${state}-shell`);
const idleSeconds = 30;

const faultActions: ReadonlySet<HostAction["do"]> = new Set([
  "schedule-undo",
  "undo-now",
  "cancel-undo",
  "try-fault",
  "signal",
  "cut-peers",
  "mend-peers",
]);

export const isOfFault = (action: HostAction): action is FaultAction => faultActions.has(action.do);

export class FaultShell {
  readonly #name: string;
  readonly #place: ContainerPlace;
  readonly #helper: HelperContainer;
  readonly #host: ShellHost;
  #shell: Shell | undefined;
  #mayBePending = false;

  constructor(
    { name, place }: { readonly name: string; readonly place: ContainerPlace },
    container: OpenedContainer,
    request: HelperRequest,
    options: ShellHostOptions,
  ) {
    const command = ["/bin/sh", "-c", shellScript("host/faults/keep-helper.sh", [pending, idleSeconds, marker])];
    this.#name = name;
    this.#place = place;
    this.#helper = guardedHelper(name, container, { ...request, privileged: { command } });
    this.#host = new ShellHost(name, () => (this.#shell ??= this.#helper.openShell()), { ...options, state });
  }

  /** @throws QuorateError E_DRILL_PLACE, E_CONTAINER, E_HOST_* */
  async act(actions: readonly FaultAction[]): Promise<void> {
    const translated = actions.flatMap((action) => this.#translated(action));
    if (this.#shell === undefined || this.#shell.ended !== undefined) {
      await this.#start();
      this.#shell = this.#helper.openShell();
      await this.#shell.run({ script: `: >${marker}.$$` });
    }
    this.#mayBePending ||= actions.some((action) => action.do === "schedule-undo");
    await this.#host.act(translated);
    if (actions.some((action) => action.do === "undo-now" || action.do === "cancel-undo")) this.#mayBePending = false;
  }

  /** A helper with a pending undo ends by itself. Never rejects. */
  async close(): Promise<void> {
    if (this.#shell === undefined) return;
    const asked = await this.#shell.run({ script: `[ ! -d ${pending} ]` }).catch(() => undefined);
    await this.#shell.close();
    this.#shell = undefined;
    // Without an answer, this run knows only of its own undo.
    const isIdle = asked === undefined ? !this.#mayBePending : asked.status === 0;
    if (isIdle) await this.#helper.remove().catch(() => undefined);
  }

  async #start(): Promise<void> {
    try {
      await this.#helper.start("0:0");
    } catch (error) {
      if (!(error instanceof QuorateError) || !error.code.startsWith("E_CONTAINER")) throw error;
      throw new QuorateError("E_DRILL_PLACE", `no privileged helper can start beside ${this.#name}`, {
        where: this.#name,
        found: error.details.found ?? error.message,
        next: "allow privileged containers that share the host's PID namespace there, or choose transfer-leadership",
      });
    }
  }

  #translated(action: FaultAction): HostAction[] {
    if (action.do === "schedule-undo")
      return [{ ...action, undo: action.undo.flatMap((one) => this.#onMachine(one, "start-container")) }];
    if (action.do !== "try-fault") return [action];
    const trials = action.undo.flatMap((one) => this.#onMachine(one, "try-container"));
    return [action, ...trials.filter((one) => one.do === "try-container")];
  }

  #onMachine(action: HostAction, verb: "start-container" | "try-container"): HostAction[] {
    if (action.do !== "start" && action.do !== "revive") return [action];
    const place = this.#place;
    if (place.kind === "engine" && place.task === undefined)
      return [{ do: verb, program: place.engine.program, container: place.container }];
    // kubelet starts a container that was killed.
    if (action.do === "revive" && place.kind === "pod") return [];
    const message = `nothing on its node could start the ${place.kind === "pod" ? "pod" : "task"} of ${this.#name} again if quorate were cut off`;
    throw new QuorateError("E_DRILL_PLACE", message, {
      where: this.#name,
      remedies: [byHand`run ${quorate("rebuild", this.#name, "--rehearse")}, which stops no member`],
    });
  }
}
