/** How a supervisor does the host actions that concern it. action.ts says what each must achieve. */
import type { MachinePlace } from "../../../cluster-file/place.ts";
import type { HostAction } from "../host.ts";

/** A `.sh` file with its arguments. */
export interface ScriptCall {
  /** Relative to src/adapters. */
  readonly file: string;
  /** Results of quote.ts, numbers, or the text of another `.sh` file for `sh -c`. */
  readonly args: readonly (string | number | { readonly textOf: string })[];
}

export interface Control extends ScriptCall {
  /** What the script does, for messages, such as "start etcd". */
  readonly intent: string;
  readonly timeoutMs?: number;
}

export interface ControlContext {
  /** `paths.unit` of the member. */
  readonly unitPath: string;
  /** quorate's own folder on the host. */
  readonly state: string;
  readonly place?: MachinePlace | undefined;
  /** The actions after this one. They can make a part of its work unnecessary. */
  readonly later: readonly HostAction[];
}

export type ActionOf<Name extends HostAction["do"]> = Extract<HostAction, { do: Name }>;

/** Each throws QuorateError E_HOST_VALUE for a value that must not be sent to a host. undefined: nothing to do. */
export interface Controls {
  /** The same actions in the order that is cheapest for this supervisor. */
  arrange(actions: readonly HostAction[]): readonly HostAction[];
  reload(context: ControlContext): Control | undefined;
  enable(action: ActionOf<"enable">, context: ControlContext): Control | undefined;
  /** Keep a stopped member stopped, also after a reboot. */
  disable(action: ActionOf<"disable">, context: ControlContext): Control | undefined;
  start(action: ActionOf<"start">, context: ControlContext): Control;
  stop(action: ActionOf<"stop">, context: ControlContext): Control;
  /** Both are absent where a stop lasts by itself. */
  hold?(action: ActionOf<"hold">): Control;
  release?(action: ActionOf<"release">): Control;
  /** Absent where nothing but quorate decides whether the member stops and starts. */
  tryStop?(action: ActionOf<"try-stop">): Control;
  /** Absent where the supervisor always does that by itself. */
  revive?(action: ActionOf<"revive">, context: ControlContext): Control;
  /** Absent where a start records nothing outside of quorate's folder. */
  forgetStarts?(): Control;
  /** Its hosts usually have systemd, which can keep a process of quorate's beyond the login. */
  readonly hasSystemd?: true;
  /** The script reads the action's text from its input. It prints "ready", or else the end of etcd's log. */
  trial(action: ActionOf<"try-unit">, limits: TrialLimits): ScriptCall;
  /** Absent where no control plane runs beside the member. */
  readonly controlPlane?: Readonly<Record<"stop" | "start", (context: ControlContext) => Control>>;
}

export interface TrialLimits {
  readonly seconds: number;
  readonly logLines: number;
}

/** The timeout of a script that waits for this many seconds on purpose. */
export const timeoutAfter = (seconds: number): number => (seconds + 60) * 1_000;
