/** The manual steps of doctor's advice for plain etcd, for a user who can stop members and change their flags. */
import { setTimeout as sleep } from "node:timers/promises";
import { wordsOf } from "../../harness/advice/commands.ts";
import type { Printed } from "../../harness/advice/consent.ts";
import type { User } from "../../harness/advice/follow.ts";

export interface Hands {
  readonly members: readonly string[];
  /** By the address that doctor uses where it knows no name. */
  readonly addresses?: Readonly<Record<string, string>>;
  run(argv: readonly string[]): Promise<Printed>;
  stop(name: string): Promise<unknown>;
  /** Does nothing when it runs. */
  start(name: string): unknown;
  /** @param value undefined removes the flag */
  setFlag(name: string, flag: string, value: string | undefined): void;
}

/** etcd refuses to change the members for some seconds after one has connected, and to promote one that lags. */
const passing =
  /unhealthy cluster|not enough started members|in sync with leader|deadline exceeded|timed out|no leader|not supported for learner/;
const mostTries = 20;

export const userWith = (hands: Hands): User => ({
  quorate: (args) => hands.run(["quorate", ...args]),
  shell: (_host, command) => patiently(wordsOf(command), hands),
  byHand: (text) => doWithHands(text, hands),
  fillBlanks,
});

/** The only blank that the operator can fill is the ID which `member add` has printed. */
function fillBlanks(text: string, printed: string): string[][] | undefined {
  const promote = /`(etcdctl member promote ID [^`']*)`/.exec(text)?.[1];
  const id = [...printed.matchAll(/Member +(\w+) added/g)].at(-1)?.[1];
  if (promote === undefined || id === undefined || promote.includes("URL")) return undefined;
  return [wordsOf(promote).map((word) => (word === "ID" ? id : word))];
}

async function patiently(argv: readonly string[], hands: Hands): Promise<Printed> {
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
