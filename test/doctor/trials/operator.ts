/** A person who follows doctor's steps for plain etcd, word for word, and has no ideas of their own. */
import type { Step } from "../../../src/base/errors/remedy.ts";
import { setTimeout as sleep } from "node:timers/promises";

export interface Hands {
  readonly members: readonly string[];
  /** By the address that doctor uses where it knows no name. */
  readonly addresses?: Readonly<Record<string, string>>;
  run(
    argv: readonly string[],
  ): Promise<{ readonly code: number | null; readonly stdout: string; readonly stderr: string }>;
  stop(name: string): Promise<unknown>;
  /** Does nothing when it runs. */
  start(name: string): unknown;
  /** @param value undefined removes the flag */
  setFlag(name: string, flag: string, value: string | undefined): void;
  /** Whether the condition of a step is true. It is asked once, when the first step with it has its turn. */
  holds(condition: string): boolean | Promise<boolean>;
}

export interface Followed {
  /** The steps that were done. */
  readonly done: readonly string[];
  /** The step that needs a person's own knowledge, or whose command has failed. */
  readonly stuckAt?: string;
  readonly error?: string;
}

/** etcd refuses to change the members for some seconds after one has connected, and to promote one that lags. */
const passing =
  /unhealthy cluster|not enough started members|in sync with leader|deadline exceeded|timed out|no leader|not supported for learner/;
const mostTries = 20;

export async function followSteps(steps: readonly Step[], hands: Hands): Promise<Followed> {
  const done: string[] = [];
  const truths = new Map<string, boolean>();
  let printed = "";
  for (const step of steps) {
    if (step.if !== undefined && !truths.has(step.if)) truths.set(step.if, await hands.holds(step.if));
    if (step.if !== undefined && truths.get(step.if) !== true) continue;
    const commands = commandsOf(step, printed);
    if (commands.length === 0 && !(await doWithHands(step.text, hands))) return { done, stuckAt: step.text };
    for (const argv of commands) {
      const { code, stdout, stderr } = await patiently(argv, hands);
      if (code !== 0) return { done, stuckAt: step.text, error: `${stdout}${stderr}` };
      printed += stdout;
    }
    done.push(step.text);
  }
  return { done };
}

/** The only blank that the operator can fill is the ID which `member add` has printed. */
function commandsOf({ text, commands }: Step, printed: string): readonly (readonly string[])[] {
  const promote = /`(etcdctl member promote ID [^`']*)`/.exec(text)?.[1];
  const id = [...printed.matchAll(/Member +(\w+) added/g)].at(-1)?.[1];
  if (promote === undefined || id === undefined || promote.includes("URL")) return commands;
  return [promote.split(" ").map((word) => (word === "ID" ? id : word))];
}

async function patiently(argv: readonly string[], hands: Hands): ReturnType<Hands["run"]> {
  for (let tries = 1; ; tries += 1) {
    const ended = await hands.run(argv);
    if (ended.code === 0 || argv[0] !== "etcdctl" || !passing.test(ended.stderr) || tries === mostTries) return ended;
    await sleep(1_000);
  }
}

/** @returns false when the step is none that needs no thought */
async function doWithHands(text: string, hands: Hands): Promise<boolean> {
  // The operator is the only client.
  if (text === "stop the clients that write") return true;
  const [, verb, whom] = /^(stop|start|restart) (.+?)(?:, one at a time)?$/.exec(text) ?? [];
  const [, whose, change = ""] = /^in the settings of (.+?), ((?:set|remove) --.*)$/.exec(text) ?? [];
  const names = namesIn(whom ?? whose ?? "", hands);
  if (names.length === 0 || names.some((name) => !hands.members.includes(name))) return false;
  for (const name of names) {
    for (const [, flag = "", value] of change.matchAll(/--([\w-]+)(?:=(\S+?),?(?= |$))?/g))
      hands.setFlag(name, flag, change.startsWith("set") ? value : undefined);
    if (verb === "stop" || verb === "restart") await hands.stop(name);
    if (verb === "start" || verb === "restart") await hands.start(name);
    // A person sees a member serve before going on.
    if (verb === "start" || verb === "restart") await sleep(verb === "start" && name !== names.at(-1) ? 0 : 3_000);
  }
  return true;
}

const namesIn = (text: string, { members, addresses = {} }: Hands): readonly string[] =>
  text === "every member" || text === "one member at a time"
    ? members
    : text
        .split(/, | and /)
        .filter(Boolean)
        .map((name) => addresses[name] ?? name);
