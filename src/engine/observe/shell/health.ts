/** What a script learns from `etcdctl endpoint health` while at most one member serves. Pure. */
import { unknown } from "../flags.ts";
import { isKnown, outcomeOf, variableIn, withOutput, type Outcome, type ShellState } from "./state.ts";

export interface SupposedHealth {
  /** The client URLs of all members. Any other endpoint, such as a balancer, may lead to the one that serves. */
  readonly urls: readonly string[];
  readonly healthy: 0 | 1;
}

const healthyLine = "is healthy: successfully committed proposal\n";
/** It stands for the lines about the other endpoints, which have none of the phrases below. */
const failures = `${unknown} is unhealthy\n`;
const phrases = ["is healthy", "successfully", "successfully committed", "successfully committed proposal"];

/** @param input what a pipe brings @returns undefined for every command whose result does not follow from that health */
export function runOnHealth(
  words: readonly string[],
  state: ShellState,
  input: string,
  { urls, healthy }: SupposedHealth,
): Outcome | undefined {
  const [program, ...args] = words;
  if (program === "grep" && input === healthyLine.repeat(healthy) + failures) return search(args, state, healthy);
  if (words.join(" ") === "wc -l" && input === healthyLine.repeat(healthy))
    return { ok: withOutput(state, `${healthy}\n`) };
  const asked = endpointsAskedBy(args, state).map(withoutScheme);
  const members = new Set(urls.map(withoutScheme).filter((address) => asked.includes(address)));
  if (asked.length < 2 || members.size < asked.length) return undefined;
  return { failed: withOutput(state, healthyLine.repeat(healthy) + failures) };
}

const withoutScheme = (url: string): string => url.replace(/^https?:\/\//, "");

function endpointsAskedBy(args: readonly string[], state: ShellState): string[] {
  const line = ` ${args.join(" ")} `;
  const hasOtherForm = / (--cluster|-w|--write-out)/.test(line) || variableIn(state, "ETCDCTL_WRITE_OUT") !== undefined;
  if (!line.includes(" endpoint health ") || !isKnown(line) || hasOtherForm) return [];
  const named = [...line.matchAll(/ --endpoints[= ](\S+)/g)].map(([, list]) => list).join();
  return (named || (variableIn(state, "ETCDCTL_ENDPOINTS") ?? "")).split(",");
}

function search(args: readonly string[], state: ShellState, healthy: number): Outcome | undefined {
  const option = args.slice(0, -1).join();
  if (!phrases.includes(args.at(-1) ?? "") || !["", "-c"].includes(option)) return undefined;
  return outcomeOf(withOutput(state, option === "-c" ? `${healthy}\n` : healthyLine.repeat(healthy)), healthy > 0);
}
